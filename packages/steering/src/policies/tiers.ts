import type { PoolState } from '../health/pool-state.ts'
import type { DrawKind, GeoArea, Step } from '../service.ts'
import { failover } from './failover.ts'
import { clientAreaIn, geo } from './geo.ts'
import { latency } from './latency.ts'
import { nearest } from './nearest.ts'
import { isSharingPool, shareClients } from './share-clients.ts'
import type { StepContext, StepRule, Tier } from './tier.ts'

/** All pools in order of preference, how answers are drawn, and whether another client could get another order. */
export interface Tiers {
  readonly tiers: readonly Tier[]
  readonly dependsOnClient: boolean
  /** The steps that ran: an area may have its own. */
  readonly steps: readonly Step[]
  readonly draw: DrawKind
  /** The share of answers that come from the next tier. */
  readonly trickle: number
  /** Whether a verdict can move its pool to another tier: then every pool was consulted. */
  readonly readsVerdicts: boolean
  /** The client's areas, in the order of the geo steps. */
  readonly areas: readonly GeoArea[]
}

/**
 * Runs the steps of a policy over the pools, which start together in one tier.
 *
 * The order depends on the client only if a step that reads the client had a choice: `nearest` over one pool gives all clients
 * the same, and the answer may then be cached for all of them (ECS scope 0). An area with its own steps or a fence always counts
 * as a choice.
 */
export function splitTiers(policy: readonly Step[], pools: readonly PoolState[], circumstances: StepContext): Tiers {
  let tiers: readonly Tier[] = pools.length === 0 ? [] : [pools]
  let dependsOnClient = false
  let draw: DrawKind = 'weighted'
  let trickle = 0
  const steps: Step[] = []
  const areas: GeoArea[] = []
  const queue = [...policy]
  for (let step = queue.shift(); step !== undefined; step = queue.shift()) {
    steps.push(step)
    if (isDraw(step)) {
      draw = step.kind
      continue
    }
    const rule: StepRule<Exclude<Step, { kind: DrawKind }>> = RULES[step.kind]
    const { kind } = step
    dependsOnClient ||= rule.readsClient && tiers.some((tier) => tier.length > 1)
    // A loop, because flatMap over many pools takes longer than the rest of the decision.
    const split: Tier[] = []
    for (const tier of tiers) split.push(...rule.split(tier, step, circumstances))
    tiers = split
    if (kind === 'failover') trickle = Math.max(trickle, step.trickle)
    if (step.kind !== 'geo') continue
    const area = clientAreaIn(step, circumstances.client)
    areas.push(area)
    dependsOnClient ||= step.areas.some((other) => other.fence || other.steps !== undefined)
    if (area.steps !== undefined) queue.splice(0, queue.length, ...area.steps)
  }
  const readsVerdicts = steps.some(({ kind }) => kind === 'latency')
  return {
    tiers: shareClients(tiers, steps, circumstances),
    dependsOnClient,
    steps,
    draw,
    trickle,
    readsVerdicts,
    areas,
  }
}

/**
 * Whether a verdict can move a pool from a later tier into the tiers up to `last`. Then every pool limits the TTL. A step may order
 * by verdicts, and a pool that comes back may join one that shares its clients.
 */
export function mayMoveUp(
  { tiers, readsVerdicts }: Pick<Tiers, 'tiers' | 'readsVerdicts'>,
  last: number,
  circumstances: StepContext,
): boolean {
  return (
    readsVerdicts || tiers.slice(0, last + 1).some((tier) => tier.some((state) => isSharingPool(state, circumstances)))
  )
}

function isDraw(step: Step): step is Extract<Step, { kind: DrawKind }> {
  return !(step.kind in RULES)
}

type SplitKind = Exclude<Step['kind'], DrawKind>

/** Every kind of step that splits tiers. To add one, write a file like these and add a line here. */
const RULES: { readonly [K in SplitKind]: StepRule<Extract<Step, { kind: K }>> } = {
  geo,
  failover,
  latency,
  nearest,
}
