import type { Address, Prefix } from '@windrose/ip'
import type { MapEntries } from './bpf.ts'
import type { StackedLink } from './network/links.ts'
import type { MachineNetwork } from './network/network-reader.ts'

/** The layout of a key in the filter's map of addresses. Its value has four octets. */
export const AddressKey = { address: 0, mac: 16, port: 22, family: 24, octets: 28 } as const
/** The most keys for sources, and for destinations. Queries to further destinations go to the sockets. */
export const KEYS_MAX = 4096

/**
 * The addresses that the filter of a card must know.
 *
 * A key with a MAC address and a port is a destination whose queries it takes: a listen address that the machine has now, at the
 * card or at an interface on top of it. So it neither takes what the machine only forwards, nor answers for an address that has
 * moved away. The value is the number of its RouteGroup.
 *
 * A key with neither is a source that no client can have: an address of the machine, or the broadcast address of its network.
 */
export function filterKeys(
  { addresses, groups }: Pick<MachineNetwork, 'addresses' | 'groups'>,
  stack: ReadonlyMap<number, StackedLink>,
): MapEntries {
  const sources = addresses.flatMap(({ address, network }) => [address, ...broadcastOf(network)])
  const entries = new Map(
    [...new Set(sources.map((source) => addressKey(source)))].slice(0, KEYS_MAX).map((key) => [key, wordOf(0)]),
  )
  const limit = entries.size + KEYS_MAX
  const macs = new Set([...stack.values()].flatMap(({ link: { mac } }) => (mac?.length === 6 ? mac.toHex() : [])))
  for (const mac of macs) {
    for (const [number, group] of groups.entries()) {
      for (const address of group.addresses) {
        if (entries.size === limit) return entries
        entries.set(addressKey(address, mac, group.port), wordOf(number))
      }
    }
  }
  return entries
}

/** The broadcast address of a network. Only IPv4 networks of more than two addresses have one (RFC 3021). */
function broadcastOf({ address, length }: Prefix): Address[] {
  if (address.length !== 4 || length > 30) return []
  return [Uint8Array.from(address, (octet, i) => octet | (0xff >> Math.min(8, Math.max(0, length - 8 * i))))]
}

function addressKey(address: Address, mac = '', port = 0): string {
  const key = Buffer.alloc(AddressKey.octets)
  key.set(address, AddressKey.address)
  key.write(mac, AddressKey.mac, 'hex')
  key.writeUInt16BE(port, AddressKey.port)
  key.writeUInt32LE(address.length === 4 ? 4 : 6, AddressKey.family)
  return key.toString('hex')
}

function wordOf(number: number): string {
  return Buffer.from(Uint32Array.of(number).buffer).toString('hex')
}
