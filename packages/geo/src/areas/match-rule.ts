import { type Address, containsAddress } from '@windrose/ip'
import type { MapRule } from '../map-spec.ts'

/**
 * The index of the rule that applies to an address: the one with the longest prefix. Undefined if no rule matches.
 *
 * This is for explanations: rules with the same sites share a client class, whose `rule` is the first of them.
 */
export function matchRule(
  rules: readonly Pick<MapRule, 'prefix' | 'until'>[],
  address: Address,
  now = 0,
): number | undefined {
  let longest: number | undefined
  for (const [index, { prefix, until }] of rules.entries()) {
    if (!containsAddress(prefix, address) || (until !== undefined && until <= now)) continue
    if (longest === undefined || prefix.length > rules[longest]!.prefix.length) longest = index
  }
  return longest
}
