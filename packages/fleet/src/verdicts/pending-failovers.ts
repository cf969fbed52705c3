import { FAMILIES } from '@windrose/guarantees'
import {
  AWAITED_MAX,
  awaitedRiseMs,
  type Check,
  hasRoles,
  type ProbeTarget,
  probeRoundMs,
  TargetState,
  turnMs,
  whileAwaited,
} from '@windrose/health'
import type { EndpointHealth } from '@windrose/steering'
import { type Endpoint, type Family, healthOf, isCandidate, isDrained, type Service } from '@windrose/steering'
import { addMs, earlierOf, maxOf } from '@windrose/system'
import { type EndpointIndex, type IndexedEndpoint, stateOn } from '../table/endpoint-index.ts'
import { answersByTier } from './failback-pools.ts'
import { ejectedUntil } from './records/move.ts'
import { type FamilyRecord, familyFailure, type PendingFailover, UNSCHEDULED } from './records/pool-record.ts'
import type { HealthRecords } from './records/records.ts'
import type { VerdictInputs } from './write-table.ts'

/**
 * Delays the failovers that a person would have to undo. With `failback: manual`, a failed pool keeps its clients until it is clear that it
 * fails alone (H14).
 *
 * Tiers that share a fault are probed at different moments, so their verdicts fall and rise seconds apart. One answer with the standby
 * in these seconds would be a failover that only an operator can undo. So the failover is pending until a later tier has been better
 * for a whole round of probes. A probe that passes at the pool, or fails at that tier, begins another round. Then the later tier
 * serves, and `ManualFailback` holds the pool. Checks with a long interval probe more often meanwhile, so a round takes seconds.
 */
export class PendingFailovers {
  readonly #records: HealthRecords
  /** The services that have changed, or have a pending failover. */
  readonly #watched = new Set<number>()
  readonly #awaited = new Set<string>()

  constructor(records: HealthRecords) {
    this.#records = records
  }

