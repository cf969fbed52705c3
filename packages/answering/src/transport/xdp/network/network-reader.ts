import { type NetworkInterfaceInfo, networkInterfaces } from 'node:os'
import {
  type Address,
  containsAddress,
  formatPrefix,
  isUnspecifiedAddress,
  type Prefix,
  readAddress,
  readPrefix,
} from '@windrose/ip'
import type { Libc } from '@windrose/system'
import type { ListenAddress } from '../../../threads/thread-data.ts'
import { type Link, listLinks } from './links.ts'
import { type Netlink, RoutingWatch, withNetlink } from './netlink.ts'
import {
  listNeighbours,
  listRoutingPrefixes,
  lookUpRoute,
  type Neighbour,
  type NextHop,
  neighbourKey,
  type RoutingPrefixes,
} from './routes.ts'
import { samplePrefixes } from './sample-prefixes.ts'

/** What the filters must know of the machine's network. */
export interface MachineNetwork {
  readonly links: readonly Link[]
  readonly addresses: readonly OwnAddress[]
  readonly groups: readonly RouteGroup[]
  /**
   * The neighbours that have a MAC address. A router never counts as stale: like the kernel, the filters use it until it fails to confirm
   * its MAC address.
   */
  readonly neighbours: readonly Neighbour[]
  /** The routers that are stale, or have no MAC address. */
  readonly unconfirmedRouters: readonly NextHop[]
}

/** Listen addresses whose answers take the same routes. */
export interface RouteGroup {
  readonly addresses: readonly Address[]
  readonly port: number
  /** The networks that they are in; none for addresses that stand alone, as those for anycast do. */
  readonly networks: readonly Prefix[]
  /** Their routes, of which the longest match counts. `hops` is as from `lookUpRoute`. */
  readonly routes: readonly { readonly prefix: Prefix; readonly hops: readonly NextHop[] | undefined }[]
}

/** The most routes of the machine, and of all groups together. They are read on the main thread, so a full BGP table is too much. */
export const ROUTES_MAX = 4096
/** The most neighbours that are read. Further ones count as unknown. */
const NEIGHBOURS_MAX = 4096

/** Reads the network again and again. It lists and looks up routes only after a change. */
export class NetworkReader {
  readonly #libc: Libc
  readonly #listen: readonly ListenAddress[]
  readonly #watch: RoutingWatch
  #routing: Routing | undefined
  #readsDue = 0

  constructor(libc: Libc, listen: readonly ListenAddress[]) {
    this.#libc = libc
    this.#listen = listen
    this.#watch = new RoutingWatch(libc)
  }

