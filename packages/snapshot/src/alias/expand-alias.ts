import { type Configuration, checkForAddress } from '@windrose/config'
import {
  type CheckLeaf,
  type CheckRule,
  leavesOf,
  makeProbeTarget,
  mapLeaves,
  type ProbeTarget,
} from '@windrose/health'
import { formatAddress } from '@windrose/ip'
import type { AliasAddresses } from '@windrose/nameserver'
import type { Endpoint } from '@windrose/steering'
import { type CompiledEndpoint, withRule } from '../compiled-endpoint.ts'

/** An alias with an endpoint for each of its addresses. */
export interface ExpandedAlias {
  /** Takes the row of the configured alias. */
  readonly alias: CompiledEndpoint
  /** They have no row yet. */
  readonly addresses: readonly CompiledEndpoint[]
  /** The targets that the addresses need, beside the configured ones. */
  readonly probes: readonly ProbeTarget[]
  /** For the alias of a team: why each of its other addresses is left out. */
  readonly outside?: readonly string[]
}

/**
 * Replaces an alias with one endpoint for each of its addresses. Each address gets the checks of the alias, which still present its name to
 * the endpoint. The alias is up while one of its addresses is, and down without any. `probeOf` finds a configured target by id.
 */
export function expandAlias(
  configured: CompiledEndpoint,
  { ipv4, ipv6, ttl }: AliasAddresses,
  probeOf: (id: string) => ProbeTarget,
  configuration: Configuration,
): ExpandedAlias {
  if (ipv4.length + ipv6.length === 0) {
    return { alias: { ...configured, rule: NO_ADDRESS, targets: [] }, addresses: [], probes: [] }
  }
  const resolved = { ipv4: ipv4.length > 0, ipv6: ipv6.length > 0, ttl }
  const alias: Endpoint = { ...configured.endpoint, resolved }
  const { isAlias: _, ...shared } = configured.endpoint
  const probes: ProbeTarget[] = []
  const addresses = [...ipv4, ...ipv6].map((target): CompiledEndpoint => {
    const text = formatAddress(target)
    const rule = mapLeaves(configured.rule, (leaf) => {
      const { address, family, check, connectTo } = probeOf(leaf.target)
      // A push and a `check_address` speak for the whole alias.
      if (check.type === 'push' || connectTo !== undefined) return leaf
      const probe = makeProbeTarget(address, family, checkForAddress(configuration, check, text, leaf.check), text)
      probes.push(probe)
      return { ...leaf, target: probe.id }
    })
    const names = { id: `${alias.id}/${text}`, label: `${alias.label}/${text}` }
    const kind = target.length === 16 ? 'ipv6' : 'ipv4'
    return withRule(
      { ...configured, endpoint: { ...shared, ...names, index: -1, kind, target, addressOf: alias } },
      rule,
    )
  })
  const anyAddress: CheckRule = { kind: 'group', word: 'any', least: 1, of: addresses.map(({ rule }) => confine(rule)) }
  return { alias: withRule({ ...configured, endpoint: alias }, anyAddress), addresses, probes }
}

const NO_ADDRESS: CheckRule = { kind: 'group', word: 'any', least: 1, of: [], failure: 'the name has no address' }

/** The same rule without `critical`, which would reach beyond it: one address would take the whole alias down. */
function confine(rule: CheckRule): CheckRule {
  const ordinary = (leaf: CheckLeaf): CheckLeaf => ({ ...leaf, critical: false })
  const criticals = leavesOf(rule).filter(({ critical }) => critical)
  const of = [mapLeaves(rule, ordinary), ...criticals.map(ordinary)]
  return { kind: 'group', word: 'all', least: of.length, of }
}
