import { teamsIn } from '@windrose/config'
import {
  evaluateRule,
  explainPush,
  isErrorResponse,
  isUpState,
  leavesOf,
  mayVote,
  type TargetDetail,
  TargetState,
} from '@windrose/health'
import { type Override, rankOverrides } from '@windrose/overrides'
import type { EndpointHealth } from '@windrose/steering'
import { cellVerdict, healthOf, isDrained, Verdict } from '@windrose/steering'
import { NO_END } from '@windrose/system'
import { formatSpan } from '@windrose/text'
import { type IndexedEndpoint, stateOn } from '../table/endpoint-index.ts'
import { isPassiveOn } from '../votes/passive-votes.ts'
import { verdictOfState } from './endpoint-cell.ts'
import type { FleetView } from './fleet-view.ts'
import { avoidedUntil } from './records/endpoint-record.ts'
import { isPartialMove } from './records/move.ts'

/** The state of an endpoint, for people. */
export interface EndpointReport {
  readonly id: string
  /** The verdict that steering uses. */
  readonly verdict: Verdict
  /** What the checks report now, before flapping and overrides. */
  readonly checks: Verdict
  /** When the verdict of the checks last changed, in epoch milliseconds; undefined if unknown. */
  readonly since: number | undefined
  readonly reason: string
  /** Whether the `reason` only names who has voted so. The reason of another place arrives later than its vote. */
  readonly awaitsReason: boolean
  readonly isDrained: boolean
  readonly isDegraded: boolean
  /** A check fails with a response, such as status 502, and not by a refusal or a timeout. */
  readonly respondsWithError: boolean
  readonly override: Override | undefined
  readonly cell: EndpointHealth
  /** The latency of successful probes, from the same source as `reason`. */
  readonly latencyMs: number | undefined
  /** The processes that disagree with the common verdict. */
  readonly disagreeing: readonly Disagreement[]
  /** What each voting process reports, this server first. */
  readonly seen: () => readonly ReportedState[]
}

/** A process whose result differs from the common verdict. */
export interface Disagreement {
  readonly vantage: string
  readonly name: string
  readonly verdict: Verdict
  readonly reason: string
}

/** An endpoint as one process sees it. */
export interface ReportedState extends Disagreement {
  readonly isPassive?: true
  readonly latencyMs: number | undefined
}

