import { type ArrivedNotice, namesService, noticesOf } from '../evidence/notice.ts'
import { play } from '../play.ts'
import { RandomStream } from '../random-stream.ts'
import { drawQuiet, drawTrouble, QUIET_PLOTS } from '../subjects/shares/draw-scene.ts'
import { observe, shareFleet } from '../subjects/shares/histories.ts'
import { formatShare, type Observed } from '../subjects/shares/judge-shares.ts'
import { FAILS_AT, type ShareScene } from '../subjects/shares/scene.ts'
import { CRASH_LOOP, DEAD, erring, withStandby } from '../subjects/shares/written.ts'

/** How near the failed share (A9) is to the truth, and when it pages. Each gives lines of text. */
export const SHARE_FIGURES: Readonly<Record<string, (seed: number, forMs: number) => AsyncGenerator<string>>> = {
  estimate: estimateFigures,
  paged: pagedFigures,
  quiet: quietFigures,
}

const QUARTER_MS = 900_000

async function* estimateFigures(seed: number, maxMs: number): AsyncGenerator<string> {
  const draw = new RandomStream(seed)
  const forMs = Math.min(maxMs, QUARTER_MS)
  const scenes = Array.from({ length: 40 }, () => drawTrouble(draw, ['errors']))
  const results = (await playScenes(seed, scenes, forMs)).map(({ users, estimates }) => {
    const truth = users.failedShare(FAILS_AT, FAILS_AT + forMs)
    const errors = estimates.all
      .values()
      .map(({ share }) => 100 * Math.abs(share - truth))
      .toArray()
    return { truth, error: Math.max(...errors) }
  })
  yield `the estimate of the worst server against the true share, over ${forMs / 60_000} min:`
  for (const least of [0, 0.12]) {
    const errors = results.flatMap(({ truth, error }) => (truth >= least ? error : []))
    const [median, ninth, most] = [0.5, 0.9, 1].map((rank) => quantile(errors, rank).toFixed(1))
    yield `  true share from ${formatShare(least)}: ${errors.filter((error) => error <= 5).length} of ${errors.length} scenes are within 5 points; median ${median}, 9 of 10 within ${ninth}, at most ${most}`
  }
}

/** Pools in which a given share of the requests fails, by name. */
const SHAPES: Readonly<Record<string, (share: number) => ShareScene>> = {
  'the only machine': (share) => ({ pools: [[erring(share)]] }),
  'beside a dead one': (share) => withStandby(DEAD, erring(share)),
  'beside a drained one': (share) => withStandby({ override: 'drain' }, erring(share)),
  'weights 95 and 5': (share) => ({
    ...withStandby({ ...erring(share / 0.95), weight: 95 }, { weight: 5 }),
    policy: ['failover', 'weighted'],
  }),
  'all of four': (share) => ({ pools: [Array.from({ length: 4 }, () => erring(share))] }),
  'one of a pair, forced up': (share) => withStandby({ ...erring(2 * share), override: 'up' }, {}),
}

async function* pagedFigures(seed: number, maxMs: number): AsyncGenerator<string> {
  const rowsOf = (share: number, minutes: number) =>
    Object.entries(SHAPES).map(([name, shape]) => ({ name: `${100 * share} %, ${name}`, scene: shape(share), minutes }))
  const rows = [...rowsOf(0.3, 5), { name: 'a crash loop', scene: CRASH_LOOP, minutes: 6 }, ...rowsOf(0.12, 16)]
  yield `the time to any page by default; to that of A9 with when_unreliable: note. ${REPEATS} services each:`
  for (const [i, { name, scene, minutes }] of rows.entries()) {
    const forMs = Math.min(maxMs, minutes * 60_000)
    const scenes = (['init', 'noting'] as const).flatMap((check) => Array(REPEATS).fill({ ...scene, check }))
    const played = await playScenes(seed + i, scenes, forMs)
    const init = played.slice(0, REPEATS)
    const noting = played.slice(REPEATS)
    const truths = noting.map(({ users }) => users.failedShare(FAILS_AT, FAILS_AT + forMs))
    const any = init.map(({ pages }) => pages[0])
    const own = noting.map(({ pages }) => pages.find(isOfShare))
    yield `  ${name} (truly ${formatShare(quantile(truths, 0.5))}, for ${forMs / 60_000} min): ${formatDelays(any)}; ${formatDelays(own)}`
  }
}

const REPEATS = 5

function formatDelays(pages: readonly (ArrivedNotice | undefined)[]): string {
  const delays = pages.map((page) => ((page?.at ?? Number.POSITIVE_INFINITY) - FAILS_AT) / 1000)
  const median = quantile(delays, 0.5)
  return `${delays.filter(Number.isFinite).length} paged${Number.isFinite(median) ? `, median ${Math.round(median)} s` : ''}`
}

async function* quietFigures(seed: number, maxMs: number): AsyncGenerator<string> {
  const draw = new RandomStream(seed)
  for (const plot of Object.keys(QUIET_PLOTS)) {
    const scenes = (['init', 'plain', 'slow'] as const).flatMap((check) =>
      [undefined, 60, 300].flatMap((ttl) => Array.from({ length: 2 }, () => drawQuiet(draw, plot, check, ttl))),
    )
    const played = await playScenes(seed, scenes, Math.min(maxMs, QUARTER_MS))
    const paged = scenes.filter((_, i) => played[i]!.pages.some(isOfShare))
    yield `${plot}: ${paged.length} of ${scenes.length} scenes have a page of A9`
    for (const scene of paged) yield `  ${JSON.stringify(scene)}`
  }
}

interface Played extends Observed {
  readonly pages: readonly ArrivedNotice[]
}

/** Services share a fleet, but each has a receiver of its own, so that no page waits for another. */
async function playScenes(seed: number, scenes: readonly ShareScene[], forMs: number): Promise<readonly Played[]> {
  if (scenes.length === 0) return []
  const history = shareFleet(seed, forMs)
  const services = scenes.slice(0, FLEET_SERVICES).map((scene) => observe(history, scene))
  const notify = services.map(({ name }) => ({
    url: `http://pager.invalid/${name}`,
    services: [name],
    problems: 'off',
  }))
  Object.assign(history.settings.more, { notify })
  let pages: readonly ArrivedNotice[] = []
  history.judges.push((world) => {
    if (world.timeline.now === history.endMs) pages = noticesOf(world).filter(({ status }) => status === 'down')
  })
  const { breach } = await play(history)
  if (breach !== undefined) throw new Error(breach.text)
  return [
    ...services.map((service) => ({ ...service, pages: pages.filter((page) => namesService(page, service.name)) })),
    ...(await playScenes(seed + 1, scenes.slice(FLEET_SERVICES), forMs)),
  ]
}

const FLEET_SERVICES = 10

function isOfShare({ kind }: ArrivedNotice): boolean {
  return kind === 'requests_failing'
}

function quantile(values: readonly number[], rank: number): number {
  return values.toSorted((a, b) => a - b)[Math.ceil(rank * values.length) - 1] ?? Number.NaN
}
