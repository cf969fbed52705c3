import { namesService, noticesOf } from '../../evidence/notice.ts'
import { type SimulatedHistory, WARM_MS } from '../../history.ts'
import { RandomStream } from '../../random-stream.ts'
import { brokenBy } from '../../ruling.ts'
import { ask } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { addInitService, initFleet } from '../gray/init-fleet.ts'
import { isPage } from '../night/night-fleet.ts'
import { spellStep } from '../services/routine.ts'
import { LIMIT_SCENES, type LimitScene } from './scenes.ts'

/** What the clients of a scene have gone through. Times count from the start of its fault. */
export interface LimitOutcome {
  moves: number
  isPaged: boolean
  /** The clients of a healthy service at the same address have left. */
  hasMovedOthers?: boolean
  leftAtMs?: number
  /** When they last returned. Undefined while they are away, or if they never left. */
  backAtMs?: number | undefined
}

/**
 * Builds a history for promise C14: a drawn scene, or the named one, for several services whose faults begin at different points of the
 * interval.
 */
export function limitHistory(
  seed: number,
  name: string = new RandomStream(seed).pick(Object.keys(LIMIT_SCENES)),
): SimulatedHistory {
  const scene = LIMIT_SCENES[name]!
  const { history, outcomes } = stageScene(seed, scene, 3)
  history.judges.push((world) => {
    for (const { startMs, outcome } of outcomes)
      world.rule('C14', brokenBy(findFlaw(scene, outcome, world.timeline.now - startMs)?.concat(` (${name})`)))
  })
  return history
}

/** A history without a judge, in which so many services play a scene. The outcomes fill as it is played. */
export function stageScene(
  seed: number,
  scene: LimitScene,
  copies: number,
): { history: SimulatedHistory; outcomes: readonly { readonly startMs: number; readonly outcome: LimitOutcome }[] } {
  const draw = new RandomStream(seed).fork('limits')
  const history = initFleet(seed, 0)
  const firstMs = WARM_MS + (scene.delayMs ?? 0)
  const outcomes = Array.from({ length: copies }, () => {
    const startMs = firstMs + draw.between(0, SPREAD_MS)
    return { startMs, outcome: addScene(history, scene, startMs) }
  })
  return { history: { ...history, endMs: firstMs + SPREAD_MS + scene.forMs }, outcomes }
}

const SPREAD_MS = 5000

function addScene(
  history: SimulatedHistory,
  { limit, machines = 1, neighbours = 0, fault, isRefusing }: LimitScene,
  atMs: number,
): LimitOutcome {
  const { name, pools } = addInitService(history, { policy: 'failover', sizes: [machines, 1] })
  const addresses = pools[0]!
  const { services, zone } = history.settings
  const others = Array.from({ length: neighbours }, (_, i) => `${name}-${i}`)
  for (const other of others) {
    services[other] = services[name]!
    zone.steer[other] = other
  }
  history.preparations.push(({ network }) => {
    const shared = limit?.()
    if (shared !== undefined) for (const address of addresses) network.origins.limits.set(address, shared)
  })
  if (typeof fault === 'number')
    history.steps.push(spellStep({ addresses, condition: isRefusing ? 'restarting' : 'erring', atMs, forMs: fault }))
  if (fault === 'error') {
    const run = ({ network }: World): unknown => network.origins.failsOnce.add(addresses[0]!)
    history.steps.push({ atMs, text: `${addresses[0]} fails one request`, run })
  }
  if (fault === 'application') {
    const run = ({ network }: World): unknown => network.origins.deadApplications.add(`${addresses[0]} ${name}`)
    history.steps.push({ atMs, text: `${name} dies at ${addresses[0]}`, run })
  }
  const outcome: LimitOutcome = { moves: 0, isPaged: false }
  history.judges.push((world) => {
    if (world.timeline.now < WARM_MS) return
    const sinceMs = world.timeline.now - atMs
    const hasLeft = (service: string): boolean =>
      ask(world, world.servers[0]!, service)!.addresses.some((address) => !addresses.includes(address))
    const isAway = hasLeft(name)
    if (typeof fault !== 'number') outcome.hasMovedOthers ||= others.some(hasLeft)
    outcome.isPaged ||= noticesOf(world).some((notice) => isPage(notice) && namesService(notice, name))
    if (isAway === (outcome.moves % 2 === 1)) return
    outcome.moves++
    outcome.leftAtMs ??= sinceMs
    outcome.backAtMs = isAway ? undefined : sinceMs
  })
  return outcome
}

function findFlaw({ leftByMs, backByMs }: LimitScene, outcome: LimitOutcome, sinceMs: number): string | undefined {
  const isAway = outcome.moves % 2 === 1
  if (outcome.hasMovedOthers) return 'the clients of another service have left a healthy pool'
  if (leftByMs !== undefined) {
    if (isAway && sinceMs < 0) return 'the clients have left a healthy pool'
    return sinceMs > leftByMs && !isAway ? 'the clients still get a dead pool' : undefined
  }
  if (backByMs !== undefined)
    return sinceMs > backByMs && isAway ? 'the clients are kept from a healthy pool' : undefined
  return isAway
    ? 'the clients have left a healthy pool'
    : outcome.isPaged
      ? 'a healthy pool has caused a page'
      : undefined
}
