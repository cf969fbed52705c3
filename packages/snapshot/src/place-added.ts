import {
  type Configuration,
  checkForAddress,
  findOtherTeam,
  isUndeclared,
  makeSourceTarget,
  teamOfService,
  withLoadField,
} from '@windrose/config'
import { mapLeaves, markUnready, type ProbeTarget } from '@windrose/health'
import { readAddress } from '@windrose/ip'
import type { Service } from '@windrose/steering'
import type { AddedEndpoint } from './added-endpoint.ts'
import { findSecretLeak } from './check-secrets.ts'
import { type CompiledEndpoint, withRule } from './compiled-endpoint.ts'
import { findOpenPool, indexServices } from './open-pool.ts'
import { findOutsideNetworks, type UnprobedEndpoint } from './team-networks.ts'

/**
 * Makes endpoints of what sources list, with the checks of their services, for one configuration. It remembers them, because of ten
 * thousand endpoints one has changed.
 *
 * An address is in a service only once. The configuration comes first, then the source that has listed it longest, so no caller
 * can take it from another. Names break a tie, so that all servers agree.
 */
export class AddedPlacer {
  readonly #configuration: Configuration
  readonly #placements = new Map<AddedEndpoint, Placement>()
  /** By key, the chosen one first. */
  readonly #claims = new Map<string, readonly Placement[]>()
  readonly #refused = new Map<string, readonly string[]>()
  readonly #unprobed = new Map<AddedEndpoint, UnprobedEndpoint>()
  #added: readonly AddedEndpoint[] = []

  constructor(configuration: Configuration) {
    this.#configuration = configuration
  }

