import { type ExplainedNameBody, type ExplanationBody, sitesOf } from '@windrose/api'
import type { Prefix } from '@windrose/ip'
import type { ClientGroup } from './group-clients.ts'

/** Clients of one class that get the same sites, with the explanation for one of their networks. */
export interface Portion {
  readonly units: ClientGroup['units']
  readonly explanation: ExplanationBody
}

/** A drain of 1 % is all but sure to take one of so many networks. */
const TRIES_MAX = 1024

/**
 * Splits a class of clients where their networks decide: under a partial drain, and where answers are picked by client. It tries
 * networks until their shares add up to the whole class. Undefined if `explainFor` returns that.
 */
export function splitGroup(
  { units, example, networks }: ClientGroup,
  explainFor: (client: Prefix) => ExplanationBody | undefined,
): readonly Portion[] | undefined {
  const found = new Map<string, { readonly share: number; readonly explanation: ExplanationBody }>()
  let covered = 0
  for (let i = 0; i < Math.min(networks, TRIES_MAX) && covered < 0.9999; i++) {
    const explanation = explainFor(networkAfter(example, i))
    if (explanation === undefined) return undefined
    const steps = explanation.names.map(stepOf)
    const key = steps.map((step) => step.key).join()
    if (found.has(key)) continue
    const share = steps.reduce((product, step) => product * step.share, 1)
    found.set(key, { share, explanation })
    covered += share
  }
  return [...found.values()].map(({ share, explanation }) => ({
    units: { ipv4: (units.ipv4 * share) / covered, ipv6: (units.ipv6 * share) / covered },
    explanation,
  }))
}

/** Which way a network takes at one name, and the share of its class that takes that way too. */
function stepOf({ decision, picked, cohort }: ExplainedNameBody): { readonly key: string; readonly share: number } {
  const { first = 0, share = 1 } = cohort ?? {}
  if (decision === undefined || picked === undefined) return { key: `${first}`, share }
  const keyOf = (endpoints: readonly string[]): string =>
    sitesOf({ decision, picked: { ...picked, endpoints } })
      .toSorted()
      .join()
  const alike = decision.variants.filter(({ endpoints }) => keyOf(endpoints) === keyOf(picked.endpoints))
  return { key: `${first} ${keyOf(picked.endpoints)}`, share: share * alike.reduce((sum, one) => sum + one.share, 0) }
}

/** `first` is a /24 or a /56, and at least so many follow it in its range. */
function networkAfter(first: Prefix, count: number): Prefix {
  const address = first.address.slice()
  const last = (first.length >> 3) - 1
  address[last]! |= count & 255
  address[last - 1]! |= count >> 8
  return { address, length: first.length }
}
