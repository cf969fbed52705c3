import { isLoopbackAddress } from '@windrose/core'
import { isUnspecifiedAddress, type SocketAddress } from '@windrose/ip'

/** The first listen address from which `to` can be reached; undefined leaves the choice to the system. */
export function sourceAddress(
  listen: readonly SocketAddress[],
  to: Pick<SocketAddress, 'address'>,
): string | undefined {
  const wanted = to.address.includes(':') ? 6 : 4
  const isUsable = (address: string): boolean =>
    !isUnspecifiedAddress(address) && (!isLoopbackAddress(address) || isLoopbackAddress(to.address))
  return listen.find(({ address, family }) => family === wanted && isUsable(address))?.address
}
