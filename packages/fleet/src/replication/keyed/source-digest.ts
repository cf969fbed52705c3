import type { Endpoint } from '@windrose/steering'
import { healthOf } from '@windrose/steering'
import { BEAT_MS } from '@windrose/system'
import { comparedBits, countComparable } from '../../table/comparable-cells.ts'
import type { EndpointIndex } from '../../table/endpoint-index.ts'

/**
 * A digest of the endpoints of sources with their weights and verdicts, whatever their rows.
 *
 * While lists change, servers differ all the time, each time for a moment. So the digest has a word for each of some groups of
 * services, and the word of a group that has changed lately is blank.
 */
export class SourceDigest {
  #sums = new Int32Array(GROUPS)
  readonly #changedAt = new Float64Array(GROUPS).fill(Number.NEGATIVE_INFINITY)
  #text = ''

  /** The digest; empty without endpoints of sources. */
  get text(): string {
    return this.#text
  }

  /** Computes the digest again. Call it at every beat. `now` is in milliseconds of LivedClock. */
  update(endpointIndex: EndpointIndex, now: number): void {
    const { configuration, table } = endpointIndex
    const sums = new Int32Array(GROUPS)
    for (let row = countComparable(configuration.endpoints); row < configuration.endpoints.length; row++) {
      const { endpoint, service } = configuration.endpoints[row]!
      // All servers must sum the same: neither standby endpoints nor ramps are compared.
      if (endpoint.source === undefined || endpoint.standby) continue
      const cell = healthOf(table.health, row)
      sums[service % GROUPS]! += mix(hashOf(endpoint), comparedBits(cell))
    }
    const words = [...sums].map((sum, group) => {
      if (sum !== this.#sums[group]) this.#changedAt[group] = now
      if (now - this.#changedAt[group]! < SETTLED_MS) return BLANK
      return sum === 0 ? '' : (sum >>> 0).toString(36)
    })
    this.#sums = sums
    this.#text = words.some((word) => word !== '') ? words.join() : ''
  }
}

/** Whether two servers of one revision steer endpoints of sources differently. */
export function sourcesDiffer(own: string | undefined, other: string | undefined): boolean {
  if (own === undefined || other === undefined || own === other) return false
  const ours = own.split(',', GROUPS)
  const theirs = other.split(',', GROUPS)
  return Array.from({ length: GROUPS }, (_, i) => [ours[i] ?? '', theirs[i] ?? '']).some(
    ([a, b]) => a !== b && a !== BLANK && b !== BLANK,
  )
}

const HASHES = new WeakMap<Endpoint, number>()

function hashOf(endpoint: Endpoint): number {
  const known = HASHES.get(endpoint)
  if (known !== undefined) return known
  const text = `${endpoint.id} ${endpoint.weight}`
  let hash = 0
  for (let i = 0; i < text.length; i++) hash = mix(hash, text.charCodeAt(i))
  HASHES.set(endpoint, hash)
  return hash
}

function mix(hash: number, value: number): number {
  const product = Math.imul(hash ^ value, 0x9e3779b1)
  return product ^ (product >>> 15)
}

const GROUPS = 16
const BLANK = '-'
/** The time after which a change has reached the others, and their digests have come back. */
const SETTLED_MS = 3 * BEAT_MS
