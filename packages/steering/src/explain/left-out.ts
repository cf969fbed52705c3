import { serveAlike } from '../answers/choice.ts'
import { targetKey } from '../answers/variants.ts'
import type { Decision, LeftOut } from '../decision.ts'
import type { EndpointHealth } from '../health/endpoint-health.ts'
import { isDrained, isForcedDown } from '../health/endpoint-health.ts'
import { healthOf } from '../health/health-table.ts'
import { type PoolState, servesFamily } from '../health/pool-state.ts'
import { getsNothing } from '../policies/geo.ts'
import type { Endpoint, Family, Pool, Service } from '../service.ts'
import type { StageResults, SteeringQuestion } from './trace.ts'
import { describeCell, listSites, nameThreshold } from './trace-pools.ts'
import { listTexts } from './trace-text.ts'

type Reason = Omit<LeftOut, 'endpoint'>

/**
 * Lists every endpoint of the family that is in no answer, in file order, each once, with the first reason in the order of
 * evaluation. It reads the same values as the trace.
 */
export function listLeftOut(
  question: SteeringQuestion,
  findings: StageResults,
  decideNested: (service: Service) => Decision,
): readonly LeftOut[] {
  const reasons = new Reasons(question, findings)
  const answered = new Set(reasons.answered.map(({ index }) => index))
  const leftOut = new Map<number, LeftOut>()
  const leaveOut = (endpoint: Endpoint, reason: Reason): void => {
    const { index } = endpoint
    if (!answered.has(index) && !leftOut.has(index)) leftOut.set(index, { endpoint, ...reason })
  }
  const states = new Map(findings.pools.map((state) => [state.position, state]))
  for (const [position, pool] of question.service.pools.entries()) {
    const state = states.get(position)
    const { nested } = pool
    if (nested === undefined) {
      for (const endpoint of pool.endpoints) {
        if (servesFamily(endpoint, question.family)) leaveOut(endpoint, reasons.of(endpoint, state))
      }
    } else if (nested.weight <= 0) {
      const reason = pool.isLastResort ? NOT_NEEDED : NO_WEIGHT
      for (const endpoint of endpointsWithin(pool, question.family)) leaveOut(endpoint, reason)
    } else {
      const decision = state?.nested?.decision ?? decideNested(nested.service)
      for (const { endpoint, ...why } of decision.leftOut) {
        leaveOut(endpoint, { ...why, reason: `${nested.service.name}: ${why.reason}` })
      }
      for (const endpoint of decision.variants.flatMap(({ endpoints }) => endpoints)) {
        if (!answered.has(endpoint.index)) leaveOut(endpoint, reasons.ofNested(state, nested.service.name, endpoint))
      }
    }
  }
  return [...leftOut.values()]
}

const NOT_NEEDED: Reason = { stage: 'tier', reason: 'used only when all else is down' }
const PENDING: Reason = { stage: 'tier', reason: 'it is in a later tier, and the failover is pending' }
const NO_WEIGHT: Reason = { stage: 'eligible', reason: 'weight 0' }

/** The endpoints of a pool, and of the services nested in it. */
function endpointsWithin(pool: Pool, family: Family): readonly Endpoint[] {
  const own = pool.endpoints.filter((endpoint) => servesFamily(endpoint, family))
  return [...own, ...(pool.nested?.service.pools ?? []).flatMap((inner) => endpointsWithin(inner, family))]
}

/** Finds out why an endpoint is in no answer: the first stage that excludes it. */
class Reasons {
  readonly #question: SteeringQuestion
  readonly #findings: StageResults
  /** The tier of each pool, by pool position. */
  readonly #tierOf: ReadonlyMap<number, number>
  /** By tier: the endpoints and services that it would serve on the chosen basis. */
  readonly #eligible: readonly ReadonlySet<Endpoint | Service>[]
  readonly answered: readonly Endpoint[]
  /** The first answered endpoint of each address, and of each group. */
  readonly #byTarget = new Map<ReturnType<typeof targetKey>, Endpoint>()
  readonly #byGroup = new Map<number | undefined, Endpoint>()
  readonly #sets = new Map<readonly Endpoint[], ReadonlySet<Endpoint>>()

