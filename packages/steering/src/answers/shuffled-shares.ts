import type { Circle, Variant } from '../decision.ts'
import type { Endpoint } from '../service.ts'

/**
 * The share of the clients that each endpoint gets behind resolvers that shuffle an answer, as BIND and unbound do by default. All
 * addresses of an answer are then first equally often. Empty answers count for no endpoint.
 */
export function shuffledShares(variants: readonly Variant[]): ReadonlyMap<Endpoint, number> {
  const answers = new Map<readonly Endpoint[] | Circle, number>()
  for (const { endpoints, turn, share } of variants) {
    // The turns of a circle are one answer. Reading each would take quadratic time.
    const answer = turn?.circle ?? endpoints
    answers.set(answer, (answers.get(answer) ?? 0) + share)
  }
  const shares = new Map<Endpoint, number>()
  for (const [answer, share] of answers) {
    const endpoints = 'hash' in answer ? answer.endpoints : answer
    for (const endpoint of endpoints) shares.set(endpoint, (shares.get(endpoint) ?? 0) + share / endpoints.length)
  }
  return shares
}

/**
 * Whether these weights cannot hold behind such resolvers, if an answer has `answers` of the addresses. An address is at most once
 * in an answer, so it gets at most one part in `answers`.
 */
export function losesWeights(weights: readonly number[], answers: number): boolean {
  const sum = weights.reduce((total, weight) => total + weight, 0)
  return weights.some((weight) => weight * Math.min(answers, weights.length) > sum)
}
