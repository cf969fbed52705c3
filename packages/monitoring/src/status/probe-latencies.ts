import type { EndpointIndex, Fleet } from '@windrose/fleet'
import { type DetailLookup, isUpState, TargetState } from '@windrose/health'
import { Memo } from '@windrose/system'
import { poolOfId } from '@windrose/text'

const KEPT = 60

type Probing = Pick<Fleet, 'voters' | 'details' | 'endpointIndex'>

/** The mean latency of the probes of each pool, in each minute of the last hour. */
export class ProbeLatencies {
  readonly #fleet: Probing
  /** By `service/site`; 0 for a minute without data. */
  readonly #minutes = new Map<string, Float32Array>()
  readonly #pools = new Memo<ReadonlyMap<string, readonly number[]>>()
  #taken = 0

  constructor(fleet: Probing) {
    this.#fleet = fleet
  }

  /** Ends a minute. */
  take(): void {
    const { endpointIndex } = this.#fleet
    const pools = this.#pools.of(endpointIndex, [], () => listPools(endpointIndex))
    const latencyAt = readLatencies(this.#fleet)
    const place = this.#taken++ % KEPT
    for (const pool of this.#minutes.keys()) if (!pools.has(pool)) this.#minutes.delete(pool)
    for (const [pool, positions] of pools) {
      let sum = 0
      let count = 0
      for (const position of positions) {
        const ms = latencyAt(position)
        if (ms === undefined) continue
        sum += ms
        count++
      }
      this.#minutes.getOrInsertComputed(pool, () => new Float32Array(KEPT))[place] = sum / Math.max(1, count)
    }
  }

  /** Milliseconds for each minute, oldest first; fewer than 60 in the first hour. */
  of(service: string, site: string): readonly (number | null)[] {
    const minutes = this.#minutes.get(`${service}/${site}`)
    const known = Math.min(this.#taken, KEPT)
    return Array.from(
      { length: known },
      (_, i) => Number(minutes?.[(this.#taken - known + i) % KEPT]?.toPrecision(3)) || null,
    )
  }
}

/** The positions of the targets that count for each pool. */
function listPools({ endpoints }: EndpointIndex): ReadonlyMap<string, readonly number[]> {
  const pools = new Map<string, number[]>()
  for (const { id, counting } of endpoints) {
    for (const position of counting) pools.getOrInsert(poolOfId(id), []).push(position)
  }
  return pools
}

/** Asks the first voter that has a result. That is usually this server, and the details of the others then stay packed. */
function readLatencies(fleet: Probing): (position: number) => number | undefined {
  const voters = fleet.voters()
  const details: DetailLookup[] = []
  return (position) => {
    for (let i = 0; i < voters.length; i++) {
      const { key, states } = voters[i]!
      if (states[position] === TargetState.none) continue
      details[i] ??= fleet.details(key)
      return isUpState(states[position]!) ? details[i]!(position)?.latencyMs : undefined
    }
    return undefined
  }
}
