import { HEADER_OCTETS } from '@windrose/dns'
import {
  assemble,
  type BpfCode,
  type BpfRegister,
  call,
  compute,
  EXIT,
  fromNetworkOrder,
  jump,
  jumpIf,
  load,
  loadMap,
  store,
} from './bpf-assembler.ts'
import { Detour, DetourReason } from './detours.ts'
import { AddressKey } from './filter-keys.ts'
import { HOPS_MAX, Hop, Otherwise, RouteKey, RouteValue } from './filter-routes.ts'
import {
  Ethernet,
  EtherType,
  FRAGMENT_BITS,
  Ipv4,
  Ipv6,
  PLAIN_IPV4,
  PROTOCOL_UDP,
  QUERY_MAX,
  TAG_OCTETS,
  TAGS_MAX,
  Udp,
} from './frame.ts'
import { VLAN_ID_BITS } from './network/links.ts'

/** Descriptors of the maps: see `filterKeys`, `filterRoutes` and `Detour`. `sockets` has an AF_XDP socket for each queue. */
type Maps = Readonly<Record<'addresses' | 'routes' | 'detours' | 'sockets', number>>

/**
 * The XDP program, which sees every frame of the interface before the kernel does. It takes a frame only if it is a flawless,
 * ordinary query, and never drops one. Whatever is unusual goes on to the kernel, which answers, counts or drops it as it always
 * does. So there is no second IP stack here that could differ from the first.
 */
export function composeFilter(interfaceIndex: number, { addresses, routes, detours, sockets }: Maps): Uint8Array {
  return assemble([
    [compute(CONTEXT, '=', 'r1'), load(4, AT, CONTEXT, Context.data), load(4, END, CONTEXT, Context.dataEnd)],
    // An interface may pass its program on to a card that joins it later. Our sockets would drop the frames of that card.
    [load(4, 'r1', CONTEXT, Context.interface), passIf('r1', '!=', interfaceIndex)],
    steps(NEIGHBOUR, 0, 8).map((at) => store(8, STACK, at, 0)),
    ethernet(),
    [jumpIf('r1', '==', asLoaded(EtherType.ipv6), 'ipv6'), passIf('r1', '!=', asLoaded(EtherType.ipv4))],
    [ipv4(), jump('udp')],
    ['ipv6', ipv6()],
    ['udp', udp()],
    [lookUp(addresses, DESTINATION), passIf('r0', '==', 0)],
    [load(4, 'r1', 'r0', 0), store(4, STACK, ROUTE + RouteKey.group, 'r1')],
    [lookUp(addresses, SOURCE), passIf('r0', '!=', 0)],
    udpChecksum(),
    ['route', route(routes, detours)],
    ['take', take(sockets)],
    ['other route', store(4, STACK, REASON, DetourReason.route), jump('detour')],
    ['wrong sum', store(4, STACK, REASON, DetourReason.checksum)],
    ['detour', countDetour(detours)],
    ['pass', compute('r0', '=', XDP_PASS), EXIT],
  ])
}

const CONTEXT = 'r6'
/** The header that is being read, and the end of the frame. */
const AT = 'r7'
const END = 'r8'
/** The sum for the UDP checksum. */
const SUM = 'r9'
/** After the checksum: the MAC address that the response goes to. */
const NEXT_HOP = 'r9'
const STACK = 'r10'
/** Where the two keys are on the stack. */
const DESTINATION = -32
const SOURCE = -64
/** The key of the route ends with the address in SOURCE. */
const ROUTE = SOURCE + AddressKey.address - RouteKey.address
/** The DetourReason, and the VLAN IDs and source MAC address of the frame, as a Hop has them. */
const REASON = ROUTE - 4
const TAGS = ROUTE - 8
const NEIGHBOUR = ROUTE - 16

/** struct xdp_md. */
const Context = { data: 0, dataEnd: 4, interface: 12, queue: 16 } as const
const Helper = { mapLookup: 1, redirectMap: 51 } as const
const XDP_PASS = 2
const XDP_REDIRECT = 4
const OPCODE_BITS = 0x78

/** Reads the Ethernet header. Leaves the type in r1. */
function ethernet(): BpfCode {
  const skipTag = (tag: number): BpfCode => [
    load(2, 'r1', AT, Ethernet.type),
    jumpIf('r1', '==', asLoaded(EtherType.vlan), `tag ${tag}`),
    jumpIf('r1', '!=', asLoaded(EtherType.outerVlan), 'type'),
    [`tag ${tag}`, load(2, 'r1', AT, Ethernet.type + 2), fromNetworkOrder('r1')],
    [compute('r1', '&=', 2 ** VLAN_ID_BITS - 1), compute('r2', '<<=', VLAN_ID_BITS), compute('r2', '+=', 'r1')],
    compute(AT, '+=', TAG_OCTETS),
  ]
  return [
    need(Ethernet.octets + TAGS_MAX * TAG_OCTETS),
    // The response would go to a whole group.
    [load(1, 'r1', AT, Ethernet.source), passIf('r1', '&', 1)],
    [copyMac(Ethernet.destination, DESTINATION + AddressKey.mac), copyMac(Ethernet.source, NEIGHBOUR)],
    [compute('r2', '=', 0), steps(0, TAGS_MAX, 1).map(skipTag)],
    ['type', store(4, STACK, TAGS, 'r2'), load(2, 'r1', AT, Ethernet.type), compute(AT, '+=', Ethernet.octets)],
  ]
}