/** Creates a function that reports on endpoints. The data of peers is read once for all endpoints. */
export function createReporter(fleet: FleetView): (endpoint: IndexedEndpoint) => EndpointReport {
  const { endpointIndex, overrides, verdicts, votes, pushes, clock } = fleet
  const { health } = endpointIndex.table
  const now = clock.now()
  const overrideOf = rankOverrides(overrides.inForce, clock.timeMs(), teamsIn(endpointIndex.configuration))
  const voters = fleet.voters().map((voter) => {
    const details = fleet.details(voter.key)
    /** Undefined if the newest detail belongs to an earlier result. */
    const detailOf = (position: number): TargetDetail | undefined => {
      const { id, check } = endpointIndex.targets[position]!
      const detail = mayVote(voter.vantage, check) ? details(position) : undefined
      const hasSameRole = (detail?.isPassive === true) === voter.passive.has(id)
      return hasSameRole && detail?.isUp === isUpState(voter.states[position]!) ? detail : undefined
    }
    return { ...voter, detailOf }
  })
  const states = pushes.overlay(endpointIndex, votes.global, now, verdicts)

  const explain = (
    endpoint: IndexedEndpoint,
    detailOf: (position: number) => string | undefined,
    row: Uint8Array,
  ): string => {
    if (endpoint.rule.kind === 'group' && endpoint.rule.failure !== undefined) return endpoint.rule.failure
    const leaves = leavesOf(endpoint.rule).filter(({ observe }) => !observe)
    if (leaves.length === 0) return 'no checks'
    const state = stateOn(endpoint, row)
    const deciding = leaves.find(
      ({ target }) => evaluateRule(endpoint.rule, () => row[endpoint.positions.get(target)!] as TargetState) === state,
    )
    // The check that fails says more than one that is passive.
    const down = leaves.filter(({ target }) => row[endpoint.positions.get(target)!] === TargetState.down)
    const isHidden = deciding !== undefined && votes.passive.has(deciding.target)
    const leaf = (isHidden && down.find(({ target }) => !votes.passive.has(target))) || (deciding ?? leaves[0]!)
    const reason = detailOf(endpoint.positions.get(leaf.target)!) ?? NO_RESULT
    return leaves.length === 1 ? reason : `${leaf.check}: ${reason}`
  }

  const findDisagreeing = (endpoint: IndexedEndpoint): readonly Disagreement[] => {
    const { counting } = endpoint
    // There may be half a million results. Most agree with the common one and need no closer check.
    const doubters = voters.filter(({ states: published }) =>
      counting.some((i) => (published[i]! ^ states[i]!) & 1 && published[i] !== TargetState.none),
    )
    const together = stateOn(endpoint, states)
    return doubters.flatMap(({ vantage, name, states: published, detailOf }) => {
      const state = stateOn(endpoint, published)
      if (state === TargetState.none || verdictOfState(state) === verdictOfState(together)) return []
      const reason = explain(endpoint, (position) => detailOf(position)?.reason, published)
      return [{ vantage, name, verdict: verdictOfState(state), reason }]
    })
  }

  const seeAll = (endpoint: IndexedEndpoint): readonly ReportedState[] =>
    voters.map(({ vantage, name, states: published, passive, detailOf }) => ({
      vantage,
      name,
      ...(isPassiveOn(endpoint, published, passive) && { isPassive: true }),
      verdict: verdictOfState(stateOn(endpoint, published)),
      reason: explain(
        endpoint,
        (i) => (mayVote(vantage, endpointIndex.targets[i]!.check) ? detailOf(i)?.reason : NOT_NAMED),
        published,
      ),
      latencyMs: latencyOf(endpoint, detailOf),
    }))

  return (endpoint) => {
    const cell = healthOf(health, endpoint.index)
    const memory = verdicts.memoryOf(endpoint.id)
    const override = overrideOf(endpoint.id)
    const isForced = override !== undefined && override.action !== 'drain'
    /** The detail of a target, from a peer that agrees with the common verdict, or from the target itself if it pushes. */
    const detailAt = (position: number): (TargetDetail & { readonly awaitsReason?: true }) | undefined => {
      const { id, check } = endpointIndex.targets[position]!
      const isUp = isUpState(states[position]!)
      if (check.type === 'push') {
        const push = pushes.of(id)
        return { isUp, reason: explainPush(push, check.ttlMs, now), degraded: push?.status === 'warning' }
      }
      const verdict = verdictOfState(states[position] as TargetState)
      const agreeing = voters.filter(
        ({ states: published, passive }) =>
          verdictOfState(published[position] as TargetState) === verdict &&
          (verdict !== Verdict.down || passive.has(id) === votes.passive.has(id)),
      )
      for (const { detailOf } of agreeing) {
        const detail = detailOf(position)
        if (detail !== undefined) return detail
      }
      const [first] = states[position] === TargetState.none ? [] : agreeing
      return first && { isUp, reason: `seen by ${first.vantage}/${first.name}`, awaitsReason: true }
    }
    const published = verdictOfState(stateOn(endpoint, states))
    let hasResult = true
    let awaitsReason = false
    const reasonAt = (position: number): string | undefined => {
      const detail = detailAt(position)
      hasResult = detail !== undefined
      awaitsReason = detail?.awaitsReason === true
      return detail?.reason
    }
    const unreliable = published === Verdict.up ? explainUnreliable({ verdicts, endpointIndex }, endpoint) : undefined
    const reason = unreliable ?? explain(endpoint, reasonAt, states)
    const observed = leavesOf(endpoint.rule).flatMap(({ check, target, observe }) => {
      const position = endpoint.positions.get(target)!
      if (!observe || verdictOfState(states[position] as TargetState) !== Verdict.down || votes.passive.has(target))
        return []
      return `; observed check ${check} fails: ${detailAt(position)?.reason ?? NO_RESULT}`
    })
    const { isStarting } = endpointIndex.configuration.endpoints[endpoint.index]!
    if (isStarting) observed.push('; on standby, because its source has not reported it as ready yet')
    const isKept = published !== verdictOfState(memory.verdict) && endpoint.counting.length > 0
    return {
      id: endpoint.id,
      verdict: cellVerdict(cell),
      checks: verdictOfState(memory.verdict),
      since: Number.isFinite(memory.turnedAt) ? clock.timeMs() - (now - memory.turnedAt) : undefined,
      reason: isForced
        ? `forced ${override.action} by ${override.author}: ${override.reason}`
        : `${isKept ? explainKept(reason, hasResult, verdicts.records.find(endpoint.id)?.unvotedSince, now) : reason}${observed.join('')}`,
      awaitsReason,
      isDrained: isDrained(cell),
      override,
      cell,
      // Computed when needed: when a site fails, only the reasons of its endpoints are.
      get isDegraded() {
        return unreliable !== undefined || endpoint.counting.some((position) => detailAt(position)?.degraded === true)
      },
      get respondsWithError() {
        return endpoint.counting.some((position) => {
          const detail = detailAt(position)
          // Other places may outvote this server seconds before their reasons arrive, and the page does not wait for those.
          if (detail?.awaitsReason) return fleet.details()(position)?.hasErrorResponse === true
          return detail?.isUp === false && !detail.isPassive && isErrorResponse(detail.reason)
        })
      },
      get latencyMs() {
        return latencyOf(endpoint, detailAt)
      },
      get disagreeing() {
        return findDisagreeing(endpoint)
      },
      seen: () => seeAll(endpoint),
    }
  }
}

