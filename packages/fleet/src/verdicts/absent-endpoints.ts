import { leafPools } from '@windrose/guarantees'
import { BEAT_MS, detectionMs, evaluateRule, isUnready, isUpState, TargetState, unmarked } from '@windrose/health'
import { cellResult, type Family, isCandidate, Verdict } from '@windrose/steering'
import { maxOf } from '@windrose/system'
import { lacksContact } from '../contact.ts'
import type { Situation } from '../table/write-table.ts'
import type { EndpointIndex, IndexedEndpoint } from './endpoint-index.ts'

interface Watched {
  row: number
  /** Down, or none before the first verdict. */
  verdict: TargetState
  /** Since when it has not been up, in milliseconds of LivedClock. */
  readonly since: number
  unreachableSince: number | undefined
}

/**
 * Finds the endpoints at which no machine seems to be. `serve_all` suspects the checks, and these give no reason for that:
 *
 *   never up      it has failed every probe, as a spare address or a typo does
 *   unreachable   it gave no packet back for a whole check time while another endpoint was up, as a burnt site does
 *
 * Only a healthy endpoint makes another one unreachable. So during an outage none is added, and clients are not chased from site
 * to site.
 */
export class AbsentEndpoints {
  /** The endpoints that are not up, by id. */
  readonly #watched = new Map<string, Watched>()
  readonly #absent: Set<string>
  #lookedAt = Number.NEGATIVE_INFINITY

  constructor(saved: readonly string[]) {
    this.#absent = new Set(saved)
  }

  get saved(): readonly string[] {
    return [...this.#absent]
  }

  has(id: string): boolean {
    return this.#absent.has(id)
  }

  forget(id: string): void {
    this.#watched.delete(id)
    this.#absent.delete(id)
  }

  /** Call it whenever an endpoint may have another verdict or row. */
  note({ id, index: row }: IndexedEndpoint, verdict: TargetState, now: number): void {
    const watched = this.#watched.get(id)
    if (verdict === TargetState.up) this.forget(id)
    else if (watched !== undefined) Object.assign(watched, { row, verdict })
    else this.#watched.set(id, { row, verdict, since: now, unreachableSince: undefined })
  }

  /** Reads the reasons of failures. Returns the endpoints that have become absent, or no longer are. */
  look(endpointIndex: EndpointIndex, situation: Situation): readonly IndexedEndpoint[] {
    const { size } = this.#watched
    if (size > FEW && situation.now - this.#lookedAt < size * REST_MS) return []
    this.#lookedAt = situation.now
    for (const id of this.#absent) if (!this.#watched.has(id)) this.#absent.delete(id)
    const marginOf = marginsIn(endpointIndex)
    const changed: IndexedEndpoint[] = []
    for (const [id, watched] of this.#watched) {
      const endpoint = endpointIndex.endpoints[watched.row]
      if (endpoint?.id !== id) this.forget(id)
      else if (this.#isAbsent(endpoint, watched, { endpointIndex, situation, marginOf }) !== this.has(id)) {
        if (!this.#absent.delete(id)) this.#absent.add(id)
        changed.push(endpoint)
      }
    }
    return changed
  }

  #isAbsent(endpoint: IndexedEndpoint, watched: Watched, look: Look): boolean {
    const { seenUp, failureOf, contact, now } = look.situation
    const isCut = lacksContact(contact)
    const wasAbsent = this.has(endpoint.id)
    if (watched.verdict === TargetState.none) return wasAbsent || failsUnvoted(endpoint, watched, look)
    // The report of a source makes an endpoint down that has never been up, and without votes it stays so.
    if ((wasAbsent || isUnready(endpoint.rule)) && failsUnvoted(endpoint, watched, look)) return true
    const failures = endpoint.counting.flatMap((position) => failureOf(position) ?? [])
    const isAlive =
      endpoint.counting.some((position) => isUpState(seenUp[position]!)) || !failures.every(({ isSilent }) => isSilent)
    if (isAlive || isCut) watched.unreachableSince = undefined
    if (isAlive || isCut || failures.length === 0) return wasAbsent && !isAlive
    watched.unreachableSince ??= now
    return wasAbsent || now - watched.unreachableSince >= look.marginOf(endpoint)
  }
}

/** With more endpoints than FEW to read, each of them delays the next look by REST_MS. That keeps the main thread free. */
const FEW = 200
const REST_MS = 0.2

interface Look {
  readonly endpointIndex: EndpointIndex
  readonly situation: Situation
  readonly marginOf: (endpoint: IndexedEndpoint) => number
}

/** Whether an endpoint fails by the checks on which nobody votes. A push fails if none has come for its whole ttl. */
function failsUnvoted({ rule, positions }: IndexedEndpoint, { since }: Watched, look: Look): boolean {
  const { states, failureOf, now } = look.situation
  const state = evaluateRule(unmarked(rule), ({ target }) => {
    const position = positions.get(target)!
    const { check } = look.endpointIndex.targets[position]!
    if (states[0]![position] !== TargetState.none) return TargetState.none
    const fails = check.type === 'push' ? now - since >= check.ttlMs : failureOf(position) !== undefined
    return fails ? TargetState.down : TargetState.none
  })
  return state === TargetState.down
}

/**
 * For how long an endpoint must be unreachable: an endpoint that is still up would have fallen by then, if both had failed together.
 * Infinity if no service that answers it has an endpoint of its family up.
 */
function marginsIn({ configuration, endpoints, targets, table }: EndpointIndex): Look['marginOf'] {
  const known = { ipv4: new Map<number, number>(), ipv6: new Map<number, number>() }
  const find = (service: number, family: Family): number => {
    for (const pool of leafPools(configuration.services[service]!)) {
      const up = pool.endpoints.find(
        (one) => isCandidate(one, family) && cellResult(table.health.cells[one.index]!) === Verdict.up,
      )
      if (up) return BEAT_MS + maxOf([0, ...endpoints[up.index]!.counting.map((i) => detectionMs(targets[i]!.check))])
    }
    return Number.POSITIVE_INFINITY
  }
  return ({ index }) => {
    const { endpoint, servedBy } = configuration.endpoints[index]!
    const family = endpoint.kind === 'ipv6' ? 'ipv6' : 'ipv4'
    return servedBy.reduce((least, service) => {
      if (!known[family].has(service)) known[family].set(service, find(service, family))
      return Math.min(least, known[family].get(service)!)
    }, Number.POSITIVE_INFINITY)
  }
}