  constructor(question: SteeringQuestion, findings: StageResults) {
    this.#question = question
    this.#findings = findings
    const { plan, choice, outcome } = findings
    this.#tierOf = new Map(plan.tiers.flatMap((tier, index) => tier.map(({ position }) => [position, index] as const)))
    this.#eligible = plan.tiers.map((tier) => {
      const { endpoints, nested } = serveAlike(choice, tier)
      return new Set<Endpoint | Service>([...endpoints, ...nested.map(({ service }) => service)])
    })
    const answered = new Set<Endpoint>()
    for (const { endpoints } of outcome.variants) for (const endpoint of endpoints) answered.add(endpoint)
    this.answered = [...answered]
    for (const endpoint of this.answered.toReversed()) {
      this.#byTarget.set(targetKey(endpoint), endpoint)
      if (endpoint.group !== undefined) this.#byGroup.set(endpoint.group, endpoint)
    }
  }

  /** Why an endpoint of the service itself is left out. */
  of(endpoint: Endpoint, state: PoolState | undefined): Reason {
    if (endpoint.weight <= 0 || state === undefined) return NO_WEIGHT
    if (this.#isIn(state.forcedDown, endpoint)) return this.#health(endpoint)
    return this.#ofPlace(state, endpoint, endpoint) ?? this.#ofHealth(endpoint, state)
  }

  /** Why an endpoint of a nested service is left out. */
  ofNested(state: PoolState | undefined, name: string, endpoint: Endpoint): Reason {
    const reason = `${name} has only endpoints in the state "${state?.nested?.decision.basis ?? 'none'}"`
    if (state?.nested === undefined) return { stage: 'eligible', reason }
    return this.#ofPlace(state, state.nested.service, endpoint) ?? { stage: 'eligible', reason }
  }

  /** The reason that follows from the pool's place in the order; undefined if the basis does not apply to the member. */
  #ofPlace(state: PoolState, member: Endpoint | Service, endpoint: Endpoint): Reason | undefined {
    const tier = this.#tierOf.get(state.position)
    if (tier === undefined) return { stage: 'tier', reason: this.#outside() }
    if (this.#findings.choice.pending !== undefined && tier > this.#findings.choice.tier) return PENDING
    if (!this.#eligible[tier]!.has(member)) return undefined
    const { choice, plan, backup, spill, outcome, failing, lead, standIn } = this.#findings
    if (standIn !== undefined) return { stage: 'tier', reason: `down: ${standIn.name} answers instead`, state: 'down' }
    if (lead === undefined && failing.has(state.position)) {
      return { stage: 'tier', reason: `the IPv6 of ${state.pool.siteName} fails, and another site has both families` }
    }
    const takes = tier === choice.tier || tier === backup || spill.taken.has(state)
    if (!takes) {
      const serving = listSites((lead?.plan ?? plan).tiers[choice.tier]!)
      return { stage: 'tier', reason: `it is in tier ${tier + 1}; tier ${choice.tier + 1} (${serving}) serves` }
    }
    if (outcome.variants.length === 0) {
      return { stage: 'tier', reason: `on_all_down is ${this.#question.service.onAllDown}` }
    }
    return this.#crowdedOut(endpoint)
  }

  #outside(): string {
    const refused = this.#findings.plan.areas.find(getsNothing)
    if (refused !== undefined) return `the area ${refused.label} gets no answer`
    const fenced = this.#findings.plan.areas.filter(({ fence }) => fence).map(({ label }) => label)
    return `it is outside the fence of the area ${listTexts(fenced)}`
  }

  /** Why an endpoint is left out that could have been answered: others are in every answer. */
  #crowdedOut(endpoint: Endpoint): Reason {
    const same = this.#byTarget.get(targetKey(endpoint))
    if (same !== undefined) return { stage: 'answers', reason: `${same.id} is the same address` }
    const companion = this.#byGroup.get(endpoint.group)
    if (companion !== undefined) {
      return {
        stage: 'answers',
        reason: `every answer already has an endpoint of its group (distinct_by): ${companion.id}`,
      }
    }
    const { taken } = this.#findings.spill
    if (taken.size > 0)
      return { stage: 'spill', reason: `sites are full: clients go to ${listSites([...taken.keys()])}` }
    return { stage: 'order', reason: 'its share is too small for any of the answers' }
  }

  #ofHealth(endpoint: Endpoint, state: PoolState): Reason {
    const health = this.#health(endpoint)
    const isConsidered = this.#isIn(state.considered, endpoint)
    if (isConsidered && this.#isIn(state.inService.up, endpoint)) {
      return { stage: 'panic', reason: `its pool is below ${nameThreshold(state)} (${health.reason})` }
    }
    const isStandby = endpoint.standby === true && !isConsidered && health.state !== 'drained'
    return isStandby ? { ...health, reason: `on standby, ${health.reason}` } : health
  }

  /**
   * Whether a list has an endpoint. It makes a set of each list, because each endpoint of a pool asks the same lists, and a pool may have
   * thousands.
   */
  #isIn(list: readonly Endpoint[], endpoint: Endpoint): boolean {
    return this.#sets.getOrInsertComputed(list, () => new Set(list)).has(endpoint)
  }

  #health({ index }: Endpoint): Reason {
    const { health, client } = this.#question
    const cell = healthOf(health, index, client.view)
    const state = stateOfCell(cell)
    return { stage: 'eligible', reason: describeCell(cell), ...(state && { state }) }
  }
}

function stateOfCell(cell: EndpointHealth): LeftOut['state'] {
  if (isForcedDown(cell)) return 'forced-down'
  if (isDrained(cell)) return 'drained'
  return cell.state === 'down' ? 'down' : undefined
}
