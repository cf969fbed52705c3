import { readAddress } from '@windrose/ip'

const SIGNATURE = Buffer.from('\r\n\r\n\0\r\nQUIT\n')

/** A header of the PROXY protocol, version 2, from its 13th and 14th octet and what follows its length. */
export function rawHeader(command: number, protocol: number, rest: Uint8Array = new Uint8Array(0)): Buffer {
  return Buffer.concat([SIGNATURE, Uint8Array.of(command, protocol, rest.length >> 8, rest.length & 0xff), rest])
}

/** The header of a proxy's own health check. */
export const LOCAL_HEADER: Buffer = rawHeader(0x20, 0)

/** The header for a client that has reached the proxy over this transport. */
export function proxyHeader(client: string | Uint8Array, over: 'udp' | 'tcp', tlvs = new Uint8Array(0)): Buffer {
  const source = typeof client === 'string' ? readAddress(client)! : client
  const destination = new Uint8Array(source.length).fill(9)
  const protocol = (source.length === 4 ? 0x10 : 0x20) | (over === 'tcp' ? 1 : 2)
  return rawHeader(0x21, protocol, Buffer.concat([source, destination, Uint8Array.of(200, 1, 0, 53), tlvs]))
}
