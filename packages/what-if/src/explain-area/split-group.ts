import type { ExplainedNameBody, ExplanationBody } from '@windrose/api'
import type { Prefix } from '@windrose/ip'
import { decidedSites, decisionAt } from '@windrose/messages'
import { type AreaClientGroup, listNetworks } from './group-clients.ts'

/** Clients of one class that get the same sites, with the explanation for one of their networks. */
export interface Portion {
  readonly units: AreaClientGroup['units']
  readonly explanation: ExplanationBody
}

/**
 * Splits a class of clients where their networks decide: under a partial drain, and where answers are picked by client. It tries
 * networks until their shares add up to the whole class. A share that none of them has is too small for the class. Undefined if `explainFor` returns that.
 */
export function splitGroup(
  group: AreaClientGroup,
  explainFor: (client: Prefix) => ExplanationBody | undefined,
): readonly Portion[] | undefined {
  const found = new Map<string, { readonly share: number; readonly explanation: ExplanationBody }>()
  let covered = 0
  for (const network of listNetworks(group)) {
    if (covered > 0.9999) break
    const explanation = explainFor(network)
    if (explanation === undefined) return undefined
    const steps = explanation.names.map(stepOf)
    const key = steps.map((step) => step.key).join()
    if (found.has(key)) continue
    const share = steps.reduce((product, step) => product * step.share, 1)
    found.set(key, { share, explanation })
    covered += share
  }
  const { units } = group
  return found
    .values()
    .map(({ share, explanation }) => ({
      units: { ipv4: (units.ipv4 * share) / covered, ipv6: (units.ipv6 * share) / covered },
      explanation,
    }))
    .toArray()
}

/** Which way a network takes at one name, and the share of its class that takes that way too. */
function stepOf(name: ExplainedNameBody): { readonly key: string; readonly share: number } {
  const { decision, picked, cohort } = decisionAt(name) ?? name
  const { first = 0, share = 1 } = cohort ?? {}
  if (decision === undefined || picked === undefined) return { key: `${first}`, share }
  const siteList = (endpoints: readonly string[]): string =>
    decidedSites({ decision, picked: { ...picked, endpoints } })
      .toSorted()
      .join()
  const sites = siteList(picked.endpoints)
  const alike = decision.variants.filter(({ endpoints }) => siteList(endpoints) === sites)
  return { key: `${first} ${sites}`, share: share * alike.reduce((sum, variant) => sum + variant.share, 0) }
}