function ipv4(): BpfCode {
  return [
    need(Ipv4.octets + Udp.octets + HEADER_OCTETS),
    [load(1, 'r1', AT, 0), passIf('r1', '!=', PLAIN_IPV4)],
    [load(1, 'r1', AT, Ipv4.protocol), passIf('r1', '!=', PROTOCOL_UDP)],
    [load(2, 'r1', AT, Ipv4.fragment), passIf('r1', '&', asLoaded(FRAGMENT_BITS))],
    reachesEnd(Ipv4.length, 0),
    // No client has an address of "this network", loopback, multicast or broadcast.
    [load(1, 'r1', AT, Ipv4.source), passIf('r1', '==', 0), passIf('r1', '==', 127), passIf('r1', '>=', 224)],
    [compute(SUM, '=', 0), steps(0, Ipv4.octets, 4).map((at) => addToSum(4, at)), needRightSum('pass')],
    noteAddresses(4, Ipv4.source, 4),
    compute(AT, '+=', Ipv4.octets),
  ]
}

function ipv6(): BpfCode {
  return [
    need(Ipv6.octets + Udp.octets + HEADER_OCTETS),
    [load(1, 'r1', AT, 0), compute('r1', '>>=', 4), passIf('r1', '!=', 6)],
    [load(1, 'r1', AT, Ipv6.protocol), passIf('r1', '!=', PROTOCOL_UDP)],
    reachesEnd(Ipv6.length, Ipv6.octets),
    // Unspecified, loopback and mapped addresses begin with 0, link-local ones with fe, and multicast with ff.
    [load(1, 'r1', AT, Ipv6.source), passIf('r1', '==', 0), passIf('r1', '>=', 0xfe)],
    noteAddresses(6, Ipv6.source, 16),
    compute(AT, '+=', Ipv6.octets),
  ]
}

function udp(): BpfCode {
  return [
    [reachesEnd(Udp.length, 0), passIf('r1', '>', Udp.octets + QUERY_MAX)],
    [load(2, 'r1', AT, Udp.source), passIf('r1', '==', 0)],
    // NOTIFY and UPDATE change things, so the firewall shall see them.
    [load(1, 'r1', AT, Udp.octets + 2), passIf('r1', '&', OPCODE_BITS)],
    copy(2, Udp.destination, DESTINATION + AddressKey.port),
  ]
}

/**
 * Verifies the UDP checksum. A checksum that looks wrong may be one that a virtual interface has left unfinished. Only the kernel knows.
 */
function udpChecksum(): BpfCode {
  const addIfLeft = (size: 1 | 2 | 4, otherwise: string): BpfCode => [
    [compute('r2', '=', AT), compute('r2', '+=', size), jumpIf('r2', '>', END, otherwise)],
    [addToSum(size, 0), compute(AT, '=', 'r2')],
  ]
  return [
    // Only IPv4 may go without.
    [load(2, 'r1', AT, Udp.checksum), jumpIf('r1', '!=', 0, 'sum')],
    [load(4, 'r1', STACK, DESTINATION + AddressKey.family), jumpIf('r1', '==', 4, 'route'), jump('pass')],
    ['sum', addToSum(2, Udp.length), compute(SUM, '+=', asLoaded(PROTOCOL_UDP))],
    // The kernel accepts only loops that visibly end.
    compute('r3', '=', (Udp.octets + QUERY_MAX) / 4),
    ['word', addIfLeft(4, 'half'), compute('r3', '-=', 1), jumpIf('r3', '>', 0, 'word')],
    ['half', addIfLeft(2, 'octet')],
    ['octet', addIfLeft(1, 'summed')],
    ['summed', needRightSum('wrong sum')],
  ]
}

/** Goes on only if the response can leave by this card, with the tags of the query. Sets NEXT_HOP. */
function route(routes: number, detours: number): BpfCode {
  const needTags = (hop: number, otherwise: string): BpfCode => [
    [load(4, 'r1', STACK, TAGS), load(4, 'r2', 'r0', hop + Hop.tagBits), compute('r1', '&=', 'r2')],
    [load(4, 'r2', 'r0', hop + Hop.tags), jumpIf('r1', '!=', 'r2', otherwise)],
  ]
  const takeIfFrom = (hop: number): BpfCode => [
    [load(8, 'r1', 'r0', hop + Hop.mac), jumpIf('r1', '!=', NEXT_HOP, `not ${hop}`)],
    [needTags(hop, `not ${hop}`), jump('take'), `not ${hop}`],
  ]
  return [
    store(4, STACK, ROUTE + RouteKey.bits, 8 * (RouteKey.octets - RouteKey.group)),
    [lookUp(routes, ROUTE), passIf('r0', '==', 0), load(8, NEXT_HOP, STACK, NEIGHBOUR)],
    steps(RouteValue.hops, RouteValue.hops + HOPS_MAX * Hop.octets, Hop.octets).map(takeIfFrom),
    [load(4, 'r3', 'r0', RouteValue.otherwise), jumpIf('r3', '==', Otherwise.detour, 'other route')],
    [needTags(RouteValue.hops, 'other route'), jumpIf('r3', '==', Otherwise.sendBack, 'take')],
    [jumpIf('r3', '==', Otherwise.guess, 'guess'), load(8, NEXT_HOP, 'r0', RouteValue.hops + Hop.mac), jump('take')],
    ['guess', store(4, STACK, REASON, DetourReason.router), countDetour(detours)],
  ]
}