/**
 * Says why an endpoint is unreliable, if it is. A long report outlasts changes of the endpoints, so this needs the index that the report
 * began with.
 */
function explainUnreliable(
  { verdicts, endpointIndex }: Pick<FleetView, 'verdicts' | 'endpointIndex'>,
  { id, index }: IndexedEndpoint,
): string | undefined {
  const { endpoint } = endpointIndex.configuration.endpoints[index]!
  const own = verdicts.unreliable.endpoints.get(id)
  const effect = verdicts.unreliable.isLeftOut(id) ? '; left out of the answers' : ''
  if (own !== undefined) return `unreliable: ${describeFailures(own)}${effect}`
  const ofPool = verdicts.unreliable.avoidedFor(endpoint, 'early')
  if (ofPool !== undefined) return `its pool is unreliable: ${describeFailures(ofPool)}`
  const record = verdicts.records.find(id)
  if (record === undefined) return undefined
  const { move } = record.pool[record.family]
  if (isPartialMove(move)) return `its pool was unreliable, and sheds ${100 * move.to} % of its clients`
  return avoidedUntil(record) === NO_END ? 'it was unreliable, and waits for its clients to return' : undefined
}

const NO_RESULT = 'no result yet'
const NOT_NAMED = 'not among the vantages of the check'

/** The reason of a verdict that the checks do not back at the moment. `reason` is what they report. */
function explainKept(reason: string, hasResult: boolean, noDataSince: number | undefined, now: number): string {
  if (noDataSince === undefined) return `keeping the last verdict (latest check: ${reason})`
  return `stale: no data for ${formatSpan(now - noDataSince)}${hasResult ? ` (${reason})` : ''}`
}

/** The latency of the first target that has one. */
function latencyOf(
  { counting }: IndexedEndpoint,
  detailOf: (position: number) => TargetDetail | undefined,
): number | undefined {
  return counting.map((position) => detailOf(position)?.latencyMs).find((ms) => ms !== undefined)
}

/**
 * Puts a percentage of failed probes into words. The share comes from a few dozen probes, so it is rounded. It outlasts the failures by
 * minutes.
 */
export function describeFailures(percent: number): string {
  if (percent < 5) return 'many of its probes lost packets recently, but under 5 % failed'
  return `about ${5 * Math.round(percent / 5)} % of its probes failed recently`
}
