import { type ArrivedNotice, openPages } from '../../evidence/notice.ts'
import { quietMs } from '../../evidence/truth.ts'
import type { SimulatedHistory } from '../../history.ts'
import { OUTSIDE } from '../../layout.ts'
import { brokenBy } from '../../ruling.ts'
import { read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { isPage, PAGE_AFTER_MS, pagesOf } from './night-fleet.ts'

/** A pool of one machine. */
export interface WatchedPool {
  readonly service: string
  readonly site: string
  readonly address: string
  /** Its service has a primary that never fails. */
  readonly isIdle?: boolean
  readonly hasManualFailback?: boolean
}

interface Past {
  failingSince: number | undefined
  /** The most for which the checks can have called it down. */
  downMs: number
  heldSince: number | undefined
}

/**
 * Judges the pages to a receiver with `page_after` (A13), by what the origins really do:
 *
 *   lasted   a page names a pool that has failed for `page_after` in all, and has clients
 *   told     an open message names each pool that keeps failing
 *   held     an open page names each pool that awaits failback
 */
export function waitJudge(pools: readonly WatchedPool[]): (world: World) => Promise<void> {
  const pasts = new Map(
    pools.map((pool): [WatchedPool, Past] => [pool, { failingSince: undefined, downMs: 0, heldSince: undefined }]),
  )
  let judged = 0
  return async (world) => {
    const { now } = world.timeline
    for (const [{ address }, past] of pasts) {
      const isFailing = world.network.probe(OUTSIDE, address) !== 'success'
      if (isFailing) past.downMs += past.failingSince === undefined ? RISE_MS : TICK_MS
      past.failingSince = isFailing ? (past.failingSince ?? now) : undefined
    }
    const pages = pagesOf(world)
    for (const page of pages.slice(judged).filter(({ kind }) => kind === 'site_down')) {
      const news = pools.filter(
        ({ service, site }) =>
          site === page.subject && page.harms.some((harm) => harm.isNew && harm.service === service),
      )
      const hasLasted = news.some(
        (pool) => !pool.isIdle && (pool.hasManualFailback || pasts.get(pool)!.downMs >= PAGE_AFTER_MS),
      )
      world.rule(
        'A13 lasted',
        brokenBy(!hasLasted && `nothing with clients has failed for long, but a page says "${page.text}"`),
      )
    }
    judged = pages.length
    if (now % EVERY_MS !== 0 || world.network.faults.length > 0 || quietMs(world) < TOLD_MS) return
    const overrides = (await read(world, world.servers[0]!, 'GET /api/v1/overrides'))?.body.overrides ?? []
    for (const [pool, past] of pasts) {
      const name = `${pool.service}/${pool.site}`
      past.heldSince = overrides.some(({ target }) => target === name) ? (past.heldSince ?? now) : undefined
      if (now - (past.heldSince ?? now) > TOLD_MS)
        world.rule(
          'A13 held',
          brokenBy(
            !openPages(world).some((page) => isPage(page) && names(page, pool)) &&
              `${name} awaits failback, and no open page names it`,
          ),
        )
      if (now - (past.failingSince ?? now) <= TOLD_MS) continue
      const open = openPages(world).filter(
        ({ severity }) => severity === 'page' || pool.isIdle || past.heldSince !== undefined,
      )
      world.rule(
        'A13 told',
        brokenBy(!open.some((page) => names(page, pool)) && `${name} keeps failing, and no open message names it`),
      )
    }
  }
}

function names({ text: said }: ArrivedNotice, { service, site }: WatchedPool): boolean {
  return said.includes(`${service}/${site}`) || new RegExp(`site ${site} [^:]*\\b${service}\\b`).test(said)
}

/** Judges promise A13: what begins at `from` makes between `least` and `most` pages until `to`. The first comes within `withinMs`. */
export function countPages(
  { judges }: SimulatedHistory,
  [from, to]: readonly [number, number],
  {
    least = 0,
    most,
    withinMs = to - from,
  }: { readonly least?: number; readonly most: number; readonly withinMs?: number },
): void {
  let isOver = false
  judges.push((world) => {
    if (isOver || world.timeline.now < to) return
    isOver = true
    const pages = pagesOf(world).filter(({ at }) => at >= from)
    const isRight = pages.length <= most && pages.filter(({ at }) => at <= from + withinMs).length >= least
    const listed = pages.map(({ at, text }) => `after ${(at - from) / 1000} s "${text}"`).join(', ')
    world.rule(
      'A13 pages',
      brokenBy(!isRight && `expected ${least} to ${most} pages in time, but got ${listed || 'none'}`),
    )
  })
}

const TICK_MS = 500
const EVERY_MS = 2000
/** The verdict follows a repair within this time. */
const RISE_MS = 6000
/** A failure waits for `page_after`, for a worse one, and for the time between two messages. */
const TOLD_MS = 75_000
