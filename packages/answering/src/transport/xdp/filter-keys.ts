import type { NetworkInterfaceInfo } from 'node:os'
import { isWildcard, readAddress } from '@windrose/ip'
import type { ListenAddress } from '../../threads/thread-data.ts'

/** The layout of a key in the filter's map of addresses. */
export const Key = { address: 0, mac: 16, port: 22, family: 24, octets: 28 } as const
/** Queries to further addresses go to the sockets. */
export const KEYS_MAX = 4096

/**
 * What the filter must know, as keys in hexadecimal digits.
 *
 * A key with the interface's MAC address and a port is a destination whose queries it takes: a listen address that the machine has
 * now. So it neither takes what the machine only forwards, nor answers for an address that has moved away.
 *
 * A key with neither is a source that no client can have: an address of the machine, or the broadcast address of its network.
 */
export function filterKeys(
  listen: readonly ListenAddress[],
  machine: readonly Pick<NetworkInterfaceInfo, 'address' | 'netmask'>[],
  mac: Uint8Array,
): ReadonlySet<string> {
  const keys = new Set<string>()
  for (const { address: text, netmask } of machine) {
    const address = readAddress(text)
    if (address === undefined || isLocalOnly(address)) continue
    const broadcast = broadcastOf(address, readAddress(netmask))
    const own = [keyOf(address), ...(broadcast === undefined ? [] : [keyOf(broadcast)])]
    const ports = listen.filter((place) => covers(place, address)).map(({ port }) => keyOf(address, mac, port))
    if (keys.size + own.length + ports.length > KEYS_MAX) break
    for (const key of [...own, ...ports]) keys.add(key)
  }
  return keys
}

function covers({ address, family }: ListenAddress, own: Uint8Array): boolean {
  return isWildcard(address) ? own.length === (family === 4 ? 4 : 16) : Buffer.from(own).equals(readAddress(address)!)
}

/** Loopback addresses are not for other machines, and a link-local one counts only on its own link. */
function isLocalOnly(address: Uint8Array): boolean {
  return address.length === 4 ? address[0] === 127 : address[0] === 0 || address[0] === 0xfe
}

/** Only IPv4 networks of more than two addresses have one (RFC 3021). */
function broadcastOf(address: Uint8Array, mask: Uint8Array | undefined): Uint8Array | undefined {
  return mask?.length === 4 && mask[3]! < 254 ? address.map((octet, i) => octet | ~mask[i]!) : undefined
}

function keyOf(address: Uint8Array, mac: Uint8Array = new Uint8Array(0), port = 0): string {
  const key = Buffer.alloc(Key.octets)
  key.set(address, Key.address)
  key.set(mac, Key.mac)
  key.writeUInt16BE(port, Key.port)
  key.writeUInt32LE(address.length === 4 ? 4 : 6, Key.family)
  return key.toString('hex')
}
