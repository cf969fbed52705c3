import type { Fleet } from '@windrose/fleet'
import { formatAddress } from '@windrose/ip'
import type { AliasAddresses } from '@windrose/nameserver'
import type { EndpointHealth } from '@windrose/steering'
import { type Family, healthOf, isDrained, presentResult, UNKNOWN, Verdict } from '@windrose/steering'
import { parsePoolId } from '@windrose/text'
import type { CompiledEndpoint } from '../compiled-endpoint.ts'
import { FAILING_MS, PoolNeeds } from '../pool-needs.ts'

/** An alias with the addresses that its name has; undefined if they are not known. */
export interface FoundAlias {
  readonly configured: CompiledEndpoint
  readonly addresses: AliasAddresses | undefined
}

/** What is served before the aliases change. */
export interface AliasHealth {
  readonly index: Fleet['endpointIndex']
  /** The rows of the addresses of aliases in its table, by id. */
  readonly rows: ReadonlyMap<string, number>
  /** Monotonic milliseconds. */
  readonly now: number
}

/** The addresses that the names of aliases no longer have, and that are still served. */
export interface FormerAddresses {
  /** By the id of each address: since when it is down, if it is. */
  readonly kept: ReadonlyMap<string, number | undefined>
  /** By the id of each alias: since when it has a last resort. */
  readonly lastResorts: ReadonlyMap<string, number>
}

/** The state in which no former address is served. */
export const NO_FORMER_ADDRESSES: FormerAddresses = { kept: new Map(), lastResorts: new Map() }

/**
 * Adds former addresses that were up. Load balancers replace all their addresses at once, so the old ones stay until the new ones
 * have a verdict: otherwise clients would move to another site each time. After that they are a last resort for clients without a
 * healthy address, because the resolver may be wrong. `served` has the addresses until now, by the id of their alias.
 */
export function keepFormerAddresses(
  found: readonly FoundAlias[],
  served: ReadonlyMap<string, readonly CompiledEndpoint[]>,
  before: FormerAddresses,
  { index, rows, now }: AliasHealth,
): FormerAddresses & { readonly found: readonly FoundAlias[] } {
  const cellOf = (id: string): EndpointHealth => (rows.has(id) ? healthOf(index.table.health, rows.get(id)!) : UNKNOWN)
  const present = new Set(found.flatMap((alias) => [...idsOf(alias, 'ipv4'), ...idsOf(alias, 'ipv6')]))
  const pools = new PoolNeeds(
    index,
    ({ endpoint: { id, isAlias, addressOf } }) => isAlias === true || (addressOf !== undefined && !present.has(id)),
  )
  const kept = new Map<string, number | undefined>()
  const lastResorts = new Map<string, number>()

  function stays(id: string, aliasId: string, family: Family, awaitsSuccessor: boolean): boolean {
    const result = presentResult(cellOf(id))
    if (result !== Verdict.up && !before.kept.has(id)) return false
    // An address that nobody can check for a while has not failed.
    const failedAt = result === Verdict.down ? (before.kept.get(id) ?? now) : undefined
    const since = before.lastResorts.get(aliasId) ?? now
    const isBridge = awaitsSuccessor && failedAt === undefined
    if (!isBridge) {
      if (now - since >= LAST_RESORT_MS || now - (failedAt ?? now) >= FAILING_MS) return false
      if (!pools.needs({ ...parsePoolId(id), family, isDrained: isDrained(cellOf(id)) })) return false
    }
    if (!isBridge || before.lastResorts.has(aliasId)) lastResorts.set(aliasId, since)
    kept.set(id, failedAt)
    return true
  }

  const completed = found.map((alias): FoundAlias => {
    const { configured, addresses } = alias
    if (addresses === undefined || configured.targets.length === 0) return alias
    const aliasId = configured.endpoint.id
    const withFormer = (family: Family): readonly Uint8Array[] => {
      const results = idsOf(alias, family).map((id) => presentResult(cellOf(id)))
      const awaitsSuccessor = results.includes(Verdict.unknown) && !results.includes(Verdict.up)
      const former = (served.get(aliasId) ?? []).filter(
        ({ endpoint: { id, kind } }) =>
          kind === family && !present.has(id) && stays(id, aliasId, family, awaitsSuccessor),
      )
      return [...addresses[family], ...former.map(({ endpoint }) => endpoint.target)]
    }
    return { configured, addresses: { ipv4: withFormer('ipv4'), ipv6: withFormer('ipv6'), ttl: addresses.ttl } }
  })
  return { found: completed, kept, lastResorts }
}

function idsOf({ configured, addresses }: FoundAlias, family: Family): readonly string[] {
  return (addresses?.[family] ?? []).map((address) => `${configured.endpoint.id}/${formatAddress(address)}`)
}

const LAST_RESORT_MS = 86_400_000
