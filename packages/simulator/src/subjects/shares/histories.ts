import { faultStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import type { NetworkMember } from '../../layout.ts'
import { RandomStream } from '../../random-stream.ts'
import { initFleet } from '../gray/init-fleet.ts'
import { crashStep } from '../health/steps.ts'
import { drawQuiet, drawTrouble, QUIET_PLOTS } from './draw-scene.ts'
import { Estimates } from './estimates.ts'
import { judgeShares, type Observed, resolvedMs } from './judge-shares.ts'
import { FAILS_AT, repairedAt, type ShareScene, stage } from './scene.ts'
import { Users } from './users.ts'

/** A fleet with three vantages. `agentCount` of them have an agent instead of a server. The history ends with the repair. */
export function shareFleet(seed: number, failingMs: number, agentCount = 0): SimulatedHistory {
  const history = initFleet(seed, FAILS_AT - WARM_MS + failingMs)
  const { layout } = history
  const servers = layout.servers.slice(0, layout.servers.length - agentCount)
  const agents = Array.from(
    { length: agentCount },
    (_, i): NetworkMember => ({
      role: 'agent',
      name: `agent${i + 1}`,
      site: layout.sites[servers.length + i]!,
    }),
  )
  return { ...history, layout: { ...layout, servers, agents }, endMs: repairedAt(history) }
}

/** Stages a scene, and records the truth and the estimates. */
export function observe(history: SimulatedHistory, scene: ShareScene): Observed {
  const service = stage(history, scene)
  const users = new Users(
    service,
    history.layout.sites,
    new RandomStream(history.seed).fork(`users of ${service.name}`),
  )
  const estimates = new Estimates(service.name, repairedAt(history))
  history.judges.push(users.observe)
  history.preparations.push(estimates.follow)
  return { ...service, users, estimates }
}

/** Stages scenes under the judge of A9. */
export function withScenes(history: SimulatedHistory, scenes: readonly ShareScene[]): SimulatedHistory {
  const services = scenes.map((scene) => observe(history, scene))
  judgeShares(history, services)
  return history
}

/** Lets a history go on until its alert must be resolved. */
export function withRecovery(history: SimulatedHistory): SimulatedHistory {
  return { ...history, endMs: repairedAt(history) + resolvedMs() + 10_000 }
}

/**
 * Builds a history for the alarm for failed requests (A9): three services must trigger it, and three must not. Servers may restart
 * meanwhile.
 */
export function shareHistory(seed: number): SimulatedHistory {
  const draw = new RandomStream(seed)
  const agentCount = draw.pick([0, 0, 0, 1, 1, 2, 2])
  const history = shareFleet(seed, draw.pick([600_000, 900_000, 1_500_000]), agentCount)
  const drawTtl = (): number | undefined => draw.pick([undefined, undefined, 60, 300])
  const scenes = draw.some(Object.keys(QUIET_PLOTS), 3).flatMap((plot): ShareScene[] => [
    {
      ...drawTrouble(draw, ['errors', 'errors', 'timeouts', 'silence']),
      check: draw.pick(['init', 'init', 'noting', 'plain'] as const),
      ttlSeconds: drawTtl(),
    },
    drawQuiet(draw, plot, draw.pick(['init', 'plain', 'slow'] as const), drawTtl()),
  ])
  for (const { name } of draw.some(history.layout.servers, draw.pick([0, 0, 1, 2]))) {
    const atMs = draw.between(FAILS_AT, repairedAt(history))
    history.steps.push(draw.chance(0.5) ? crashStep(name, atMs) : faultStep({ kind: 'stopped', at: name }, atMs, 5000))
  }
  return withRecovery(withScenes(history, scenes))
}
