import { openSavedValue, type SavedValue, type Server } from '@windrose/core'
import { goodFields, type Peer } from '@windrose/fleet'
import * as z from 'zod'
import { type Dashboards, dnsAddresses } from '../status/dashboard-url.ts'
import type { NameServerSet } from './follow-name-servers.ts'
import type { AddressResults } from './reachability.ts'

type Host = NameServerSet['hosts'][number]

/** The name servers of the zones, and the latest results of the queries to them. */
interface Evidence {
  readonly hosts: readonly Host[]
  readonly results: readonly AddressResults[]
}

const REACHED_BY = goodFields(z.array(z.string()))
const ABSENT_MAX = 100

/**
 * Tells which servers of the fleet are known to answer no queries (T7). Such a server is not heard, no vantage gets an answer from it, and
 * most vantages that once got one report that. The two sides of a partition cannot both have that majority.
 */
export class LostServers {
  readonly #server: Server
  readonly #dashboards: Dashboards
  readonly #read: () => Evidence
  readonly #file: SavedValue
  /** By address. It is saved, because a restart during a fire must not stop the deploys. */
  #reachedBy: Readonly<Record<string, readonly string[]>>

  constructor(server: Server, dashboards: Dashboards, read: () => Evidence) {
    this.#server = server
    this.#dashboards = dashboards
    this.#read = read
    this.#file = openSavedValue(server, 'name-servers.json', 'reachedBy')
    this.#reachedBy = REACHED_BY.parse(this.#file.loaded)
  }

  /** Remembers which vantages get answers. */
  update(all: readonly AddressResults[]): void {
    const present = all.map(({ address, results }) => {
      const passing = results
        .keys()
        .filter((vantage) => results.get(vantage))
        .toArray()
      return [address, [...new Set([...(this.#reachedBy[address] ?? []), ...passing])]] as const
    })
    // After a restart, the address of a host outside the zones is missing until a resolver answers.
    const absent = Object.entries(this.#reachedBy).filter(([known]) => !all.some(({ address }) => address === known))
    this.#reachedBy = Object.fromEntries([...present, ...absent.slice(0, ABSENT_MAX)])
    this.#file.save(this.#reachedBy)
  }

  /** Whether a vantage has ever had an answer from an address. */
  wasReached(address: string, vantage: string): boolean {
    return this.#reachedBy[address]?.includes(vantage) === true
  }

  /** Whether a server is known to answer no queries. `id` is `vantage/name`. */
  has(id: string): boolean {
    const { fleet, self } = this.#server
    const { members } = fleet.roster
    const member = this.#findMember(id)
    if (member === undefined || member.isAlive) return false
    const { hosts, results: all } = this.#read()
    const addresses = this.#suspectedHosts(member, hosts).flatMap((host) => host.addresses)
    const own = all.filter(({ address }) => addresses.includes(address))
    if (own.some(({ results }) => [...results.values()].includes(true))) return false
    const vantages = new Set([self, ...members].map(({ vantage }) => vantage))
    const once = own.flatMap(({ address }) => this.#reachedBy[address] ?? []).filter((vantage) => vantages.has(vantage))
    const witnesses = new Set(once.filter((vantage) => own.some(({ results }) => results.has(vantage))))
    // Behind NAT a server cannot query itself, but its vantage would be the other side of a partition.
    return 2 * witnesses.size > new Set([...once, member.vantage]).size
  }

  /** Whether a server is known to run: it is heard, or a vantage gets answers from a host that no server that is heard has too. */
  isRunning(id: string): boolean {
    const member = this.#findMember(id)
    if (member === undefined || member.isAlive) return member !== undefined
    const { hosts, results: all } = this.#read()
    const taken = this.#listHeardHosts(hosts)
    const own = this.#listHosts(member, hosts).filter((host) => !taken.includes(host))
    return all.some(
      ({ address, results }) =>
        own.some(({ addresses }) => addresses.includes(address)) && results.values().some(Boolean),
    )
  }

  #findMember(id: string): Peer | undefined {
    return this.#server.fleet.roster.members.find(
      ({ kind, vantage, name }) => kind === 'server' && `${vantage}/${name}` === id,
    )
  }

  /** If a server's hosts are not known, it may be any host that does not belong to a server that is heard. */
  #suspectedHosts(member: Peer, hosts: readonly Host[]): readonly Host[] {
    const own = this.#listHosts(member, hosts)
    if (own.length > 0) return own
    const taken = this.#listHeardHosts(hosts)
    return hosts.filter((host) => !taken.includes(host))
  }

  #listHosts({ key, name }: Peer, hosts: readonly Host[]): readonly Host[] {
    return hostsOfServer(name, this.#dashboards.of(key)?.addresses, hosts)
  }

  #listHeardHosts(hosts: readonly Host[]): readonly Host[] {
    const { fleet, self } = this.#server
    const heard = fleet.peers.filter(({ kind, isAlive }) => kind === 'server' && isAlive)
    return [
      ...heard.flatMap((peer) => this.#listHosts(peer, hosts)),
      ...hostsOfServer(self.name, dnsAddresses(this.#server).addresses, hosts),
    ]
  }
}

/**
 * The name servers of the NS records that are a server of the fleet. Its addresses do not help behind NAT, and the stores forget them after
 * a day. Then its name does.
 */
export function hostsOfServer(
  name: string,
  listening: readonly string[] | undefined,
  hosts: readonly Host[],
): readonly Host[] {
  const isNamed = (host: Host): boolean => host.name.startsWith(`${name.toLowerCase()}.`)
  const byAddress = hosts.filter(({ addresses }) => addresses.some((address) => listening?.includes(address)))
  return byAddress.length > 0 ? byAddress : hosts.filter(isNamed)
}