  /** The ids of the targets that must be probed more often than their checks say. */
  get awaited(): readonly string[] {
    return [...this.#awaited]
  }

  /** Prepares for another configuration. */
  reset(): void {
    this.#watched.clear()
  }

  /** Notes an endpoint with a new cell. */
  noteChange({ endpoint, service, manualFailback }: EndpointIndex['configuration']['endpoints'][number]): void {
    const { pool, family } = this.#records.of(endpoint)
    if (manualFailback || pool[family].failover !== undefined) this.#watched.add(service)
  }

  /**
   * Begins, puts off and ends the pending failovers. Call it after the records of the pools were updated. Returns the endpoints whose cells
   * must be written again.
   */
  update(endpointIndex: EndpointIndex, situation: VerdictInputs): readonly Endpoint[] {
    const services = [...this.#watched].map((index) => endpointIndex.configuration.services[index]!)
    this.#watched.clear()
    this.#awaited.clear()
    return services.flatMap((service) =>
      service.pools.flatMap((_, position) =>
        FAMILIES.flatMap((family) => this.#update({ service, position, family, endpointIndex, situation })),
      ),
    )
  }

  #update(context: PoolFamily): readonly Endpoint[] {
    const { service, position, family } = context
    const { nested, siteName, endpoints } = service.pools[position]!
    if (nested !== undefined) return []
    const record = this.#records.poolAt(service, siteName)!
    const failover = familyFailure(record[family]) && this.#next(record[family], context)
    if (failover !== undefined) this.#watched.add(service.index)
    if (failover?.at === record[family].failover?.at) return []
    record[family] = { ...record[family], failover }
    return endpoints
  }

  #next(own: FamilyRecord, context: PoolFamily): PendingFailover | undefined {
    const { service, position, family, endpointIndex, situation } = context
    const { now } = situation
    const { health } = endpointIndex.table
    const dead = findDead(context)
    const checks = dead
      .flatMap((endpoint) => probedTargets(endpoint, endpointIndex))
      .map((i) => endpointIndex.targets[i]!.check)
    // A cluster with roles has chosen its active machine itself.
    if (checks.length === 0 || checks.some(hasRoles)) return undefined
    const hadClients = own.failover !== undefined || (own.okUntil === now && ejectedUntil(own.move) <= now)
    if (!isInLine(context, hadClients)) return undefined

    const table = { ...endpointIndex.table, health: { ...health, failsOverAtOnce: true } }
    const better = answersByTier(service, position, family, { ...endpointIndex, table }).flatMap(({ later }) => later)
    if (better.length === 0) return UNSCHEDULED
    if (!hadClients) return undefined
    // A dead tier is better only than a silent one (C2), and it may just be slower to fall silent too.
    if (better.map(({ index }) => healthOf(health, index)).every((cell) => cell.state === 'down' && !cell.isDisputed))
      return dead.some((endpoint) => this.#records.of(endpoint).absence === 'provisional') ? UNSCHEDULED : undefined

    const failed = findPacingTargets(dead, context).map(({ check }) => check)
    const theirs = findPacingTargets(better, context).map(({ check }) => check)
    const checkMs = maxOf(failed.map(turnMs))
    const ownMs = maxOf(failed.map(probeRoundMs))
    const roundOf = this.#await(dead, better, context)
      ? (check: Check) => probeRoundMs(whileAwaited(check))
      : probeRoundMs
    // A standby with slow probes must not keep the clients at a dead pool for minutes.
    const theirsMs = Math.min(checkMs, maxOf(theirs.map(roundOf)))
    const roundEndsAt = addMs(now, Math.max(theirsMs, maxOf(failed.map(roundOf))))
    const { at, latestAt, roundMs } = own.failover ?? UNSCHEDULED
    // When a quick check rises, a slow one may keep the pool down only because it has not probed since the failure ended.
    if (ownMs > roundMs) return { at: roundEndsAt, latestAt: addMs(roundEndsAt, checkMs), roundMs: ownMs }
    const hasJustRisen = better.some((endpoint) => this.#records.of(endpoint).memory.turnedAt === now)
    const endsAt = earlierOf(roundEndsAt, hasJustRisen || mayTurn(dead, better, context) ? latestAt : at)
    // Other vantages report a verdict at once, but a first success only later. So their verdicts get the time to rise.
    const riseMs = isSeenHere(dead, context) ? 0 : maxOf(failed.map(awaitedRiseMs))
    return now < addMs(endsAt, riseMs) ? { at: endsAt, latestAt, roundMs } : undefined
  }

  /**
   * Asks for more frequent probes of these endpoints. Each check that keeps the pool down must get the chance to pass. At the later tier,
   * one check shows a shared fault. Returns false if the list has no room for their targets.
   */
  #await(dead: readonly Endpoint[], better: readonly Endpoint[], context: PoolFamily): boolean {
    const { endpointIndex, situation } = context
    const down = dead
      .flatMap((endpoint) => probedTargets(endpoint, endpointIndex))
      .flatMap((i) => (situation.states[0]![i] === TargetState.down ? endpointIndex.targets[i]! : []))
    const slow = [...down, ...findPacingTargets(better, context)].filter(
      ({ check }) => whileAwaited(check).intervalMs < check.intervalMs,
    )
    const added = new Set(slow.map(({ id }) => id).filter((id) => !this.#awaited.has(id)))
    if (this.#awaited.size + added.size > AWAITED_MAX) return false
    for (const id of added) this.#awaited.add(id)
    return true
  }
}

/** Whether the latest probes contradict the verdicts. */
function mayTurn(dead: readonly Endpoint[], better: readonly Endpoint[], context: PoolFamily): boolean {
  const { endpoints } = context.endpointIndex
  const { states, failureOf, hasFailed } = context.situation
  // After a start, an endpoint that has failed every probe has no vote yet.
  const isFailing = (endpoint: IndexedEndpoint): boolean => {
    const state = stateOn(endpoint, states[0]!)
    return state === TargetState.failing || (state === TargetState.none && endpoint.counting.some(hasFailed))
  }
  return (
    dead.some(({ index }) => endpoints[index]!.counting.some((i) => failureOf(i)?.isRecovering)) ||
    better.some(({ index }) => isFailing(endpoints[index]!))
  )
}

/** Whether this server's own probes find all these endpoints down. Only its own details have times. */
function isSeenHere(dead: readonly Endpoint[], { endpointIndex: { endpoints }, situation }: PoolFamily): boolean {
  return dead.every(({ index }) =>
    endpoints[index]!.counting.some((i) => situation.failureOf(i)?.failedAt !== undefined),
  )
}

/** The addresses of one family in one pool, at one step. */
interface PoolFamily {
  readonly service: Service
  readonly position: number
  readonly family: Family
  readonly endpointIndex: EndpointIndex
  readonly situation: VerdictInputs
}

/** The endpoints that could keep their clients. */
function findDead({
  service,
  position,
  family,
  endpointIndex: { configuration, table },
}: PoolFamily): readonly Endpoint[] {
  return service.pools[position]!.endpoints.filter(
    (endpoint) =>
      isCandidate(endpoint, family) &&
      configuration.endpoints[endpoint.index]!.manualFailback &&
      mayKeepClients(healthOf(table.health, endpoint.index)),
  )
}

/** Whether an endpoint may keep its clients while a failover is pending. Those that a partial drain leaves there wait as all clients do. */
function mayKeepClients(cell: EndpointHealth): boolean {
  return cell.state === 'down' && !cell.isForced && !isDrained(cell)
}

/**
 * Whether a pool is the one that some clients would get; an idle standby is not. A pool that `hadClients` does not lose them to a later
 * tier yet, nor for good to a drained pool.
 */
function isInLine({ service, position, family, endpointIndex }: PoolFamily, hadClients: boolean): boolean {
  const own = new Set(service.pools[position]!.endpoints.map(({ index }) => index))
  const isOut = ({ index }: Endpoint): boolean => isDrained(healthOf(endpointIndex.table.health, index))
  return answersByTier(service, position, family, endpointIndex).some(
    ({ answered, later }) =>
      answered.some(({ index }) => own.has(index)) || (hadClients && (later.length > 0 || answered.some(isOut))),
  )
}

/** The target of each endpoint's quickest check, among those that are down if any is. A slow one beside it delays nothing. */
function findPacingTargets(
  some: readonly Endpoint[],
  { endpointIndex, situation }: PoolFamily,
): readonly ProbeTarget[] {
  const { targets } = endpointIndex
  return some.flatMap((endpoint) => {
    const probed = probedTargets(endpoint, endpointIndex)
    const down = probed.filter((i) => situation.states[0]![i] === TargetState.down)
    const pacing = (down.length > 0 ? down : probed).map((i) => targets[i]!)
    return pacing.sort((a, b) => probeRoundMs(a.check) - probeRoundMs(b.check)).slice(0, 1)
  })
}

function probedTargets({ index }: Endpoint, { endpoints, targets }: EndpointIndex): readonly number[] {
  return endpoints[index]!.counting.filter((i) => targets[i]!.check.type !== 'push')
}
