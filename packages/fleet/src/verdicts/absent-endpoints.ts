import { leafPools } from '@windrose/guarantees'
import {
  detectionMs,
  evaluateRule,
  isAlive,
  isUnready,
  isUpState,
  type TargetDetail,
  TargetState,
  unmarked,
} from '@windrose/health'
import { type Endpoint, type Family, healthOf, isCandidate, presentResult, Verdict } from '@windrose/steering'
import { BEAT_MS, elapsedMs, type LivedTime, LONG_AGO, maxOf } from '@windrose/system'
import type { EndpointIndex, IndexedEndpoint } from '../table/endpoint-index.ts'
import { endpointFamily } from '../table/endpoint-index.ts'
import { lacksContact } from '../votes/contact.ts'
import type { EndpointRecord } from './records/endpoint-record.ts'
import type { VerdictInputs } from './write-table.ts'

interface Watched {
  row: number
  /** Since when it has not been up. */
  readonly since: LivedTime
  /** Undefined while the reason of its failure has not arrived. */
  isSilent?: boolean | undefined
  /** Whether those who vote it down get no packet back, whatever the others see. */
  failsSilently?: boolean | undefined
  /** When it last failed so while another endpoint was up. Undefined if it has been seen up since, or all others are silent too. */
  leftAt?: LivedTime | undefined
  /** Since when it has been silent while another endpoint responds. */
  aloneSince?: LivedTime | undefined
}

/**
 * Finds the endpoints at which no machine seems to be. `serve_all` suspects the checks, and these give no reason for that:
 *
 *   never up      it has failed every probe, as a spare address or a typo does. If it responds, the check may be what is wrong,
 *                 above all after a sign of life. The 429 of a limit is no failed probe, so such an endpoint is only unknown
 *   unreachable   it sends no packet back, as a burnt site does, while another endpoint responds
 *
 * An unreachable endpoint is left out at once if the other one is up. Otherwise that takes SILENT_MS, so that overload does not chase
 * clients from site to site. It stays out until it responds. An "up" from before the other one failed is no such response: it may
 * be the last vote of a process that has stopped.
 *
 * The check of a template may not fit an application, and then only readiness tells the clusters apart. So an endpoint that is not
 * ready is *outranked* while a ready one fails its checks but responds.
 */
export class AbsentEndpoints {
  /** The endpoints that are not up. */
  readonly #watched = new Map<EndpointRecord, Watched>()
  #lookedAt = LONG_AGO

  /** Call it whenever an endpoint may have another verdict or row. */
  note({ index: row }: IndexedEndpoint, record: EndpointRecord, now: LivedTime): void {
    if (isAlive(record.memory)) {
      record.absence = undefined
      record.response = undefined
      record.isOutranked = false
      this.#watched.delete(record)
    } else this.#watched.set(record, { since: now, ...this.#watched.get(record), row })
  }

