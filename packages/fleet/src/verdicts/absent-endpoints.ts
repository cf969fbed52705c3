import { leafPools } from '@windrose/guarantees'
import { BEAT_MS, detectionMs, evaluateRule, isUnready, isUpState, TargetState, unmarked } from '@windrose/health'
import { cellResult, type Endpoint, type Family, isCandidate, Verdict } from '@windrose/steering'
import { maxOf } from '@windrose/system'
import { lacksContact } from '../contact.ts'
import type { Situation } from '../table/write-table.ts'
import type { EndpointIndex, IndexedEndpoint } from './endpoint-index.ts'
import { familyOf } from './pool-history.ts'

interface Watched {
  row: number
  /** Down, or none before the first verdict. */
  verdict: TargetState
  /** Since when it has not been up, in milliseconds of LivedClock. */
  readonly since: number
  /** Undefined while the reason of its failure has not arrived. */
  isSilent?: boolean | undefined
  /** Since when it has been silent while another endpoint responds. */
  aloneSince?: number | undefined
  /** It is left out, but the others may have fallen silent with it, and only be slower to show that. */
  isProvisional?: boolean
}

/**
 * Finds the endpoints at which no machine seems to be. `serve_all` suspects the checks, and these give no reason for that:
 *
 *   never up      it has failed every probe, as a spare address or a typo does
 *   unreachable   it sends no packet back, as a burnt site does, while another endpoint responds
 *
 * An unreachable endpoint is left out at once if the other one is up. Otherwise that takes SILENT_MS, so that overload does not chase
 * clients from site to site. It stays out until it responds.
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
    return [...this.#absent].filter((id) => this.#watched.get(id)?.isProvisional !== true)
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
    else this.#watched.set(id, { row, verdict, since: now })
  }

  /** Reads the reasons of failures. Returns the endpoints that have become absent, or no longer are. */
  look(endpointIndex: EndpointIndex, situation: Situation): readonly IndexedEndpoint[] {
    const { size } = this.#watched
    if (size > FEW && situation.now - this.#lookedAt < size * REST_MS) return []
    this.#lookedAt = situation.now
    for (const id of this.#absent) if (!this.#watched.has(id)) this.#absent.delete(id)
    for (const [id, watched] of this.#watched) {
      const endpoint = endpointIndex.endpoints[watched.row]
      if (endpoint?.id === id) watched.isSilent = isSilent(endpoint, situation)
      else this.forget(id)
    }
    const responds = (id: string): boolean => this.#watched.get(id)?.isSilent !== true && !this.has(id)
    const look = { endpointIndex, situation, responderFor: findResponders(endpointIndex, responds) }
    const changed = [...this.#watched].flatMap(([id, watched]) => {
      const endpoint = endpointIndex.endpoints[watched.row]!
      return this.#isAbsent(endpoint, watched, look) === this.has(id) ? [] : endpoint
    })
    for (const { id } of changed) if (!this.#absent.delete(id)) this.#absent.add(id)
    return changed
  }

  #isAbsent(endpoint: IndexedEndpoint, watched: Watched, look: Look): boolean {
    const { contact, now } = look.situation
    const wasAbsent = this.has(endpoint.id)
    if (watched.verdict === TargetState.none) return wasAbsent || failsUnvoted(endpoint, watched, look)
    // The report of a source makes an endpoint down that has never been up, and without votes it stays so.
    if ((wasAbsent || isUnready(endpoint.rule)) && failsUnvoted(endpoint, watched, look)) return true
    if (watched.isSilent === undefined) return wasAbsent
    const isCut = lacksContact(contact)
    const responder = watched.isSilent && !isCut ? look.responderFor(endpoint) : undefined
    if (responder === undefined) {
      watched.aloneSince = undefined
      // If all fall silent together, the probes are probably blocked, and clients should keep their usual sites.
      return wasAbsent && watched.isSilent && watched.isProvisional !== true
    }
    watched.aloneSince ??= now
    if (!wasAbsent || watched.isProvisional) watched.isProvisional = now - watched.aloneSince < responder.lagMs
    return wasAbsent || responder.isUp || now - watched.aloneSince >= SILENT_MS
  }
}

const SILENT_MS = 30_000

/** With more endpoints than FEW to read, each of them delays the next look by REST_MS. That keeps the main thread free. */
const FEW = 200
const REST_MS = 0.2

interface Look {
  readonly endpointIndex: EndpointIndex
  readonly situation: Situation
  readonly responderFor: (endpoint: IndexedEndpoint) => Responder | undefined
}

interface Responder {
  readonly isUp: boolean
  /** If it had fallen silent, its checks would show that within this time. */
  readonly lagMs: number
}

function isSilent({ counting }: IndexedEndpoint, { seenUp, failureOf }: Situation): boolean | undefined {
  if (counting.some((position) => isUpState(seenUp[position]!))) return false
  const failures = counting.flatMap((position) => failureOf(position) ?? [])
  return failures.length === 0 ? undefined : failures.every((failure) => failure.isSilent)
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

/** Finds an endpoint of the same family and of a common service that is up, or else one that is down and `responds`. */
function findResponders(
  { configuration, endpoints, targets, table }: EndpointIndex,
  responds: (id: string) => boolean,
): Look['responderFor'] {
  const known = { ipv4: new Map<number, Responder[]>(), ipv6: new Map<number, Responder[]>() }
  const resultOf = ({ index }: Endpoint): Verdict => cellResult(table.health.cells[index]!)
  const find = (service: number, family: Family): Responder[] => {
    const all = leafPools(configuration.services[service]!).flatMap((pool) =>
      pool.endpoints.filter((one) => isCandidate(one, family)),
    )
    const up = all.find((one) => resultOf(one) === Verdict.up)
    const found = up ?? all.find((one) => resultOf(one) === Verdict.down && responds(one.id))
    if (found === undefined) return []
    const times = endpoints[found.index]!.counting.map((i) => detectionMs(targets[i]!.check))
    return [{ isUp: up !== undefined, lagMs: BEAT_MS + maxOf([0, ...times]) }]
  }
  return ({ index }) => {
    const { endpoint, servedBy } = configuration.endpoints[index]!
    const family = familyOf(endpoint)
    const found = servedBy.flatMap((service) => {
      if (!known[family].has(service)) known[family].set(service, find(service, family))
      return known[family].get(service)!
    })
    return found.find(({ isUp }) => isUp) ?? found[0]
  }
}
