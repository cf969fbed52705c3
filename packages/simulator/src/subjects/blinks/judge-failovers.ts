import { WARM_MS } from '../../history.ts'
import { broken, brokenBy, KEPT } from '../../ruling.ts'
import { ask, read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { InitService } from '../gray/init-fleet.ts'

/**
 * Judges manual failovers (H14), by the answers and by what the origins really do:
 *
 *   blink    clients get no later tier unless the primary has failed alone
 *   leaves   they leave a primary that keeps failing alone
 *   held     the primary awaits failback if, and only if, they got a later tier that worked
 *
 * A blink is a short failure of all tiers together. The primary fails alone while all its addresses fail, and all later ones work. The
 * exception EC14 excuses the time for which a failover waits to tell the two apart.
 *
 * `laterMs` is how much longer than usual their check takes to see a change. The wait after a verdict is the same for all checks.
 */
export function failoverJudge({ name, pools }: InitService, laterMs: number): (world: World) => Promise<void> {
  const primary = pools[0]!
  const later = pools.slice(1).flat()
  let hasFailedAlone = false
  let hasBlinked = false
  let aloneSince: number | undefined
  let servedAt: number | undefined
  let downAt: number | undefined
  return async (world) => {
    const { now } = world.timeline
    const { origins } = world.network
    if (now < WARM_MS) return
    const isLaterWell = !later.some((address) => origins.isFailing(address))
    aloneSince = isLaterWell && primary.every((address) => origins.isFailing(address)) ? (aloneSince ?? now) : undefined
    hasFailedAlone ||= aloneSince !== undefined
    hasBlinked ||= !isLaterWell
    if (primary.every((address) => world.calledDown.has(`${name}/${world.layout.sites[0]}/${address}`))) downAt ??= now
    for (const server of world.servers) {
      const addresses = ask(world, server, name)?.addresses
      if (addresses === undefined) continue
      const isAway = addresses.some((address) => later.includes(address))
      const gives = `${server.name} gives [${addresses.join(' ')}] for ${name}`
      if (isAway && isLaterWell) servedAt ??= now
      if (!hasFailedAlone) world.rule('H14 blink', brokenBy(isAway && `${gives}, whose primary never failed alone`))
      if (aloneSince === undefined) continue
      const isOverdue = !hasBlinked && now - (downAt ?? now) > WAIT_MS
      const isLate = isOverdue || now - aloneSince > laterMs + (hasBlinked ? AFTER_BLINK_MS : ALONE_MS)
      world.rule('H14 leaves', isAway ? KEPT : isLate ? broken(`${gives}, whose primary fails alone`) : 'EC14')
    }
    if (now % EVERY_MS === 0 && (servedAt === undefined || now - servedAt > SPREAD_MS))
      await judgeHold(world, `${name}/${world.layout.sites[0]}`, servedAt !== undefined)
  }
}

async function judgeHold(world: World, pool: string, hasLostClients: boolean): Promise<void> {
  for (const server of world.servers) {
    const overrides = (await read(world, server, 'GET /api/v1/overrides'))?.body.overrides
    if (overrides === undefined) continue
    const isHeld = overrides.some(({ target }) => target === pool)
    const flaw = isHeld
      ? 'awaits failback, but no later tier has served'
      : 'awaits no failback, but has lost its clients'
    world.rule('H14 held', brokenBy(isHeld !== hasLostClients && `at ${server.name}, ${pool} ${flaw}`))
  }
}

/** The time until the checks see a change, the wait of EC14, and a beat. */
const ALONE_MS = 20_000
const AFTER_BLINK_MS = 27_000
/** EC14: a round of probes, the rise at another vantage, and a beat. */
const WAIT_MS = 17_000
/** A hold reaches all servers in this time. */
const SPREAD_MS = 4000
const EVERY_MS = 10_000
