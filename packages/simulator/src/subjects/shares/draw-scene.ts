import type { RandomStream } from '../../random-stream.ts'
import type { GrayFailure } from '../../world/gray-failure.ts'
import type { OriginCondition } from '../../world/origins.ts'
import { CHECKS, type CheckName, type Origin, type ShareScene } from './scene.ts'

const CONDITIONS: readonly OriginCondition[] = ['restarting', 'erring', 'overloaded', 'off']
const POLICIES = [['failover'], ['failover'], ['nearest'], ['failover', 'weighted'], ['weighted'], ['all']]

/** A healthy service. Its first pool has at least so many machines, and it has at least so many other pools. */
function drawShape(draw: RandomStream, minSize: number, minOthers: number): ShareScene {
  const policy = draw.pick(POLICIES)
  const hasWeights = draw.chance(policy.includes('weighted') ? 0.8 : 0.15)
  const sizes = [
    Math.max(minSize, draw.pick([1, 2, 2, 3, 4, 6])),
    ...Array.from({ length: draw.between(minOthers, 2) }, () => draw.between(1, 2)),
  ]
  const drawOrigin = (): Origin => (hasWeights ? { weight: draw.pick([1, 5, 20, 95]) } : {})
  return { policy, pools: sizes.map((length) => Array.from({ length }, drawOrigin)), hasSource: draw.chance(0.25) }
}

function withFirstPool(scene: ShareScene, change: (host: number, size: number) => Origin): ShareScene {
  const [first, ...others] = scene.pools
  return { ...scene, pools: [first!.map((origin, host) => ({ ...origin, ...change(host, first!.length) })), ...others] }
}

/** Draws a scene in which the machines of the first pool crash in turn, or one fails beside neighbours in any state. */
export function drawTrouble(draw: RandomStream, effects: readonly GrayFailure['effect'][]): ShareScene {
  const condition = draw.pick(CONDITIONS)
  const shape = drawShape(draw, 1, 0)
  if (draw.chance(0.2)) {
    const forMs = draw.between(3000, 12_000)
    const gapMs = draw.between(13_000, 25_000)
    return withFirstPool(shape, (host, size) => ({
      outage: { condition, afterMs: host * gapMs, forMs, everyMs: size * gapMs },
    }))
  }
  const failing: Origin = { failure: { effect: draw.pick(effects), share: draw.pick([0.12, 0.2, 0.3, 0.3, 0.4, 0.6]) } }
  const dead: Origin = { outage: { condition } }
  const forced: Origin = { ...dead, override: 'up' }
  const culprits: Origin[] = [failing, failing, failing, { ...failing, override: 'up' }, forced]
  const neighbours: Origin[] = [
    {},
    {},
    failing,
    failing,
    dead,
    forced,
    { override: 'drain' },
    { ...dead, override: 'drain' },
  ]
  return withFirstPool(shape, (host) => draw.pick(host === 0 ? culprits : neighbours))
}

/** The scenes that the alarm for failed requests promises not to page (A9), by name. */
export const QUIET_PLOTS: Readonly<Record<string, (draw: RandomStream, check: CheckName) => ShareScene>> = {
  failover: (draw) => {
    const outage = { condition: draw.pick(CONDITIONS), afterMs: draw.between(0, 30_000) }
    const count = draw.pick([1, 6, 6])
    return withFirstPool(drawShape(draw, 1, 1), (host) => (host < count ? { outage } : {}))
  },
  'rolling restart': (draw, check) => {
    const forMs = draw.pick([5000, 10_000, 20_000, 40_000])
    // C3: each machine is seen up before the next one stops.
    const riseMs = check === 'init' || check === 'noting' ? 12_000 : 6 * CHECKS[check].intervalMs
    const gapMs = forMs + riseMs + draw.between(0, 10_000)
    return withFirstPool(drawShape(draw, 2, 0), (host) => ({
      outage: { condition: 'restarting', afterMs: host * gapMs, forMs },
    }))
  },
  'bad vantage': (draw) => {
    const failure = {
      effect: draw.pick(['errors', 'timeouts', 'silence'] as const),
      share: draw.pick([0.3, 0.6, 1]),
      from: draw.pick(['ams', 'ord', 'sin']),
    }
    return withFirstPool(drawShape(draw, 1, 0), () => ({ failure }))
  },
  all_while_any_up: (draw) => {
    const outage = { condition: draw.pick(CONDITIONS) }
    const shape = { ...drawShape(draw, 2, 0), keepsAll: true }
    return withFirstPool(shape, (host, size) => (host < Math.floor(size / 2) ? { outage } : {}))
  },
}

/** A scene of one of QUIET_PLOTS. */
export function drawQuiet(
  draw: RandomStream,
  plot: string,
  check: CheckName,
  ttlSeconds: number | undefined,
): ShareScene {
  return { ...QUIET_PLOTS[plot]!(draw, check), check, ttlSeconds, isQuiet: true }
}
