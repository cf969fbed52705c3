import { formatName, type Name, Rcode, type Rr, Rtype, TTL_MAX } from '@windrose/dns'
import { containsAddress, formatAddress } from '@windrose/ip'
import { grantedHost, hostNameOf, templateOf } from '@windrose/nameserver'
import { findOpenPool, indexServices } from '@windrose/snapshot'
import { parseServiceReference } from '@windrose/text'
import { lookupName } from '@windrose/zone'
import type { ListEdit } from '../endpoints/lists/edits.ts'
import { type ListedEndpoint, listKey, SOURCE_LIMITS } from '../endpoints/lists/source-list.ts'
import type { GivenEndpoint } from '../endpoints/read-endpoints.ts'
import type { WithSources } from '../endpoints/source-writer.ts'
import { serviceOfHost } from '../endpoints/template-hosts.ts'
import type { KeyRecords, RecordList } from './apply-update.ts'
import type { DnsUpdate } from './read-update.ts'
import type { ListVersion, ReplayGuard } from './replay-guard.ts'
import { checkOwner, type SignedUpdate } from './signed-update.ts'
import { OUTDATED, prohibited, type UpdateOutcome, type UpdateRefusal, updateRefusal } from './update-outcome.ts'

/** The A and AAAA records of a site's key: its list of endpoints in the pool of each steered name or host, by service. */
export class EndpointRecords implements KeyRecords {
  readonly types: readonly number[] = [Rtype.A, Rtype.AAAA]
  readonly #server: WithSources
  readonly #update: SignedUpdate
  readonly #site: string
  readonly #replays: ReplayGuard

  constructor(server: WithSources, update: SignedUpdate, site: string, replays: ReplayGuard) {
    this.#server = server
    this.#update = update
    this.#site = site
    this.#replays = replays
  }

