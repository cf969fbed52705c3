import { isLoopback } from '@windrose/core'
import { isWildcard, type SocketAddress } from '@windrose/ip'

/** The first listen address from which `to` can be reached; undefined leaves the choice to the system. */
export function sourceAddress(
  listen: readonly SocketAddress[],
  to: Pick<SocketAddress, 'address'>,
): string | undefined {
  const wanted = to.address.includes(':') ? 6 : 4
  const isUsable = (address: string): boolean =>
    !isWildcard(address) && (!isLoopback(address) || isLoopback(to.address))
  return listen.find(({ address, family }) => family === wanted && isUsable(address))?.address
}
