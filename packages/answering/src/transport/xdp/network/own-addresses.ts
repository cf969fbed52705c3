import type { NetworkInterfaceInfo } from 'node:os'
import { type Address, isWildcard, type Prefix, readAddress, readPrefix } from '@windrose/ip'
import type { ListenAddress } from '../../../threads/thread-data.ts'

/** An address of the machine that other machines can reach. */
export interface OwnAddress {
  readonly address: Address
  readonly network: Prefix
  /** The ports in `listen` for it. */
  readonly ports: readonly number[]
}

/** `machine` is what `os.networkInterfaces` lists. */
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
  return isWildcard(address) ? own.length === (family === 4 ? 4 : 16) : Buffer.from(own).equals(readAddress(address)!)
}

/** Loopback addresses are not for other machines, and a link-local one counts only on its own link. */
function isLocalOnly(address: Address): boolean {
  return address.length === 4 ? address[0] === 127 : address[0] === 0 || address[0] === 0xfe
}
