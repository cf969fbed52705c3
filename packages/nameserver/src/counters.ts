import { Rcode } from '@windrose/dns'

/**
 * Positions of a thread's counters in a Float64Array (exact to 2^53; one writer, any number of readers). The order is the layout:
 * threads share it.
 */
export const Counter = {
  queriesUdp4: 0,
  queriesUdp6: 1,
  queriesTcp4: 2,
  queriesTcp6: 3,
  /** Packets that are never answered: too short, or responses. */
  dropped: 4,
  edns: 5,
  clientSubnet: 6,
  truncated: 7,
  steered: 8,
  cacheHits: 9,
  cacheMisses: 10,
  chains: 11,
  /** Datagrams and connections that a listener for the PROXY protocol has dropped: for their sender, or for their header. */
  proxyUntrusted: 12,
  proxyMissing: 13,
  proxyInvalid: 14,
  /** Exceptions while answering. Each is a bug. */
  exceptions: 15,
  /** 16 cells, indexed by the low four bits of the rcode. */
  rcodes: 16,
  badvers: 32,
  /** DNSSEC signatures made. */
  signatures: 33,
  /** Queries from sources above the rate limit. */
  limited: 34,
  /** Queries with a valid server cookie for their source address. */
  proven: 35,
  /** UPDATE messages that the thread has refused itself: without a valid signature, or while the main thread had no room. */
  updatesRejected: 36,
  /** Zones sent to secondaries, and refused to clients. */
  zonesSent: 37,
  zonesRefused: 38,
  badcookie: 39,
  /** TYPE_CELLS cells, indexed by the type of the question. Higher types count as type 0. */
  types: 40,
} as const

/** Position of the counter of responses with this rcode. */
export function counterOfRcode(rcode: number): number {
  return rcode <= 0xf ? Counter.rcodes + rcode : rcode === Rcode.BADVERS ? Counter.badvers : Counter.badcookie
}

/** The number of counters for the types of questions: all types up to CAA. */
export const TYPE_CELLS = 258

/** Cells of a thread's counter array. */
export const COUNTER_CELLS: number = Counter.types + TYPE_CELLS