  /** Returns the network, or why it cannot be read. */
  read(): MachineNetwork | Error {
    try {
      // Twice, because the kernel announces some changes before it has finished them.
      if (this.#watch.hasChanged()) this.#readsDue = 2
      return withNetlink(this.#libc, (netlink) => this.#read(netlink))
    } catch (error) {
      // It may be the watch that has failed.
      this.#watch.close()
      return error as Error
    }
  }

  close(): void {
    this.#watch.close()
  }

  #read(netlink: Netlink): MachineNetwork {
    const links = listLinks(netlink)
    if (this.#readsDue > 0) {
      this.#routing = readRouting(netlink, this.#listen, this.#routing)
      this.#readsDue--
    }
    const { addresses, groups, routers } = this.#routing!
    const unconfirmed = new Map(routers)
    const neighbours = listNeighbours(netlink, NEIGHBOURS_MAX).map((neighbour) => {
      const key = neighbourKey(neighbour.link, neighbour.address)
      if (!neighbour.isStale) unconfirmed.delete(key)
      return routers.has(key) ? { ...neighbour, isStale: false } : neighbour
    })
    return { links, addresses, groups, neighbours, unconfirmedRouters: [...unconfirmed.values()] }
  }
}

interface Routing extends Pick<MachineNetwork, 'addresses' | 'groups'> {
  readonly digest: string
  /** By `neighbourKey`. */
  readonly routers: ReadonlyMap<string, NextHop>
}

/** Reads the routes. Returns `known` if it is still true. */
function readRouting(netlink: Netlink, listen: readonly ListenAddress[], known: Routing | undefined): Routing {
  const machine = Object.values(networkInterfaces()).flatMap((list) => list ?? [])
  const prefixes = listRoutingPrefixes(netlink, ROUTES_MAX)
  if (prefixes === undefined) throw new Error(`the machine has more than ${ROUTES_MAX} routes or rules; use fewer`)
  const digest = [prefixes.digest, ...machine.map(({ cidr }) => cidr)].join()
  if (known?.digest === digest) return known
  const addresses = ownAddresses(listen, machine)
  const groups = lookUpGroups(netlink, addresses, prefixes)
  const hops = groups.flatMap(({ routes }) => routes.flatMap((route) => route.hops ?? []))
  const routers = new Map(hops.flatMap((hop) => (hop.gateway ? [[neighbourKey(hop.link, hop.gateway), hop]] : [])))
  return { digest, addresses, groups, routers }
}

/**
 * Asks the kernel for the routes of each group. The kernel routes all addresses alike that have the same longest prefix, so one question
 * for each prefix covers everything.
 */
function lookUpGroups(netlink: Netlink, own: readonly OwnAddress[], prefixes: RoutingPrefixes): RouteGroup[] {
  const all = [...FIXED_PREFIXES, ...prefixes.destinations]
  const [ipv4, ipv6] = [4, 16].map((octets) => samplePrefixes(all.filter(({ address }) => address.length === octets)))
  const groups = groupAddresses(own, prefixes.sources).map((group) => ({
    group,
    sampled: group.addresses[0]!.length === 4 ? ipv4! : ipv6!,
  }))
  if (groups.reduce((sum, { sampled }) => sum + sampled.length, 0) > ROUTES_MAX) {
    const factors = Object.entries({ IPv4: ipv4!, IPv6: ipv6! }).map(
      ([family, list]) => `${family}: ${list.length} x ${groups.filter(({ sampled }) => sampled === list).length}`,
    )
    throw new Error(
      `it would need more than ${ROUTES_MAX} routes, one for each prefix and group of listen addresses (${factors.join(', ')}); use fewer routes, ports, or rules for source addresses`,
    )
  }
  return groups.map(({ group, sampled }) => ({
    ...group,
    routes: sampled.map(({ prefix, sample }) => ({
      prefix,
      hops: lookUpRoute(netlink, group.addresses[0]!, group.port, sample),
    })),
  }))
}

/** Groups our addresses by the rules that apply to them. `sources` are the prefixes that rules match our address with. */
function groupAddresses(own: readonly OwnAddress[], sources: readonly Prefix[]): Omit<RouteGroup, 'routes'>[] {
  const groups = new Map<string, { port: number; networks: Prefix[]; addresses: Address[] }>()
  for (const { address, network, ports } of own) {
    const isAlone = network.length === 8 * address.length
    const matched = sources.filter((source) => containsAddress(source, address)).map(formatPrefix)
    for (const port of ports) {
      const key = [address.length, port, isAlone, ...matched].join()
      groups.getOrInsert(key, { port, networks: [], addresses: [] }).addresses.push(address)
      if (!isAlone) groups.get(key)!.networks.push(network)
    }
  }
  return [...groups.values()]
}

/** All addresses, and those that must not be the sample of a shorter prefix, because the kernel does not route them. */
const FIXED_PREFIXES: readonly Prefix[] = ['0.0.0.0/0', '0.0.0.0/8', '127.0.0.0/8', '::/0', '::/8'].map(
  (text) => readPrefix(text)!.prefix,
)

/** An address of the machine that other machines can reach. */
interface OwnAddress {
  readonly address: Address
  readonly network: Prefix
  /** The ports in `listen` for it. */
  readonly ports: readonly number[]
}

/** The addresses of the machine that others can reach. `machine` is what `os.networkInterfaces` lists. */
export function ownAddresses(
  listen: readonly ListenAddress[],
  machine: readonly Pick<NetworkInterfaceInfo, 'address' | 'cidr'>[],
): OwnAddress[] {
  return machine.flatMap(({ address: text, cidr }) => {
    const address = readAddress(text)
    if (address === undefined || isLocalOnly(address)) return []
    const ports = listen.filter((place) => covers(place, address)).map(({ port }) => port)
    return { address, network: readPrefix(cidr ?? text)!.prefix, ports }
  })
}

function covers({ address, family }: ListenAddress, own: Address): boolean {
  return isUnspecifiedAddress(address)
    ? own.length === (family === 4 ? 4 : 16)
    : Buffer.from(own).equals(readAddress(address)!)
}

/**
 * Whether other machines cannot reach an address. Loopback addresses are not for other machines, and a link-local one counts only on its
 * own link.
 */
function isLocalOnly(address: Address): boolean {
  return address.length === 4 ? address[0] === 127 : address[0] === 0 || address[0] === 0xfe
}
