import { networkInterfaces } from 'node:os'
import { type Address, containsAddress, type Prefix, printPrefix, readPrefix } from '@windrose/ip'
import type { Libc } from '@windrose/system'
import type { ListenAddress } from '../../../threads/thread-data.ts'
import { type Link, listLinks } from './links.ts'
import { type Netlink, withNetlink } from './netlink.ts'
import { type OwnAddress, ownAddresses } from './own-addresses.ts'
import {
  listNeighbours,
  listRoutingPrefixes,
  lookUpRoute,
  type Neighbour,
  type NextHop,
  type RoutingPrefixes,
} from './routes.ts'
import { samplePrefixes } from './sample-prefixes.ts'

/** What the filters must know of the machine's network. */
export interface MachineNetwork {
  readonly links: readonly Link[]
  readonly addresses: readonly OwnAddress[]
  readonly groups: readonly RouteGroup[]
  readonly neighbours: readonly Neighbour[]
}

/** Listen addresses whose answers take the same routes. */
export interface RouteGroup {
  readonly addresses: readonly Address[]
  readonly port: number
  /** The network that they are in; undefined for addresses that stand alone, as those for anycast do. */
  readonly network: Prefix | undefined
  /** The longest match counts. `hops` is as from `lookUpRoute`. */
  readonly routes: readonly { readonly prefix: Prefix; readonly hops: readonly NextHop[] | undefined }[]
}

/** Of the machine, and of all groups together. They are read on the main thread, so a full BGP table is too much. */
export const ROUTES_MAX = 4096
/** Answers by way of further ones are left to the sockets. */
const NEIGHBOURS_MAX = 4096

/** Returns a function that reads the network again, or returns why it cannot. It looks up routes only after a change. */
export function networkReader(libc: Libc, listen: readonly ListenAddress[]): () => MachineNetwork | Error {
  let known: { readonly key: string; readonly groups: readonly RouteGroup[] } | undefined
  const read = (netlink: Netlink): MachineNetwork => {
    const links = listLinks(netlink)
    const machine = Object.values(networkInterfaces()).flatMap((list) => list ?? [])
    const addresses = ownAddresses(listen, machine)
    const prefixes = listRoutingPrefixes(netlink, ROUTES_MAX)
    if (prefixes === undefined) throw new Error(TOO_MANY)
    const key = [prefixes.digest, ...machine.map(({ cidr }) => cidr)].join()
    if (known?.key !== key) known = { key, groups: lookUpGroups(netlink, addresses, prefixes) }
    return { links, addresses, groups: known.groups, neighbours: listNeighbours(netlink, NEIGHBOURS_MAX) }
  }
  return () => {
    try {
      return withNetlink(libc, read)
    } catch (error) {
      return error as Error
    }
  }
}

/** The kernel routes all addresses alike that have the same longest prefix, so one question for each prefix tells everything. */
function lookUpGroups(netlink: Netlink, own: readonly OwnAddress[], prefixes: RoutingPrefixes): RouteGroup[] {
  const all = [...FIXED_PREFIXES, ...prefixes.destinations]
  const [ipv4, ipv6] = [4, 16].map((octets) => samplePrefixes(all.filter(({ address }) => address.length === octets)))
  const groups = groupAddresses(own, prefixes.sources).map((group) => ({
    group,
    sampled: group.addresses[0]!.length === 4 ? ipv4! : ipv6!,
  }))
  if (groups.reduce((sum, { sampled }) => sum + sampled.length, 0) > ROUTES_MAX) throw new Error(TOO_MANY)
  return groups.map(({ group, sampled }) => ({
    ...group,
    routes: sampled.map(({ prefix, sample }) => ({
      prefix,
      hops: lookUpRoute(netlink, group.addresses[0]!, group.port, sample),
    })),
  }))
}

/** `sources` are the prefixes that rules match our address with. */
function groupAddresses(own: readonly OwnAddress[], sources: readonly Prefix[]): Omit<RouteGroup, 'routes'>[] {
  const groups = new Map<string, Pick<RouteGroup, 'port' | 'network'> & { addresses: Address[] }>()
  for (const { address, network: around, ports } of own) {
    const network = around.length < 8 * address.length ? around : undefined
    const matched = sources.filter((source) => containsAddress(source, address)).map(printPrefix)
    for (const port of ports) {
      const key = [address.length, port, network && printPrefix(network), ...matched].join()
      if (!groups.has(key)) groups.set(key, { port, network, addresses: [] })
      groups.get(key)!.addresses.push(address)
    }
  }
  return [...groups.values()]
}

/** All addresses, and those that must not be the sample of a shorter prefix, because the kernel does not route them. */
const FIXED_PREFIXES: readonly Prefix[] = ['0.0.0.0/0', '0.0.0.0/8', '127.0.0.0/8', '::/0', '::/8'].map(
  (text) => readPrefix(text)!.prefix,
)
const TOO_MANY = `the machine has more than ${ROUTES_MAX} routes, counted once for each network in listen; use fewer routes, or listen on fewer addresses`
