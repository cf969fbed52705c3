import { isIP } from 'node:net'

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
