import type { PrefixList } from '@windrose/ip'
import type { Exchange } from '../exchange.ts'

/** The rate limit for clients that have not proved their address (UDP without a valid cookie). */
export interface RateLimit {
  /** Whether the limit applies. `report` only counts the responses that `on` would truncate. */
  readonly mode: 'on' | 'report' | 'off'
  /**
   * Octets per second by which the responses to one address (IPv6: /64) may exceed its queries. Its /24 (/56) may gain ten times
   * as much.
   */
  readonly octets: number
  /** Clients without a limit. */
  readonly exempt: PrefixList | undefined
}

/**
 * Limits how much the server can amplify a flood with forged sources. For each source, a leaky bucket of one second counts the
 * octets gained: response minus query. It counts octets, not queries, because a resolver that forwards client subnets asks for
 * the same name hundreds of times a second. It ignores names, because an attacker can use many.
 *
 * Each /24 or /56 has one line of 64 octets: its key, the time it was last drained, its gain, and the gains of its six heaviest
 * addresses. All threads write without locks: a lost update only makes the limit milder.
 */
export class GainLimit {
  readonly #words: Int32Array
  #line = NONE
  #host = 0

  constructor(words: Int32Array) {
    this.#words = words
  }

  /**
   * Whether the source has reached its limit at `now` (milliseconds). The next `charge` counts for this source. `octets` is what
   * one address may gain per second.
   */
  isReached({ source, family }: Exchange, now: number, octets: number): boolean {
    const words = this.#words
    const line = this.#findLine(networkOf(source, family), now, octets)
    this.#line = line
    if (line === NONE) return false
    const host = findHost(words, line, (family === 4 ? source[3]! : source[7]!) + 1)
    this.#host = host
    return words[host + HOSTS]! >= octets || words[line + LOAD]! >= octets * NETWORK_FACTOR
  }

  /** Adds the octets that the source gained by a response. */
  charge(octets: number): void {
    if (octets <= 0 || this.#line === NONE) return
    this.#words[this.#line + LOAD]! += octets
    this.#words[this.#host + HOSTS]! += octets
  }

  /** The drained line of a network: one of two possible lines, or NONE if other networks with large gains hold both. */
  #findLine(network: number, now: number, octets: number): number {
    const words = this.#words
    const first = placeOf(network, words[SEED]!)
    const second = first ^ LINE_WORDS
    if (words[first] === network) return drain(words, first, now, octets)
    if (words[second] === network) return drain(words, second, now, octets)
    drain(words, first, now, octets)
    drain(words, second, now, octets)
    const lighter = words[first + LOAD]! <= words[second + LOAD]! ? first : second
    // Otherwise a flood from everywhere would evict the sources that gain most.
    if (words[lighter + LOAD]! > octets) return NONE
    words.fill(0, lighter, lighter + LINE_WORDS)
    words[lighter] = network
    words[lighter + DRAINED] = now
    return lighter
  }
}

/** The table behind a GainLimit, 1 MiB. `seed` must be random: otherwise an attacker could choose whose line to share. */
export function createGains(seed: number): Int32Array {
  const words = new Int32Array(new SharedArrayBuffer((SEED + 1) * 4))
  words[SEED] = seed
  return words
}

const LINES = 16_384
/** The words of a line, which fills one cache line of the processor. */
const LINE_WORDS = 16
const SEED: number = LINES * LINE_WORDS
const NONE = -1
/** Words of a line after its key: time of the last drain, gain of the network, six addresses, gain of each address. */
const DRAINED = 1
const LOAD = 2
const FIRST_HOST = 4
const HOSTS = 6
/** A network may gain this many times as much as one address. */
const NETWORK_FACTOR = 10
/** How far the time of one thread may lag behind another's. Threads that answer at the same moment differ by less. */
const BEHIND_MAX_MS = 1000
/** The longest pause that is counted. A longer one empties every bucket, and the limit keeps the product below exact. */
const PAUSE_MAX_MS = 1000 * NETWORK_FACTOR

/** A number for the /24 or /56. Two /56 may get the same number and then share the limit. */
function networkOf(source: Uint8Array, family: 4 | 6): number {
  if (family === 4) return (1 << 24) | (source[0]! << 16) | (source[1]! << 8) | source[2]!
  const low = (source[4]! << 16) | (source[5]! << 8) | source[6]!
  const high = (source[0]! << 24) | (source[1]! << 16) | (source[2]! << 8) | source[3]!
  return Math.imul(high ^ Math.imul(low, 0x9e3779b1), 0x85ebca6b) | (1 << 31)
}

/** Position of a network's line, by the finaliser of MurmurHash3. */
function placeOf(network: number, seed: number): number {
  let hash = Math.imul(network ^ seed, 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
  return ((hash ^ (hash >>> 16)) & (LINES - 1)) * LINE_WORDS
}

/** Subtracts what has leaked out of the line's buckets since the last drain. Returns the line. */
function drain(words: Int32Array, line: number, now: number, octets: number): number {
  const pause = (now - words[line + DRAINED]!) | 0
  // A thread whose time is a little behind leaves the mark: otherwise the others would drain the same time again.
  if (pause <= 0 && pause > -BEHIND_MAX_MS) return line
  words[line + DRAINED] = now
  // The clock was set back: keep the gains for now.
  if (pause < 0) return line
  const share = (Math.min(pause, PAUSE_MAX_MS) * octets) / 1000
  words[line + LOAD] = Math.max(0, words[line + LOAD]! - share * NETWORK_FACTOR)
  for (let host = line + FIRST_HOST + HOSTS; host < line + LINE_WORDS; host++) {
    words[host] = Math.max(0, words[host]! - share)
  }
  return line
}

/** The word that holds this address. If there is none, the address replaces the one with the smallest gain. */
function findHost(words: Int32Array, line: number, id: number): number {
  const first = line + FIRST_HOST
  let lightest = first
  for (let host = first; host < first + HOSTS; host++) {
    if (words[host] === id) return host
    if (words[host + HOSTS]! < words[lightest + HOSTS]!) lightest = host
  }
  words[lightest] = id
  words[lightest + HOSTS] = 0
  return lightest
}