  listOf(owner: Name): string | UpdateRefusal {
    const steered = this.#steeredService(owner)
    const host = grantedHost(this.#update.rule, owner)
    if (typeof steered === 'string' || host === undefined) return steered
    const { configuration } = this.#server.served.current.compiled
    const service = indexServices(configuration.services).get(host)
    if (service !== undefined && configuration.joinRules[service.index]!.host === undefined)
      return prohibited(`${host} is the name of a service in the configuration, and not a host of a template`)
    // The zone may have taken the name since. The key can then still empty its list, and the writer refuses anything else.
    if (this.#listed(host).length > 0) return host
    const found = serviceOfHost(this.#server, host)
    if ('problem' in found) return prohibited(found.problem)
    return found.service === host
      ? host
      : prohibited(`${host} is steered to ${found.service}: add it to the "names" of the key`)
  }

  #steeredService(owner: Name): string | UpdateRefusal {
    const { served } = this.#server
    const refused = checkOwner(this.#update, owner)
    if (refused !== undefined) return refused
    const { snapshot, compiled } = served.current
    const found = lookupName(snapshot.zones, owner, Rtype.A)
    const reference = snapshot.services[found.service]?.name
    if (reference === undefined) {
      const isHost = templateOf(compiled.configuration.templates, hostNameOf(owner)) !== undefined
      const hint = isHost ? ': to create it, the key needs its pattern under "templates"' : ''
      return prohibited(`${formatName(owner)} is not steered to a service${hint}`)
    }
    // The addresses would be those of all names below the wildcard.
    if (found.wildcard)
      return prohibited(`${formatName(owner)} is steered only by a wildcard: update the wildcard itself`)
    const { service, site = this.#site } = parseServiceReference(reference)
    if (site !== this.#site)
      return prohibited(`${formatName(owner)} is steered to ${reference}, and the key is for ${this.#site}`)
    const pool = findOpenPool(compiled.configuration, service, site)
    return 'problem' in pool ? prohibited(pool.problem) : service
  }

  read(service: string): RecordList {
    return new Map(this.#listed(service).map(({ address }) => [address, address.includes(':') ? Rtype.AAAA : Rtype.A]))
  }

  textOf({ rdata }: Rr): string {
    return rdata.length === 4 || rdata.length === 16 ? formatAddress(rdata) : ''
  }

  checkNew({ rdata }: Rr): UpdateOutcome {
    const { networks } = this.#update.rule
    if (networks.length === 0 || networks.some((network) => containsAddress(network, rdata))) return undefined
    return prohibited(`${formatAddress(rdata)} is outside the "networks" of the key`)
  }

  async replace(records: ReadonlyMap<string, RecordList>, changes: DnsUpdate['changes']): Promise<UpdateOutcome> {
    const { rule, signedBy } = this.#update
    const lists = this.#endpointsOf(records, changes)
    const services = [...lists.keys()]
    if (services.some((service) => this.#replays.changedElsewhereAt(this.#version(service)) > signedBy)) {
      // A client that got no response may have tried the next server.
      return services.every((service) => isSame(this.#listed(service), lists.get(service)!)) ? undefined : OUTDATED
    }
    const edits = this.#edits(changes)
    const effect = this.#server.sources.replace({
      source: rule.source,
      site: this.#site,
      lists,
      edits,
      bridged: new Set(
        changes.flatMap(({ kind, owner }) => (kind === 'delete_rrset' && grantedHost(rule, owner)) || []),
      ),
      // Terraform gives up after 2 s, and a host may have to wait for a compilation anyway.
      isHurried: changes.every(({ owner }) => grantedHost(rule, owner) === this.listOf(owner)),
      author: rule.source,
      // The writer finds the networks of the key in the configuration.
      isUnapproved: true,
      forced: this.#findForced(changes, edits),
    })
    for (const service of services) this.#replays.noteOwn(this.#version(service))
    const result = await effect
    return 'problem' in result ? updateRefusal(Rcode.REFUSED, result.problem) : undefined
  }

  /** Without the endpoints that stay only for a grace period: the key has deleted those. */
  #listed(service: string): readonly ListedEndpoint[] {
    return this.#server.sources.registry.stateOf(this.#serviceKey(service))?.listed ?? []
  }

  /**
   * Gives the addresses their TTLs and names. As in BIND, the last added record gives its TTL to the whole RRset. One with the
   * highest bit set means 0 (RFC 2181 8).
   */
  #endpointsOf(
    lists: ReadonlyMap<string, RecordList>,
    changes: DnsUpdate['changes'],
  ): ReadonlyMap<string, readonly GivenEndpoint[]> {
    const ttls = new Map<string, number>()
    const names = new Map<string, readonly string[]>()
    /** The names whose RRset or record the message deletes, as `NAME TYPE` or `NAME ADDRESS`. */
    const deleted = new Set<string>()
    for (const change of changes) {
      const { kind, owner, rtype, ttl } = change
      if (kind !== 'add') {
        deleted.add(`${hostNameOf(owner)} ${kind === 'delete' ? this.textOf(change) : rtype}`)
        continue
      }
      const service = this.listOf(owner)
      ttls.set(`${service} ${rtype}`, ttl > TTL_MAX ? 0 : ttl)
      const key = `${service} ${this.textOf(change)}`
      names.set(key, withNames(names.get(key) ?? [], [hostNameOf(owner)]))
    }
    return new Map(
      lists.entries().map(([service, list]) => {
        const known = new Map(this.#listed(service).map((endpoint) => [endpoint.address, endpoint]))
        const endpoints = [...list].map(([address, rtype]): GivenEndpoint => {
          const before = known.get(address)
          // A tool that renames a record deletes it and adds it in one message.
          const kept = (before?.names ?? []).filter(
            (name) => ![address, rtype, Rtype.ANY].some((what) => deleted.has(`${name} ${what}`)),
          )
          const all = withNames(kept, names.get(`${service} ${address}`) ?? [])
          const ttl = ttls.get(`${service} ${rtype}`) ?? before?.ttl
          return { address, ttl, names: all.every((name) => name === service) ? undefined : all }
        })
        return [service, endpoints]
      }),
    )
  }

  /** What the message says of each list, so that servers which know other addresses keep those. */
  #edits(changes: DnsUpdate['changes']): ReadonlyMap<string, ListEdit> {
    const edits = new Map<string, { named: string[]; replaced: string[]; cleared: (0 | 1)[] }>()
    const gaining = new Set(changes.flatMap(({ kind, owner }) => (kind === 'add' ? hostNameOf(owner) : [])))
    for (const change of changes) {
      const service = this.listOf(change.owner) as string
      const edit = edits.getOrInsert(service, { named: [], replaced: [], cleared: [] })
      if (change.kind === 'delete' && gaining.has(hostNameOf(change.owner))) edit.replaced.push(this.textOf(change))
      if (change.kind !== 'delete_rrset') edit.named.push(this.textOf(change))
      else
        for (const family of [0, 1] as const)
          if (change.rtype === Rtype.ANY || change.rtype === this.types[family]) edit.cleared.push(family)
    }
    return edits
  }

  /**
   * The services whose lists get no grace period. A client that only deletes an address means it. One that replaces it cannot know
   * whether the new one works (C10), and one that deletes an RRset may have lost its own list.
   */
  #findForced(changes: DnsUpdate['changes'], edits: ReadonlyMap<string, ListEdit>): ReadonlySet<string> {
    if (changes.some(({ kind }) => kind === 'delete_rrset')) return new Set()
    const losing = changes.flatMap(({ kind, owner }) => (kind === 'delete' ? (this.listOf(owner) as string) : []))
    return new Set(losing.filter((service) => !edits.get(service)!.replaced?.length))
  }

  #serviceKey(service: string): string {
    return listKey({ service, site: this.#site, source: this.#update.rule.source })
  }

  /** A server whose clock is ahead must not make later messages look like replays. */
  #version(service: string): ListVersion | undefined {
    const { registry } = this.#server.sources
    const key = this.#serviceKey(service)
    const standing = registry.stateOf(key)
    return (
      standing && {
        key,
        at: standing.list.at,
        madeBy: Math.min(standing.list.at, standing.seenAt + registry.clock.offsetMs),
      }
    )
  }
}

/** The names of an address after a message has added it under these. The earliest go if there are too many. */
function withNames(known: readonly string[], added: readonly string[]): readonly string[] {
  return [...known.filter((name) => !added.includes(name)), ...added].slice(-SOURCE_LIMITS.addressNames)
}

function ttlsOf(endpoints: readonly ListedEndpoint[]): ReadonlyMap<string, number | undefined> {
  return new Map(endpoints.map(({ address, ttl }) => [address, ttl]))
}

function isSame(listed: readonly ListedEndpoint[], wanted: readonly GivenEndpoint[]): boolean {
  const known = ttlsOf(listed)
  return (
    known.size === wanted.length && wanted.every(({ address, ttl }) => known.has(address) && known.get(address) === ttl)
  )
}
