import { memoizedMix } from '../answers/memoized-spreads.ts'
import { mixByClient } from '../answers/mix.ts'
import { isMoved } from '../answers/spread-members.ts'
import type { BareDecision, StageResults, SteeringQuestion } from '../explain/trace.ts'
import { isShedding } from '../health/endpoint-health.ts'
import { healthOf } from '../health/health-table.ts'
import type { Ramping } from '../health/ramp.ts'
import type { Endpoint } from '../service.ts'

/**
 * Sends clients step by step to endpoints that came back or are new, whatever the policy: clients whose bucket is not yet in the
 * share are answered as before. If nothing else is up, nobody waits. A pool that sheds clients keeps its share in the same way.
 */
export function rampUp(
  question: SteeringQuestion,
  evaluate: (question: SteeringQuestion) => StageResults,
): StageResults {
  const whole = evaluate(question)
  if (findRamping(whole, question).length === 0) return whole
  const parts = [whole.outcome]
  /** For each part except the last: the percentage of clients at which it ends. */
  const ends: number[] = []
  const ramping = new Map<number, Ramping>()
  const evaluated = [whole.outcome]
  let waiting = question
  let found = findRamping(whole, waiting)
  while (found.length > 0) {
    const awaited = found
    waiting = {
      ...question,
      ramped: found.reduce((min, { percent }) => Math.min(min, percent), Number.POSITIVE_INFINITY),
    }
    const { ramped } = waiting
    const findings = evaluate(waiting)
    const { outcome } = findings
    found = findRamping(findings, waiting)
    // Kept even if it is not used now: it will be as soon as something else is up.
    evaluated.push(outcome)
    const isWell = [outcome.basis, findings.basisOfIpv4 ?? 'up'].every((basis) => basis === 'up' || basis === 'panic')
    if (outcome.variants.length === 0 || !isWell) break
    // A pool that cannot do without its new endpoints still serves them.
    const served = new Set(findRamping(findings, question).map(({ endpoint }) => endpoint.index))
    const withheld = awaited.filter(({ endpoint }) => !served.has(endpoint.index))
    if (withheld.length === 0) continue
    for (const ramp of withheld) ramping.set(ramp.endpoint.index, ramp)
    parts.push(outcome)
    ends.push(ramped)
  }
  const lifetime = {
    ttl: Math.min(...evaluated.map(({ ttl }) => ttl)),
    validUntil: Math.min(...evaluated.map(({ validUntil }) => validUntil)),
    dependsOnClient: evaluated.some(({ dependsOnClient }) => dependsOnClient),
  }
  if (ends.length === 0) return { ...whole, outcome: { ...whole.outcome, ...lifetime } }
  const shares = parts.map((spread, i) => ({ spread, share: ((ends[i] ?? 100) - (ends[i - 1] ?? 0)) / 100 }))
  const partOf = (bucket: number): number => ends.filter((percent) => !isMoved(bucket, percent / 100)).length
  const mixed = memoizedMix(shares, () => mixByClient(shares, partOf))
  const outcome: BareDecision = { ...whole.outcome, ...mixed, ...lifetime, pick: 'client' }
  return { ...whole, ramping: [...ramping.values()], outcome }
}

/**
 * Endpoints with a ramp, among those that clients are sent to by either family; without those that these clients still wait
 * for.
 */
function findRamping(
  { outcome, witnesses = [] }: StageResults,
  { client, health, ramped }: SteeringQuestion,
): readonly Ramping[] {
  const found: Ramping[] = []
  const check = (endpoint: Endpoint): void => {
    const cell = healthOf(health, endpoint.index, client.view)
    if (cell.state === 'up' && cell.limit !== undefined && cell.limit.percent > ramped)
      found.push({ endpoint, percent: cell.limit.percent, isShedding: isShedding(cell) })
  }
  for (const { endpoints } of outcome.variants) for (const endpoint of endpoints) check(endpoint)
  for (const endpoint of witnesses) check(endpoint)
  return found
}
