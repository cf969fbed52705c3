import { BUCKETS } from './answers/client-bucket.ts'
import type { ClientClass } from './client-map.ts'
import type { Cohort, Decision } from './decision.ts'
import { listLeftOut } from './explain/left-out.ts'
import { type StageResults, type SteeringQuestion, writeTrace } from './explain/trace.ts'
import type { HealthTable } from './health/health-table.ts'
import { evaluateFamily } from './pools/evaluate-family.ts'
import { evaluateTogether } from './pools/evaluate-together.ts'
import { keepShares } from './pools/keep-shares.ts'
import { bucketsOfPercent, nextPartialDrain, sumCohorts } from './pools/partial-drain.ts'
import { rampUp } from './pools/ramp-up.ts'
import type { SiteShares } from './pools/site-shares.ts'
import { carriedByTier } from './pools/thin-pools.ts'
import type { Family, Service } from './service.ts'

/**
 * Decides what a service answers to a class of clients: which addresses, with which shares, for how long, for whom, and why.
 *
 * All decisions are made here. The function is pure: the same service, family, class, table and shares give the same decision on
 * every server, at any time, whatever the order of the endpoints in the file. It draws nothing: the decision contains the shares,
 * and the caller picks a variant for each query with its own random number.
 *
 *   candidates, eligible, panic ... readPoolStates    the pools of this family, each with its condition in the client's view;
 *                                                     a pool that is a service is decided first, by this same function
 *   tier .......................... splitTiers        the policy's steps put the pools into tiers, most preferred first
 *   tier .......................... chooseEndpoints   the best basis that some tier has: up, standby, flapping, unknown, ...
 *   order, answers ................ spreadMembers     the draw that ends every policy, or each client's own answer
 *   spill ......................... spillOver         clients of full sites go on to the next ones
 *   answers ....................... fillUp            too few: the next tiers add theirs
 *   ttl ........................... limitLifetime
 *
 * If pools below `panic` were passed over, all stages run again for the clients that they keep: see `keepShares`.
 * If endpoints that came back serve, all stages run again as if these were still down, for the clients that have to wait: see
 * `rampUp`. If partly drained endpoints serve, they run again for the clients that have to leave: see `Decision.cohorts`.
 *
 * The answer is empty only if the service has no endpoint of the family, or if an operator asked for it: by forcing every
 * candidate down, by an `onAllDown` other than `serve_all`, or by `missingFamily`. Leave `shares` out if no site is full.
 */
export function decide(
  service: Service,
  family: Family,
  client: ClientClass,
  health: HealthTable,
  shares?: SiteShares,
): Decision {
  const question: SteeringQuestion = { service, family, client, health, shares, ramped: 0 }
  const findings = rampUp(question, evaluate)
  if (nextPartialDrain(findings, question) === 0) return explained(question, findings)
  return explained(question, { ...findings, outcome: sumCohorts(splitCohorts(question, findings, BUCKETS)) })
}

/** The cohorts of the buckets before `end`. Those that leave a site may come to one with a smaller partial drain. */
function splitCohorts(question: SteeringQuestion, findings: StageResults, end: number): readonly Cohort[] {
  const drainedFrom = nextPartialDrain(findings, question)
  const decision = explained(question, { ...findings, outcome: { ...findings.outcome, dependsOnClient: true } })
  const staying = { start: bucketsOfPercent(drainedFrom), end, decision }
  if (drainedFrom === 0) return [staying]
  const leaving = { ...question, health: { ...question.health, drainedFrom } }
  return [...splitCohorts(leaving, rampUp(leaving, evaluate), staying.start), staying]
}

function evaluate(question: SteeringQuestion): StageResults {
  return keepShares(question, evaluateOnce)
}

function evaluateOnce(question: SteeringQuestion): StageResults {
  const isTogether = question.service.missingFamily === 'same_site'
  return isTogether ? evaluateTogether(question, decideIn) : evaluateFamily(question, decideIn)
}

/** Decides for a nested service, for the same client. */
function decideIn(question: SteeringQuestion, nested: Service): Decision {
  const inner = { ...question, service: nested, carrying: undefined }
  return explained(inner, evaluate(inner))
}

/** Makes a decision of the results of the stages. An answer without addresses counts as a variant only if other variants have addresses. */
function explained(question: SteeringQuestion, findings: StageResults): Decision {
  const { outcome } = findings
  if (outcome.variants.length === 0 || outcome.variants.some(({ endpoints }) => endpoints.length > 0)) {
    return new ExplainedDecision(question, findings)
  }
  return new ExplainedDecision(question, { ...findings, outcome: { ...outcome, variants: [], buckets: undefined } })
}

/**
 * A decision that writes its explanation only when it is read: few callers need it, and it takes longer than the decision. (This is a class
 * because an object literal with its own getters costs as much as everything else.)
 */
class ExplainedDecision implements Decision {
  readonly variants: Decision['variants']
  readonly empty: Decision['empty']
  readonly pick: Decision['pick']
  readonly buckets: Decision['buckets']
  readonly cohorts: Decision['cohorts']
  readonly basis: Decision['basis']
  readonly level: number
  readonly ttl: number
  readonly dependsOnClient: boolean
  readonly validUntil: number
  readonly #question: SteeringQuestion
  readonly #findings: StageResults

  constructor(question: SteeringQuestion, findings: StageResults) {
    const { outcome } = findings
    this.variants = outcome.variants
    this.empty = outcome.empty
    this.pick = outcome.pick
    this.buckets = outcome.buckets
    this.cohorts = outcome.cohorts
    this.basis = outcome.basis
    this.level = findings.choice.level
    this.ttl = outcome.ttl
    this.dependsOnClient = outcome.dependsOnClient
    this.validUntil = outcome.validUntil
    this.#question = question
    this.#findings = findings
  }

  get carries(): number {
    const { plan, choice } = this.#findings
    return this.basis === 'panic' ? carriedByTier(plan.tiers[choice.tier] ?? [], this.#question.service) : 0
  }

  get trace(): Decision['trace'] {
    return writeTrace(this.#question, this.#findings, (nested) => decideIn(this.#question, nested))
  }

  get leftOut(): Decision['leftOut'] {
    return listLeftOut(this.#question, this.#findings, (nested) => decideIn(this.#question, nested))
  }
}
