import { formatAddress, readAddress } from './address.ts'

/** An address in canonical form and a port; port 0 stands for any free port. */
export interface SocketAddress {
  readonly address: string
  readonly family: 4 | 6
  readonly port: number
}

/** Reads `192.0.2.1:53` or `[2001:db8::1]:53`, or returns the problem and a hint. */
export function readSocketAddress(text: string): SocketAddress | { readonly problem: string; readonly hint?: string } {
  const parts = /^(?:\[([^\]]*)\]|([^[\]]*)):([^:]*)$/.exec(text)
  if (parts === null || (parts[2]?.includes(':') ?? false)) {
    const bare = readAddress(text.replace(/^\[(.*)\]$/, '$1'))
    if (bare === undefined) return { problem: `"${text}" is not an address and a port`, hint: EXAMPLE }
    if (bare.length === 4) return { problem: 'needs a port', hint: `write ${formatAddress(bare)}:53` }
    return { problem: 'needs the address in brackets, then a port', hint: EXAMPLE }
  }
  const [, inBrackets, plain, portText = ''] = parts
  const address = readAddress(inBrackets ?? plain ?? '')
  const family = address?.length === 16 ? 6 : 4
  if (address === undefined || (family === 6) !== (inBrackets !== undefined)) {
    return { problem: `"${inBrackets ?? plain}" is not an address`, hint: EXAMPLE }
  }
  const port = /^\d{1,5}$/.test(portText) ? Number(portText) : Number.NaN
  if (!(port <= 65_535)) return { problem: `"${portText}" is not a port`, hint: 'a number from 0 to 65535' }
  return { address: formatAddress(address), family, port }
}

/** Reads the address of a name server or resolver; the default port is 53. Undefined if it is invalid. */
export function readServerAddress(text: string): SocketAddress | undefined {
  const bare = readAddress(text)
  if (bare !== undefined) return { address: formatAddress(bare), family: bare.length === 4 ? 4 : 6, port: 53 }
  const read = readSocketAddress(text)
  return 'problem' in read || read.port === 0 ? undefined : read
}

/** Examples of a name server's address, for hints. */
export const SERVER_EXAMPLE = 'for example 192.0.2.53, 192.0.2.53:5353 or "[2001:db8::53]:53"'

/** Formats an address and a port, IPv6 in brackets. */
export function formatSocketAddress({ address, family, port }: SocketAddress): string {
  return family === 6 ? `[${address}]:${port}` : `${address}:${port}`
}

/** Whether only this machine can reach the address. */
export function isLoopback({ address }: Pick<SocketAddress, 'address'>): boolean {
  return /^(?:127\.|::1$)/.test(address)
}

const EXAMPLE = 'for example 127.0.0.1:5300 or "[::1]:5300"'
