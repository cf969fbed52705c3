import { type Name, printName, Rcode, type Rr, Rtype } from '@windrose/dns'
import { containsAddress, printAddress } from '@windrose/ip'
import { findOpenPool } from '@windrose/snapshot'
import { lookupName } from '@windrose/zone'
import { presentEndpoints } from '../sources/lists/leases.ts'
import { listKey, type SourceList } from '../sources/lists/source-list.ts'
import type { WithSources } from '../sources/source-writer.ts'
import type { KeyRecords, RecordList } from './apply-update.ts'
import type { ReplayGuard } from './replay-guard.ts'
import { checkOwner, type SignedUpdate } from './signed-update.ts'
import { OUTDATED, prohibited, refusal, type UpdateOutcome, type UpdateRefusal } from './update-outcome.ts'

/** The A and AAAA records of a site's key: its list of endpoints in the pool of each steered name, by service. */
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
    const { served } = this.#server
    const refused = checkOwner(served, this.#update, owner)
    if (refused !== undefined) return refused
    const { snapshot, compiled } = served.current
    const found = lookupName(snapshot.zones, owner, Rtype.A)
    const reference = snapshot.services[found.service]?.name
    if (reference === undefined) return prohibited(`${printName(owner)} is not steered to a service`)
    // The addresses would be those of all names below the wildcard.
    if (found.wildcard)
      return prohibited(`${printName(owner)} is steered only by a wildcard: update the wildcard itself`)
    const [service = '', site = this.#site] = reference.split('/')
    if (site !== this.#site)
      return prohibited(`${printName(owner)} is steered to ${reference}, and the key is for ${this.#site}`)
    const pool = findOpenPool(compiled.configuration, service, site)
    return 'problem' in pool ? prohibited(pool.problem) : service
  }

  /** Without the endpoints that stay only for a grace period: the key has deleted those. */
  read(service: string): RecordList {
    const listed = presentEndpoints(this.#list(service), this.#server.host.clock.wallMs()).filter(
      ({ heldUntil }) => heldUntil === undefined,
    )
    return new Map(listed.map(({ address }) => [address, address.includes(':') ? Rtype.AAAA : Rtype.A]))
  }

  textOf({ rdata }: Rr): string {
    return rdata.length === 4 || rdata.length === 16 ? printAddress(rdata) : ''
  }

  checkNew({ rdata }: Rr): UpdateOutcome {
    const { networks } = this.#update.rule
    if (networks.length === 0 || networks.some((network) => containsAddress(network, rdata))) return undefined
    return prohibited(`${printAddress(rdata)} is outside the "networks" of the key`)
  }

  async replace(lists: ReadonlyMap<string, RecordList>): Promise<UpdateOutcome> {
    const { rule, changes, signedBy } = this.#update
    const services = [...lists.keys()]
    if (services.some((service) => this.#replays.changedElsewhereAt(this.#list(service)) > signedBy)) {
      // A client that got no response may have tried the next server.
      return services.every((service) => isSame(this.read(service), lists.get(service)!)) ? undefined : OUTDATED
    }
    const kinds = new Set(changes.map(({ kind }) => kind))
    const effect = this.#server.sources.replace({
      source: rule.source,
      site: this.#site,
      lists: new Map([...lists].map(([service, list]) => [service, [...list.keys()].map((address) => ({ address }))])),
      author: rule.source,
      // A client that names an address means it. One that deletes the RRset and adds nothing may have lost its own list.
      isForced: kinds.has('delete') && !kinds.has('delete_rrset'),
    })
    for (const service of services) this.#replays.noteOwn(this.#list(service))
    const result = await effect
    return 'problem' in result ? refusal(Rcode.REFUSED, result.problem) : undefined
  }

  #list(service: string): SourceList | undefined {
    return this.#server.sources.registry.get(listKey({ service, site: this.#site, source: this.#update.rule.source }))
  }
}

function isSame(one: RecordList, other: RecordList): boolean {
  return one.size === other.size && [...one.keys()].every((address) => other.has(address))
}
