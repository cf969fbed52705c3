import { isIP } from 'node:net'

/** The address and port of a name server. */
export interface ServerAddress {
  /** An IP address. */
  readonly address: string
  readonly port: number
}

/** Splits a valid `ADDRESS`, `ADDRESS:PORT` or `[ADDRESS]:PORT`. The default port is 53. */
export function splitServerAddress(text: string): ServerAddress {
  if (isIP(text) > 0) return { address: text, port: 53 }
  const end = text.lastIndexOf(':')
  return { address: text.slice(0, end).replace(/^\[|\]$/g, ''), port: Number(text.slice(end + 1)) }
}

/** Thrown when no usable response arrives. The message names the server; `cause` is the error of the socket, if there was one. */
export class NoResponse extends Error {
  /** The reason, without the server. */
  readonly reason: string
  declare readonly cause: NodeJS.ErrnoException | undefined

  constructor({ address, port }: ServerAddress, why: string | Error) {
    const reason = typeof why === 'string' ? why : why.message
    super(`no answer from ${address} port ${port}: ${reason}`, typeof why === 'string' ? {} : { cause: why })
    this.reason = reason
  }
}