  /** Why some of the endpoints are ignored, one message each. */
  get refused(): readonly string[] {
    return [...this.#refused.values()].flat()
  }

  /** The endpoints that are ignored because they are outside the networks of their team, or must not get a secret. */
  get unprobed(): Iterable<UnprobedEndpoint> {
    return this.#unprobed.values()
  }

  /** Returns the endpoints that differ from the last call, by id and without a row; undefined for those that are gone. */
  place(added: readonly AddedEndpoint[]): Map<string, CompiledEndpoint | undefined> {
    const { came, gone } = this.#compare(added)
    this.#added = added
    const claims = new Map<string, readonly Placement[]>()
    const claimsOf = (key: string): readonly Placement[] => claims.get(key) ?? this.#claims.get(key) ?? []
    for (const endpoint of gone) {
      const { key } = this.#placements.get(endpoint)!
      this.#placements.delete(endpoint)
      this.#unprobed.delete(endpoint)
      claims.set(
        key,
        claimsOf(key).filter((placement) => placement.added !== endpoint),
      )
    }
    for (const endpoint of came) {
      const placement = placementOf(this.#configuration, endpoint)
      this.#placements.set(endpoint, placement)
      if (placement.isOutside)
        this.#unprobed.set(endpoint, {
          service: endpoint.service,
          message: formatIgnored(placement, placement.problem!),
        })
      claims.set(placement.key, [...claimsOf(placement.key), placement])
    }
    const changes = new Map<string, CompiledEndpoint | undefined>()
    for (const [key, rivals] of claims) {
      const before = chosenOf(this.#claims.get(key) ?? [])
      const chosen = this.#choose(key, rivals)
      if (chosen === before) continue
      if (before !== undefined) changes.set(before.id, undefined)
      if (chosen !== undefined) changes.set(chosen.id, compileAdded(this.#configuration, chosen.added, chosen.id))
    }
    return changes
  }

  #choose(key: string, rivals: readonly Placement[]): Placement | undefined {
    const sorted = rivals.toSorted(bySeniority)
    const chosen = chosenOf(sorted)
    const refused = sorted.flatMap(({ id, added, problem = id === chosen!.id ? '' : `it is ${chosen!.id}` }) =>
      problem === '' ? [] : [formatIgnored({ id, added }, problem)],
    )
    if (sorted.length === 0) this.#claims.delete(key)
    else this.#claims.set(key, sorted)
    if (refused.length === 0) this.#refused.delete(key)
    else this.#refused.set(key, refused)
    return chosen
  }

  /** Endpoints that stay are the same objects, mostly in the same order: those need no look-up. */
  #compare(added: readonly AddedEndpoint[]): Record<'came' | 'gone', Iterable<AddedEndpoint>> {
    const before = this.#added
    const came = new Set<AddedEndpoint>()
    const gone = new Set<AddedEndpoint>()
    let i = 0
    for (const endpoint of added) {
      if (before[i] === endpoint) i++
      else if (!this.#placements.has(endpoint)) came.add(endpoint)
      else if (!gone.delete(endpoint)) {
        while (i < before.length && before[i] !== endpoint) gone.add(before[i++]!)
        i++
      }
    }
    for (const endpoint of before.slice(i)) gone.add(endpoint)
    return { came, gone }
  }
}

interface Placement {
  readonly added: AddedEndpoint
  readonly id: string
  /** The service and the address. */
  readonly key: string
  /** Why it is left out; empty if that is expected, as when the configuration has the same endpoint. */
  readonly problem: string | undefined
  /** Whether the reason is the networks of its team, or the secret of a check. */
  readonly isOutside: boolean
}

function formatIgnored({ id, added }: Pick<Placement, 'id' | 'added'>, problem: string): string {
  return `endpoint ${id} of source ${added.source} ignored: ${problem}`
}

function chosenOf(sorted: readonly Placement[]): Placement | undefined {
  return sorted.find(({ problem }) => problem === undefined)
}

function placementOf(configuration: Configuration, added: AddedEndpoint): Placement {
  const { service, site, address } = added
  const found = findOpenPool(configuration, service, site)
  // Other servers may still have the source, or have it already.
  const isSkipped = isUndeclared(configuration.declaredSources, added) || ('pool' in found && found.isOfTemplate)
  const problem = isSkipped
    ? ''
    : 'problem' in found
      ? found.problem
      : (findOtherTeam(configuration, service, added.team) ?? clashOf(found.service, added))
  const team = teamOfService(configuration, service)
  const outside =
    problem === undefined
      ? team
        ? findOutsideNetworks(team, address)
        : findSecretLeak(configuration, added)
      : undefined
  const names = { id: `${service}/${site}/${address}`, key: `${service}/${address}` }
  return { added, ...names, problem: problem ?? outside, isOutside: outside !== undefined }
}

function clashOf({ pools }: Service, { site, address }: AddedEndpoint): string | undefined {
  const pool = pools.find(({ endpoints }) => endpoints.some(({ label }) => label === address))
  if (pool === undefined) return undefined
  return pool.siteName === site ? '' : `the configuration has it at ${pool.siteName}`
}

function bySeniority({ added: a }: Placement, { added: b }: Placement): number {
  return (a.since ?? 0) - (b.since ?? 0) || (`${a.site}/${a.source}` < `${b.site}/${b.source}` ? -1 : 1)
}

function compileAdded(configuration: Configuration, added: AddedEndpoint, id: string): CompiledEndpoint {
  const { service: name, site: siteName, address, weight = 1, source, standby, ready, isStarting, isNew } = added
  const { joinRules, checks, sites, services } = configuration
  const service = indexServices(services).get(name)!
  const { site } = service.pools.find((pool) => pool.siteName === siteName)!
  const joinRule = joinRules[service.index]!
  const { groups, rule, host: _host, implied: _implied, ...ofService } = joinRule
  const target = readAddress(address)!
  const kind = target.length === 16 ? 'ipv6' : 'ipv4'
  const group = groups[site]
  const endpoint = {
    index: -1,
    id,
    kind,
    target,
    label: address,
    weight,
    source,
    ...(standby && { standby }),
    ...(group === undefined ? {} : { group }),
  } as const
  const probes: ProbeTarget[] = []
  const own = mapLeaves(rule, (leaf) => {
    const named = checks.find((check) => check.name === leaf.check)!
    const check = withLoadField(checkForAddress(configuration, named, address), sites[site]?.capacity)
    const probe = makeSourceTarget(configuration, joinRule, { address, family: kind, check }, added.routedHost)
    probes.push(probe)
    return { ...leaf, target: probe.id }
  })
  return withRule(
    {
      ...ofService,
      endpoint,
      site,
      rule,
      targets: [],
      probes,
      ...(isStarting && { isStarting }),
      ...(isNew && { isNew }),
    },
    ready === false ? markUnready(own, `source ${source} reports it as not ready`) : own,
  )
}
