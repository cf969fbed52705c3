import { createHash } from 'node:crypto'
import { type Fleet, fieldsOf, guardOf, type SharedPart, type TypeGuard } from '@windrose/fleet'
import { SILENCE_MS } from '@windrose/health'
import * as z from 'zod'
import { hasCurrentParts, idOf } from '../lists/hearing.ts'
import { LISTED_ENDPOINT, type ListedEndpoint, SOURCE_LIMITS } from '../lists/source-list.ts'

/** What one server reads in a file or an SRV name. Its endpoints travel only while they differ from the list. */
export interface Reading {
  readonly digest: string
  readonly endpoints?: readonly ListedEndpoint[] | undefined
}

export interface OtherReadings {
  /** By `VANTAGE/NAME`: the living servers that can read the source. */
  readonly readings: ReadonlyMap<string, Reading>
  /** The living servers of release 3ca5e60c, which do not say what they read. */
  readonly silent: readonly string[]
}

type Body = ReadonlyMap<string, Reading>

/** What each server reads in the sources that the configuration declares, by the keys of their lists. */
export class Readings {
  readonly #fleet: Pick<Fleet, 'peers' | 'replicator'>
  readonly #part: SharedPart<Body>
  readonly #own = new Map<string, Reading>()
  /** Also without any reading, the part shows that this release has it. */
  #isChanged = true

  constructor(fleet: Pick<Fleet, 'parts' | 'peers' | 'replicator'>) {
    this.#fleet = fleet
    this.#part = fleet.parts.share('readings', { read: readBody })
  }

  /** Undefined: this server cannot read the source. */
  set(key: string, reading: Reading | undefined): void {
    const known = this.#own.get(key)
    if (
      known?.digest === reading?.digest &&
      known?.endpoints === reading?.endpoints &&
      this.#own.has(key) === (reading !== undefined)
    )
      return
    if (reading === undefined) this.#own.delete(key)
    else this.#own.set(key, reading)
    this.#isChanged = true
  }

  /** Publishes what has changed. */
  flush(): void {
    if (this.#isChanged) this.#part.publish(Object.fromEntries(this.#own), true)
    this.#isChanged = false
  }

  /** Undefined for a moment while that is not known: a server has just been found, or its readings are on their way. */
  ofOthers(key: string): OtherReadings | undefined {
    const readings = new Map<string, Reading>()
    const silent: string[] = []
    for (const peer of this.#fleet.peers) {
      const entry = this.#fleet.replicator.received.get(peer.key)
      if (peer.kind !== 'server' || entry === undefined) continue
      if (peer.isAlive ? !hasCurrentParts(entry) : peer.knownMs < SILENCE_MS) return undefined
      const body = peer.isAlive ? this.#part.of(peer.key) : new Map<string, Reading>()
      if (body === undefined) silent.push(idOf(peer))
      else if (body.has(key)) readings.set(idOf(peer), body.get(key)!)
    }
    return { readings, silent }
  }
}

export function digestOf(endpoints: readonly ListedEndpoint[]): string {
  return createHash('sha256').update(JSON.stringify(endpoints)).digest('base64url').slice(0, 16)
}

/**
 * The list that several readings of an SRV name agree on: the addresses that at least half of them have, or all if there is none.
 * A resolver that knows nothing of the name has no vote against one that does.
 */
export function vote(readings: readonly (readonly ListedEndpoint[])[]): readonly ListedEndpoint[] {
  const voting = readings.filter(({ length }) => length > 0)
  const weights = new Map<string, number[]>()
  for (const { address, weight = 1 } of voting.flat()) weights.set(address, [...(weights.get(address) ?? []), weight])
  const agreed = [...weights].filter(([, { length }]) => 2 * length >= voting.length)
  return (agreed.length > 0 ? agreed : [...weights])
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .slice(0, SOURCE_LIMITS.endpoints)
    .map(([address, all]) => {
      const weight = all.sort((a, b) => a - b)[all.length >> 1]!
      return weight === 1 ? { address } : { address, weight }
    })
}

function readBody(body: unknown): Body {
  return new Map(Object.entries(fieldsOf(body)).filter((entry): entry is [string, Reading] => isReading(entry[1])))
}

const isReading: TypeGuard<Reading> = guardOf(
  z.object({ digest: z.string().max(64), endpoints: z.array(LISTED_ENDPOINT).max(SOURCE_LIMITS.endpoints).optional() }),
)
