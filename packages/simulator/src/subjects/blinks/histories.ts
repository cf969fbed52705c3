import { beginHistory, formatTimelineTime, type SimulatedHistory, WARM_MS } from '../../history.ts'
import { type FleetLayout, layoutOf } from '../../layout.ts'
import { RandomStream } from '../../random-stream.ts'
import type { OriginCondition } from '../../world/origins.ts'
import { addInitService } from '../gray/init-fleet.ts'
import { failoverJudge } from './judge-failovers.ts'

/** A short failure of some services with manual failback and the check that `init` writes. */
export interface BlinkScene {
  /** Each has a server. */
  readonly vantages: number
  readonly condition: OriginCondition
  /** The lengths of the failures that all tiers share. */
  readonly blinksMs: readonly number[]
  readonly gapMs?: number
  /** The primary fails with the first blink, and recovers only this long after the last. */
  readonly aloneMs?: number
  /** The number of endpoints in each tier. */
  readonly sizes?: readonly number[]
  /** What differs in their check. */
  readonly check?: object
}

/** The scene in which the database that both sites share is away for 6 s. */
export const DATABASE_BLINK: BlinkScene = { vantages: 3, condition: 'erring', blinksMs: [6000] }

/** The keys of a slow check: one failed probe is a verdict, and the next regular one comes a minute later. */
export const SELDOM: object = {
  interval: '60s',
  fast_interval: 'off',
  down_after: 'off',
  keep_connection: 'off',
  fall: 1,
  rise: 1,
}

/** Draws the scene of a seed. */
export function drawScene(seed: number): BlinkScene {
  const draw = new RandomStream(seed).fork('scene')
  const blinks = draw.pick([0, 1, 1, 1, 2, 3])
  return {
    vantages: draw.pick([1, 2, 3]),
    condition: draw.pick(['erring', 'restarting', 'overloaded', 'off']),
    blinksMs: Array.from({ length: blinks }, () => draw.between(1000, draw.pick([6000, 12_000, 60_000]))),
    gapMs: draw.between(1000, draw.pick([10_000, 40_000])),
    aloneMs: blinks === 0 || draw.chance(0.25) ? draw.between(3000, 50_000) : 0,
    sizes: draw.pick([
      [1, 1],
      [1, 1],
      [3, 2],
      [1, 1, 1],
    ]),
  }
}

/**
 * Builds a history in which the tiers of services with manual failback fail briefly (H14). The services differ in the moments at which
 * their tiers are probed.
 */
export function blinkHistory(seed: number, scene: BlinkScene = drawScene(seed)): SimulatedHistory {
  const { vantages, condition, blinksMs, gapMs = 0, aloneMs = 0, sizes = [1, 1], check = {} } = scene
  const laterMs = check === SELDOM ? 65_000 : 0
  // The second probe of a target may come two intervals after the first.
  const beginsAt = 2 * WARM_MS + laterMs + new RandomStream(seed).between(0, 10_000)
  const startOf = (blink: number): number => blinksMs.slice(0, blink).reduce((at, ms) => at + ms + gapMs, beginsAt)
  const sharedUntil = Math.max(beginsAt, startOf(blinksMs.length) - gapMs)
  const history = beginHistory(seed, fleetOf(vantages), sharedUntil + aloneMs - WARM_MS)
  const policy = [{ failover: { failback: 'manual' } }]
  const services = Array.from({ length: SERVICES }, () => addInitService(history, { policy, sizes, check }))
  const fail = (what: string, tiers: number, atMs: number, forMs: number): unknown =>
    history.steps.push({
      atMs,
      text: `${what} are ${condition} for ${formatTimelineTime(forMs)}`,
      run: ({ network }) => {
        for (const address of services.flatMap(({ pools }) => pools.slice(0, tiers).flat()))
          network.origins.set(address, condition, forMs)
      },
    })
  for (const [i, forMs] of blinksMs.entries()) fail('all tiers', sizes.length, startOf(i), forMs)
  if (aloneMs > 0) fail('the primaries', 1, beginsAt, sharedUntil + aloneMs - beginsAt)
  history.judges.push(...services.map((service) => failoverJudge(service, laterMs)))
  return history
}

const SERVICES = 7

/** Returns a layout of three sites, of which the last `vantages` have a server. */
export function fleetOf(vantages: number): FleetLayout {
  const sites = ['ams', 'ord', 'sin']
  return { ...layoutOf(sites.slice(-vantages), { stores: ['cloud'], isSigned: false }), sites, hasDownAfter: true }
}
