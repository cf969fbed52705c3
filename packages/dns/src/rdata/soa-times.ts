import type { Rr } from '../rr.ts'

/** The numbers of an SOA for secondaries; times are in seconds: RFC 1035 3.3.13. */
export interface SoaTimes {
  readonly serial: number
  readonly refresh: number
  readonly retry: number
  readonly expire: number
}

type Numbers = [serial: number, refresh: number, retry: number, expire: number]

/** Reads the numbers of an SOA, which are the last 20 octets of its rdata. In a dynamic update the rdata may be empty: then they are 0. */
export function readSoa({ rdata }: Rr): SoaTimes {
  const numbers = new DataView(Uint8Array.from([...new Uint8Array(20), ...rdata.slice(-20)].slice(-20)).buffer)
  const [serial, refresh, retry, expire] = [0, 4, 8, 12].map((at) => numbers.getUint32(at)) as Numbers
  return { serial, refresh, retry, expire }
}

/** Reads the numbers from the SOA at the start of a transferred zone's text; undefined for any other text. */
export function readSoaTimes(text: string): SoaTimes | undefined {
  const [, ...numbers] = /^\S+ \d+ IN SOA \S+ \S+ (\d+) (\d+) (\d+) (\d+) \d+\n/.exec(text) ?? []
  if (numbers.length === 0) return undefined
  const [serial, refresh, retry, expire] = numbers.map(Number) as Numbers
  return { serial, refresh, retry, expire }
}

/** Whether a serial is later than another. Serial numbers wrap around (RFC 1982 3.2). */
export function isNewerSerial(serial: number, other: number): boolean {
  return serial !== other && (serial - other) >>> 0 < 0x80000000
}