/** Ends the program. The thread sends the response to the frame's source, so that becomes NEXT_HOP, unless the kernel gets the frame. */
function take(sockets: number): BpfCode {
  return [
    // While the queue has no socket, the result is the third argument.
    [loadMap('r1', sockets), load(4, 'r2', CONTEXT, Context.queue), compute('r3', '=', XDP_PASS)],
    [call(Helper.redirectMap), passIf('r0', '!=', XDP_REDIRECT)],
    [load(4, AT, CONTEXT, Context.data), need(Ethernet.octets), store(4, AT, Ethernet.source, NEXT_HOP)],
    [compute(NEXT_HOP, '>>=', 32), store(2, AT, Ethernet.source + 4, NEXT_HOP), EXIT],
  ]
}

/** Counts a detour. Cores may overwrite each other's counts, which are only compared roughly. */
function countDetour(detours: number): BpfCode {
  const note = (from: number, to: number): BpfCode => [load(4, 'r1', STACK, SOURCE + from), store(4, 'r0', to, 'r1')]
  return [
    [lookUp(detours, REASON), passIf('r0', '==', 0)],
    [
      steps(0, 16, 4).map((at) => note(AddressKey.address + at, Detour.address + at)),
      note(AddressKey.family, Detour.family),
    ],
    [load(4, 'r1', 'r0', Detour.count), compute('r1', '+=', 1), store(4, 'r0', Detour.count, 'r1')],
  ]
}

/** Puts the source address at `offset` and the destination after it into the keys, and begins the sum with both. */
function noteAddresses(family: 4 | 6, offset: number, length: number): BpfCode {
  const note = (key: number, from: number): BpfCode => [
    store(4, STACK, key + AddressKey.family, family),
    steps(0, length, 4).map((at) => [addToSum(4, from + at), store(4, STACK, key + AddressKey.address + at, 'r1')]),
  ]
  return [compute(SUM, '=', 0), note(SOURCE, offset), note(DESTINATION, offset + length)]
}

/** The length at `offset`, which omits `omitted` octets, must end where the frame does. Leaves the whole length in r1. */
function reachesEnd(offset: number, omitted: number): BpfCode {
  return [
    [load(2, 'r1', AT, offset), fromNetworkOrder('r1'), compute('r1', '+=', omitted)],
    [compute('r2', '=', END), compute('r2', '-=', AT), passIf('r1', '!=', 'r2')],
  ]
}

/** Folds the sum to 16 bits, which must all be set (RFC 1071). The order of octets does not matter for that. */
function needRightSum(otherwise: string): BpfCode {
  const fold = [compute('r1', '=', SUM), compute('r1', '>>=', 16), compute(SUM, '&=', 0xffff), compute(SUM, '+=', 'r1')]
  return [fold, fold, fold, fold, jumpIf(SUM, '!=', 0xffff, otherwise)]
}

/** Leaves what it has added in r1. */
function addToSum(size: 1 | 2 | 4, offset: number): BpfCode {
  return [load(size, 'r1', AT, offset), compute(SUM, '+=', 'r1')]
}

function lookUp(map: number, key: number): BpfCode {
  return [loadMap('r1', map), compute('r2', '=', STACK), compute('r2', '+=', key), call(Helper.mapLookup)]
}

function need(octets: number): BpfCode {
  return [compute('r1', '=', AT), compute('r1', '+=', octets), passIf('r1', '>', END)]
}

function copy(size: 2 | 4, offset: number, toStack: number): BpfCode {
  return [load(size, 'r1', AT, offset), store(size, STACK, toStack, 'r1')]
}

function copyMac(offset: number, toStack: number): BpfCode {
  return [copy(4, offset, toStack), copy(2, offset + 4, toStack + 4)]
}

function passIf(left: BpfRegister, condition: Parameters<typeof jumpIf>[1], right: BpfRegister | number): BpfCode {
  return jumpIf(left, condition, right, 'pass')
}

/** What the processor sees when it loads this number from a packet. */
function asLoaded(number: number): number {
  return ((number & 0xff) << 8) | (number >> 8)
}

function steps(from: number, to: number, step: number): number[] {
  return Array.from({ length: (to - from) / step }, (_, i) => from + i * step)
}