  /** Reads the reasons of failures. Returns the endpoints that have become absent or outranked, or no longer are. */
  update(
    endpointIndex: EndpointIndex,
    rows: readonly EndpointRecord[],
    situation: VerdictInputs,
  ): readonly IndexedEndpoint[] {
    const { size } = this.#watched
    if (size > FEW && elapsedMs(this.#lookedAt, situation.now) < size * REST_MS) return []
    this.#lookedAt = situation.now
    const { endpoints } = endpointIndex
    for (const [record, watched] of this.#watched) {
      if (rows[watched.row] === record) readFailures(watched, endpoints[watched.row]!, situation)
      else this.#watched.delete(record)
    }
    const responds = (row: number): boolean => !this.#watched.get(rows[row]!)?.isSilent && !rows[row]!.absence
    const isHeard = (row: number): boolean => !this.#watched.get(rows[row]!)?.failsSilently && !rows[row]!.absence
    const responderFor = findResponders(endpointIndex, responds)
    const refugeFor = findResponders(endpointIndex, isHeard)
    const context = { endpointIndex, situation, responderFor, refugeFor }
    const isOutranked = findOutranked(endpointIndex, (row) => this.#watched.get(rows[row]!)?.isSilent === false)
    // All are judged by what the others were before this look.
    const found = [...this.#watched].map(([record, watched]) => ({
      record,
      row: watched.row,
      absence: findAbsence(record, watched, context),
      response: findResponse(endpoints[watched.row]!, record, situation),
      isOutranked: isOutranked(watched.row),
    }))
    const changed = found.filter(
      ({ record, absence, response, isOutranked }) =>
        !absence !== !record.absence || response !== record.response || isOutranked !== record.isOutranked,
    )
    for (const { record, row: _, ...facts } of found) Object.assign(record, facts)
    return changed.map(({ row }) => endpoints[row]!)
  }
}

function findAbsence(
  { memory, absence }: EndpointRecord,
  watched: Watched,
  context: AbsenceContext,
): EndpointRecord['absence'] {
  const { contact, now } = context.situation
  const endpoint = context.endpointIndex.endpoints[watched.row]!
  if (memory.verdict === TargetState.none) {
    if (failsUnvoted(endpoint, watched, context)) return absence ?? 'sure'
    return endpoint.counting.some((position) => isLimit(context.situation.failureOf(position))) ? undefined : absence
  }
  // The report of a source makes an endpoint down that has never been up, and without votes it stays so.
  if ((absence || isUnready(endpoint.rule)) && failsUnvoted(endpoint, watched, context)) return absence ?? 'sure'
  if (watched.isSilent === undefined) return absence
  const refuge = watched.failsSilently && !lacksContact(contact) ? context.refugeFor(endpoint) : undefined
  if (refuge?.isUp) watched.leftAt = now
  else if (refuge === undefined || isSeenUpAfter(watched.leftAt, endpoint, context.situation))
    watched.leftAt = undefined
  else if (!watched.isSilent && watched.leftAt !== undefined) return 'provisional'
  const responder = watched.isSilent && !lacksContact(contact) ? context.responderFor(endpoint) : undefined
  watched.aloneSince = responder && (watched.aloneSince ?? now)
  if (watched.isSilent && absence === 'sure') return absence
  // If all fall silent together, the probes are probably blocked, and clients should keep their usual sites.
  if (responder === undefined) return undefined
  const aloneMs = elapsedMs(watched.aloneSince ?? now, now)
  const isAbsent = absence || watched.leftAt !== undefined || aloneMs >= SILENT_MS
  if (!isAbsent) return undefined
  return aloneMs < responder.lagMs ? 'provisional' : 'sure'
}

const SILENT_MS = 30_000

/** The number of endpoints above which each one delays the next pass by REST_MS. That keeps the main thread free. */
const FEW = 200
const REST_MS = 0.2

interface AbsenceContext {
  readonly endpointIndex: EndpointIndex
  readonly situation: VerdictInputs
  readonly responderFor: (endpoint: IndexedEndpoint) => Responder | undefined
  /** The same without the endpoints that respond only by an outvoted "up". */
  readonly refugeFor: AbsenceContext['responderFor']
}

interface Responder {
  readonly isUp: boolean
  /** If it had fallen silent, its checks would show that within this time. */
  readonly lagMs: number
}

function readFailures(watched: Watched, { counting }: IndexedEndpoint, { seenUp, failureOf }: VerdictInputs): void {
  const failures = counting.flatMap((position) => failureOf(position) ?? [])
  const failsSilently = failures.length === 0 ? undefined : failures.every((failure) => failure.isSilent)
  watched.isSilent = counting.some((position) => isUpState(seenUp[position]!)) ? false : failsSilently
  watched.failsSilently = failsSilently ?? watched.failsSilently
}

function isSeenUpAfter(time: LivedTime | undefined, { counting }: IndexedEndpoint, situation: VerdictInputs): boolean {
  const { seenUp, seenUpAt } = situation
  return time !== undefined && counting.some((position) => isUpState(seenUp[position]!) && seenUpAt(position) > time)
}

/**
 * How an endpoint responds that has never been up. An error in one check outweighs a sign of life in another: a proxy redirects
 * also for a dead application. While no failure is known, as after a change of the check, what was known stays.
 */
function findResponse(
  { counting }: IndexedEndpoint,
  { memory, response }: EndpointRecord,
  { failureOf }: VerdictInputs,
): EndpointRecord['response'] {
  if (memory.verdict !== TargetState.none) return undefined
  const failures = counting.flatMap((position) => failureOf(position) ?? [])
  if (failures.length === 0) return response
  if (failures.some(({ hasResponded, showsLife }) => hasResponded && !showsLife)) return 'error'
  return failures.some(({ showsLife }) => showsLife) ? 'life' : undefined
}

/** Whether the probes get status 429, which is neither a pass nor a failure. */
function isLimit(detail: TargetDetail | undefined): boolean {
  return detail?.showsLife === true && !detail.hasFailed
}

/** Whether an endpoint fails by the checks on which nobody votes. A push fails if none has come for its whole ttl. */
function failsUnvoted({ rule, positions }: IndexedEndpoint, { since }: Watched, context: AbsenceContext): boolean {
  const { states, failureOf, now } = context.situation
  const state = evaluateRule(unmarked(rule), ({ target }) => {
    const position = positions.get(target)!
    const { check } = context.endpointIndex.targets[position]!
    if (states[0]![position] !== TargetState.none) return TargetState.none
    if (check.type === 'push') return elapsedMs(since, now) >= check.ttlMs ? TargetState.down : TargetState.none
    const failure = failureOf(position)
    return failure === undefined || isLimit(failure) ? TargetState.none : TargetState.down
  })
  return state === TargetState.down
}

/** Finds an endpoint of the same family and of a common service that is up, or else one that is down and `responds`. */
function findResponders(
  { configuration, endpoints, targets, table }: EndpointIndex,
  responds: (row: number) => boolean,
): AbsenceContext['responderFor'] {
  const known = { ipv4: new Map<number, Responder[]>(), ipv6: new Map<number, Responder[]>() }
  const resultOf = ({ index }: Endpoint): Verdict => presentResult(healthOf(table.health, index))
  const find = (service: number, family: Family): Responder[] => {
    const all = leafPools(configuration.services[service]!).flatMap((pool) =>
      pool.endpoints.filter((endpoint) => isCandidate(endpoint, family)),
    )
    const up = all.find((endpoint) => resultOf(endpoint) === Verdict.up)
    const found = up ?? all.find((endpoint) => resultOf(endpoint) === Verdict.down && responds(endpoint.index))
    if (found === undefined) return []
    const times = endpoints[found.index]!.counting.map((i) => detectionMs(targets[i]!.check))
    return [{ isUp: up !== undefined, lagMs: BEAT_MS + maxOf([0, ...times]) }]
  }
  return ({ index }) => {
    const { endpoint, servedBy } = configuration.endpoints[index]!
    const family = endpointFamily(endpoint)
    const found = servedBy.flatMap((service) => {
      return known[family].getOrInsertComputed(service, () => find(service, family))
    })
    return found.find(({ isUp }) => isUp) ?? found[0]
  }
}

/** Whether an endpoint is not ready, while a ready one of the same family and of a common service `failsButResponds`. */
function findOutranked(
  { configuration, endpoints }: EndpointIndex,
  failsButResponds: (row: number) => boolean,
): (row: number) => boolean {
  const known = { ipv4: new Map<number, boolean>(), ipv6: new Map<number, boolean>() }
  const find = (service: number, family: Family): boolean =>
    leafPools(configuration.services[service]!).some((pool) =>
      pool.endpoints.some(
        (endpoint) =>
          isCandidate(endpoint, family) &&
          failsButResponds(endpoint.index) &&
          !isUnready(endpoints[endpoint.index]!.rule),
      ),
    )
  return (row) => {
    if (!isUnready(endpoints[row]!.rule)) return false
    const { endpoint, servedBy } = configuration.endpoints[row]!
    const family = endpointFamily(endpoint)
    return servedBy.some((service) => {
      return known[family].getOrInsertComputed(service, () => find(service, family))
    })
  }
}
