import { hash } from 'node:crypto'
import { type Fleet, fieldsOf, guardOf, type SharedPart, type TypeGuard } from '@windrose/fleet'
import { SILENCE_MS } from '@windrose/system'
import * as z from 'zod'
import { hasCurrentParts, serverIdOf } from '../lists/peer-sync.ts'
import { LISTED_ENDPOINT, type ListedEndpoint, SOURCE_LIMITS, withoutStandby } from '../lists/source-list.ts'

/** What one server reads in a file or an SRV name. Its endpoints travel only while they differ from the list. */
export interface ListReading {
  readonly digest: string
  readonly endpoints?: readonly ListedEndpoint[] | undefined
}

/** A reading with its endpoints. */
export interface KnownListReading extends ListReading {
  readonly endpoints: readonly ListedEndpoint[]
}

type Body = ReadonlyMap<string, ListReading>

/** What each server reads in the sources that the configuration declares, by the keys of their lists. */
export class ListReadings {
  readonly #fleet: Pick<Fleet, 'peers' | 'replication'>
  readonly #part: SharedPart<Body>
  readonly #own = new Map<string, ListReading>()
  /** The part is published even if it is empty: that tells the others that this server reads nothing. */
  #isChanged = true

  constructor(fleet: Pick<Fleet, 'parts' | 'peers' | 'replication'>) {
    this.#fleet = fleet
    this.#part = fleet.parts.share('readings', { read: readBody })
  }

  /** Undefined: this server cannot read the source. */
  set(key: string, own: KnownListReading | undefined, isListed = false): void {
    const known = this.#own.get(key)
    const endpoints = isListed ? undefined : own?.endpoints
    if (known?.digest === own?.digest && known?.endpoints === endpoints) return
    if (own === undefined) this.#own.delete(key)
    else this.#own.set(key, { digest: own.digest, endpoints })
    this.#isChanged = true
  }

  /** Publishes what has changed. */
  flush(): void {
    if (this.#isChanged) this.#part.publish(Object.fromEntries(this.#own), true)
    this.#isChanged = false
  }

  /**
   * The readings of the other living servers that can read a source, by `VANTAGE/NAME`. Undefined for a moment while a server has
   * just been found, or its readings are on their way.
   */
  ofOthers(key: string): ReadonlyMap<string, ListReading> | undefined {
    const readings = new Map<string, ListReading>()
    for (const peer of this.#fleet.peers) {
      const entry = this.#fleet.replication.replicator.received.get(peer.key)
      if (peer.kind !== 'server' || entry === undefined) continue
      if (peer.isAlive ? !hasCurrentParts(entry) : peer.knownMs < SILENCE_MS) return undefined
      const reading = peer.isAlive ? this.#part.of(peer.key)?.get(key) : undefined
      if (reading !== undefined) readings.set(serverIdOf(peer), reading)
    }
    return readings
  }
}

/** A short hash of a list of endpoints. */
export function endpointsDigest(endpoints: readonly ListedEndpoint[]): string {
  return hash('sha256', JSON.stringify(endpoints), 'base64url').slice(0, 16)
}

/**
 * The list that several readings of an SRV name agree on: the addresses that at least half of them have, or all if there is none.
 * A resolver that knows nothing of the name has no vote against one that does. The first priority is voted on alone, and what
 * the readings agree on besides is on standby.
 */
export function mergeReadings(readings: readonly (readonly ListedEndpoint[])[]): readonly ListedEndpoint[] {
  const first = agreeOn(readings.map(withoutStandby))
  const taken = new Set(first.map(({ address }) => address))
  const standby = agreeOn(readings).flatMap((endpoint): ListedEndpoint[] =>
    taken.has(endpoint.address) ? [] : [{ ...endpoint, standby: true }],
  )
  return [...first, ...standby].slice(0, SOURCE_LIMITS.endpoints)
}

function agreeOn(readings: readonly (readonly ListedEndpoint[])[]): readonly ListedEndpoint[] {
  const voting = readings.filter(({ length }) => length > 0)
  const weights = new Map<string, number[]>()
  for (const { address, weight = 1 } of voting.flat()) weights.getOrInsert(address, []).push(weight)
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
  return new Map(
    Object.entries(fieldsOf(body)).flatMap(([key, reading]) => (isReading(reading) ? [[key, reading] as const] : [])),
  )
}

const isReading: TypeGuard<ListReading> = guardOf(
  z.object({
    digest: z.string().max(64),
    endpoints: z.array(LISTED_ENDPOINT).max(SOURCE_LIMITS.endpoints).optional(),
  }),
)
