import { teamsIn } from '@windrose/config'
import {
  changedPositions,
  type EndpointMemory,
  isAlive,
  isUnready,
  isUpState,
  type TargetIds,
  TargetState,
  updateMemory,
  withoutFall,
  withoutOwnDoubts,
} from '@windrose/health'
import { matchOverrides, type Override, rankOverrides } from '@windrose/overrides'
import { type Endpoint, type HealthTable, healthOf, isSameState } from '@windrose/steering'
import { earlierOf, type LivedTime, LONG_AGO, NO_END, trueUntil } from '@windrose/system'
import type { ProbeRequests } from '../replication/doubt-exchange.ts'
import { type EndpointIndex, type IndexedEndpoint, stateOn } from '../table/endpoint-index.ts'
import type { KnownVerdicts } from '../table/known-verdicts.ts'
import { findRemarked, isPassiveOn, settledStateOn } from '../votes/passive-votes.ts'
import { AbsentEndpoints } from './absent-endpoints.ts'
import { FirstFailures } from './first-failures.ts'
import { findHeld, putOnTrial } from './held-verdicts.ts'
import { findKeptOut, repairMs } from './kept-out.ts'
import { endWarmUp, followNewcomers, type PlacedEndpoint } from './newcomers.ts'
import { PendingFailovers } from './pending-failovers.ts'
import { ChangedPools } from './records/changed-pools.ts'
import {
  type EndpointRecord,
  isInMaintenance,
  isKeptOut,
  memoryIn,
  nextMaintenance,
  setMemory,
} from './records/endpoint-record.ts'
import { GLOBAL } from './records/pool-record.ts'
import type { HealthRecords } from './records/records.ts'
import { loadRecords, type RestoredRecords } from './records/saved-records.ts'
import type { SavedOverloads } from './unreliable/overloads.ts'
import { UnreliablePools } from './unreliable/unreliable-pools.ts'
import { UnvotedEndpoints } from './unvoted-endpoints.ts'
import { findChange, type VerdictChange } from './verdict-change.ts'
import { type EndpointFacts, type VerdictInputs, watchPlannedChanges, writeEndpoint } from './write-table.ts'

/** The records and the overloads from the state file. Overloads are about several pools, so no record has them. */
export type RestoredVerdicts = RestoredRecords & {
  readonly unreliable?: { readonly overloads?: SavedOverloads | undefined } | undefined
}

/** Turns check results into verdicts. It keeps the records of endpoints and pools up to date, and writes the table from them. */
export class Verdicts implements KnownVerdicts {
  readonly records: HealthRecords
  readonly failures: FirstFailures = new FirstFailures()
  readonly unreliable: UnreliablePools
  readonly #pools: ChangedPools
  readonly #failovers: PendingFailovers
  readonly #absent = new AbsentEndpoints()
  readonly #unvoted = new UnvotedEndpoints()
  /** By row: when to write an endpoint again although its results are the same. */
  readonly #dueAt: LivedTime[] = []
  #before: VerdictInputs | undefined
  #hasTrial = false

  constructor({ configuration }: EndpointIndex, saved: RestoredVerdicts, now: LivedTime) {
    this.records = loadRecords(configuration, saved, now)
    this.#failovers = new PendingFailovers(this.records)
    this.#pools = new ChangedPools(this.records)
    this.unreliable = new UnreliablePools(this.records, saved.unreliable?.overloads ?? {}, now)
  }

  /**
   * Updates the endpoints that may have changed since the last step. After `reset` it fills the whole table and returns no changes.
   * Adds the services whose answers may have changed to `moved`.
   */
  step(endpointIndex: EndpointIndex, situation: VerdictInputs, moved: Set<number>): readonly VerdictChange[] {
    this.failures.see(endpointIndex.list, situation.states[0]!, situation)
    const { health } = endpointIndex.table
    const isFirst = this.#before === undefined
    const changes: VerdictChange[] = []
    const teamOf = teamsIn(endpointIndex.configuration)
    const overrideOf = rankOverrides(situation.overrides, situation.timeMs, teamOf)
    const plannedOf = matchOverrides(situation.planned, teamOf)
    const keepsOut = findKeptOut(situation.overrides, situation.timeMs, teamOf)
    const write = ({ id, index }: Pick<IndexedEndpoint, 'id' | 'index'>): void => {
      const endpoint = endpointIndex.endpoints[index]!
      const configured = endpointIndex.configuration.endpoints[index]!
      const record = this.records.of(endpoint)
      const was = healthOf(health, index)
      const wasInMaintenance = isInMaintenance(record)
      const override = overrideOf(id)
      const judged = this.#update(endpoint, override !== undefined && keepsOut(id), endpointIndex, situation)
      const written = writeEndpoint(
        endpointIndex,
        judged,
        situation,
        this.#factsOf(configured.endpoint, override, plannedOf(id)),
      )
      this.#dueAt[index] = earlierOf(written.dueAt, record.maintenanceUntil ?? NO_END)
      const hasTurned = wasInMaintenance !== isInMaintenance(record)
      if (!written.isNew && !hasTurned) return
      const cell = healthOf(health, index)
      for (const service of configured.servedBy) moved.add(service)
      this.#failovers.noteChange(configured)
      const isDown = [GLOBAL, ...health.vantages].some((view) => memoryIn(record, view).verdict === TargetState.down)
      this.#pools.watchFalls(record.pool, configured, isDown)
      // The TTL of a failing endpoint shrinks every second, which is no reason to read a large pool again.
      if (hasTurned || !isSameState(was, cell)) this.#pools.touch(record.pool, configured)
      this.unreliable.noteChange(configured.endpoint, was, cell)
      const change = findChange(endpoint, was, cell)
      if (change !== undefined) changes.push(change)
    }
    for (const endpoint of this.#due(endpointIndex, situation)) write(endpoint)
    // These four depend on the new results of other endpoints.
    for (const endpoint of this.#absent.update(endpointIndex, this.records.rows, situation)) write(endpoint)
    for (const endpoint of this.#pools.step(endpointIndex, situation))
      if (this.#dueAt[endpoint.index] !== NO_END) write(endpoint)
    for (const endpoint of this.#failovers.update(endpointIndex, situation)) write(endpoint)
    for (const endpoint of this.unreliable.update(endpointIndex, situation)) {
      write(endpoint)
      // Incidents follow the epochs, and a confirmation changes no cell.
      for (const service of endpointIndex.configuration.endpoints[endpoint.index]!.servedBy) moved.add(service)
    }
    watchPlannedChanges(endpointIndex, situation.timeMs, moved)
    this.#before = { ...situation, scores: undefined }
    return isFirst ? [] : changes
  }

  /** Brings the record of an endpoint up to date. Returns the endpoint with the rule that counts for it now. */
  #update(
    endpoint: IndexedEndpoint,
    keepsOut: boolean,
    endpointIndex: EndpointIndex,
    situation: VerdictInputs,
  ): IndexedEndpoint {
    const record = this.records.of(endpoint)
    const { now } = situation
    const { memory, keptOutUntil } = record
    record.keptOutUntil = trueUntil(keepsOut, keptOutUntil, now)
    record.unreachedFrom = situation.unreached?.get(endpoint.id)
    const held = findHeld(endpoint, record)
    if (held === undefined) this.#learn(endpoint, record, endpointIndex, situation)
    record.maintenanceUntil = nextMaintenance(record, () => repairMs(endpoint, endpointIndex, situation), now)
    this.#absent.note(endpoint, record, now)
    this.#unvoted.note(held ?? endpoint, record, situation)
    // An override may hide both changes in the cell.
    if (record.memory.verdict !== memory.verdict || record.keptOutUntil !== keptOutUntil)
      this.#pools.touch(record.pool, endpointIndex.configuration.endpoints[endpoint.index]!)
    return held ?? endpoint
  }

  #factsOf(endpoint: Endpoint, override: Override | undefined, planned: readonly Override[]): EndpointFacts {
    const { records, failures, unreliable } = this
    return { record: records.of(endpoint), override, planned, failures, isSharing: unreliable.isSharing(endpoint) }
  }

  /** Prepares for another configuration, whose table the next step fills from the records. */
  reset(endpointIndex: EndpointIndex, before: EndpointIndex): void {
    const { records } = this
    if (this.#before !== undefined)
      for (const record of records.rows) endWarmUp(record, before.configuration.health.rampMs, this.#before.now)
    const former = records.reset(endpointIndex.configuration)
    if (this.#hasTrial) putOnTrial(endpointIndex, before.endpoints, former, records.rows)
    this.#before = undefined
    this.#unvoted.stale.clear()
    this.#failovers.reset()
    this.#pools.reset()
    this.unreliable.reset()
  }

  /** Switches to other endpoints of the same configuration in the `rows`. When this returns, new rows are filled. */
  follow(endpointIndex: EndpointIndex, before: EndpointIndex, rows: readonly number[], moved: Set<number>): void {
    const placedIn = ({ configuration }: EndpointIndex): readonly PlacedEndpoint[] =>
      rows
        .flatMap((row) => configuration.endpoints[row] ?? [])
        .map((configured) => ({ configured, record: this.records.of(configured.endpoint) }))
    const were = placedIn(before)
    this.records.follow(endpointIndex.configuration, rows)
    const are = placedIn(endpointIndex)
    if (this.#before === undefined) return
    const warmed = followNewcomers(endpointIndex.configuration, this.records.rows, { were, are }, this.#before.now)
    for (const row of [...rows, ...warmed]) {
      const was = before.endpoints[row]
      const is = endpointIndex.endpoints[row]
      const isTimed = this.#dueAt[row] !== NO_END && isUnready(is?.rule) === isUnready(was?.rule)
      this.#dueAt[row] = is?.id !== was?.id || isTimed ? AT_ONCE : NO_END
    }
    const states = this.#before.states.map((row) => placeStates(row, before.list, endpointIndex.list))
    const seenUp = placeStates(this.#before.seenUp, before.list, endpointIndex.list)
    const unread = { seenUpAt: () => LONG_AGO, hasFailed: () => false, failureOf: () => undefined }
    this.#before = { ...this.#before, states, seenUp, ...unread }
    for (const { record, configured } of [...were, ...are]) this.#pools.touch(record.pool, configured)
    this.step(endpointIndex, this.#before, moved)
    // A rule changes with the addresses of an alias, and with readiness. The next step reports the change of verdict, if any.
    for (const row of rows)
      if (endpointIndex.endpoints[row]?.rule !== before.endpoints[row]?.rule) this.#dueAt[row] = AT_ONCE
  }

  /** Writes the verdicts of the checks on some endpoints into another table, without overrides. */
  writeChecked(endpointIndex: EndpointIndex, indexes: Iterable<number>, health: HealthTable): void {
    if (this.#before === undefined) return
    const other = { ...endpointIndex, table: { ...endpointIndex.table, health } }
    const plannedOf = matchOverrides(this.#before.planned, teamsIn(endpointIndex.configuration))
    for (const index of indexes) {
      const { endpoint } = endpointIndex.configuration.endpoints[index]!
      const facts = this.#factsOf(endpoint, undefined, plannedOf(endpoint.id))
      writeEndpoint(other, endpointIndex.endpoints[index]!, this.#before, facts)
    }
  }

  /** Until `release`, endpoints keep their verdicts if a new configuration changes their checks. */
  holdChanged(): void {
    this.#hasTrial = true
  }

  get requests(): ProbeRequests {
    return { compared: this.unreliable.compared, awaited: this.#failovers.awaited }
  }

  get hasTrial(): boolean {
    return this.#hasTrial
  }

  isOnTrial(id: string): boolean {
    return this.records.find(id)?.isOnTrial === true
  }

  /** Lets the checks of all held endpoints count again, or `only` those of some. */
  release({ endpoints }: EndpointIndex, only?: readonly IndexedEndpoint[]): void {
    if (!this.#hasTrial) return
    this.#hasTrial = only !== undefined
    for (const endpoint of (only ?? endpoints).filter((endpoint) => this.records.of(endpoint).isOnTrial)) {
      this.records.of(endpoint).isOnTrial = false
      this.#dueAt[endpoint.index] = AT_ONCE
    }
  }

  /** The endpoints on which nobody has voted for too long. */
  stale({ endpoints }: EndpointIndex): readonly IndexedEndpoint[] {
    return [...this.#unvoted.stale].flatMap(([index, id]) => (endpoints[index]?.id === id ? [endpoints[index]] : []))
  }

  listUnreached(): ReadonlyMap<string, readonly string[]> {
    return new Map(this.records.rows.flatMap(({ id, unreachedFrom }) => (unreachedFrom ? [[id, unreachedFrom]] : [])))
  }

  memoryOf(id: string): EndpointMemory {
    return this.records.memoryOf(id)
  }

  #due({ endpoints, endpointsOf, list }: EndpointIndex, situation: VerdictInputs): Iterable<IndexedEndpoint> {
    const before = this.#before
    const isOther =
      before === undefined ||
      before.contact.phase !== situation.contact.phase ||
      before.overrides !== situation.overrides ||
      before.contact.keepsVerdicts !== situation.contact.keepsVerdicts ||
      before.contact.awaitsPeers !== situation.contact.awaitsPeers
    if (isOther) return endpoints
    const due = new Set<IndexedEndpoint>()
    for (let row = 0; row < endpoints.length; row++) if (this.#dueAt[row]! <= situation.now) due.add(endpoints[row]!)
    const rows = [...before.states, before.seenUp]
    for (const [row, states] of [...situation.states, situation.seenUp].entries()) {
      const known = rows[row]!
      for (let i = 0; i < states.length && known !== states; i++) {
        if (states[i] !== known[i]) for (const endpoint of endpointsOf[i]!) due.add(endpoint)
      }
    }
    for (const position of findRemarked(before.passive, situation.passive, list))
      for (const endpoint of endpointsOf[position]!) due.add(endpoint)
    if (before.unreached !== situation.unreached)
      for (const endpoint of endpoints)
        if (before.unreached?.get(endpoint.id) !== situation.unreached?.get(endpoint.id)) due.add(endpoint)
    return due
  }

  #learn(
    endpoint: IndexedEndpoint,
    record: EndpointRecord,
    endpointIndex: EndpointIndex,
    { states, passive, seenUp, hasFailed, contact, now }: VerdictInputs,
  ): void {
    const learn = (memory: EndpointMemory, view: number): EndpointMemory => {
      // A server that is cut off and sees nothing learns nothing, not even that votes are missing.
      if (contact.phase === 'blind') return withoutOwnDoubts(memory, now)
      const state = settledStateOn(endpoint, states[view]!, passive[view]!)
      if (contact.phase === 'cut' && state !== TargetState.none) return memory
      // Peers whose beats have not arrived yet may outvote the first ones.
      const isChange =
        state !== TargetState.none &&
        memory.verdict !== TargetState.none &&
        isUpState(state) !== isUpState(memory.verdict)
      if (contact.awaitsPeers && isChange && (contact.keepsVerdicts || isUpState(stateOn(endpoint, seenUp))))
        return memory
      const staleAt = (): LivedTime => this.#unvoted.staleAt(endpoint, endpointIndex, this.#before, now)
      const next = updateMemory(memory, state, now, staleAt, isPassiveOn(endpoint, states[view]!, passive[view]!))
      if (isKeptOut(record) && isAlive(memory) && !isAlive(next)) return withoutFall(next, memory)
      const isContradicted = next.isRecalled && !next.isContradicted && endpoint.counting.some(hasFailed)
      return isContradicted ? { ...next, isContradicted } : next
    }
    for (const [view, name] of [GLOBAL, ...endpointIndex.table.health.vantages].entries()) {
      const memory = memoryIn(record, name)
      const learnt = learn(memory, view)
      if (learnt !== memory) setMemory(record, name, learnt)
    }
  }
}

/** Reorders results from one target list to another. */
function placeStates(states: Uint8Array, { ids }: TargetIds, to: TargetIds): Uint8Array {
  const changed = changedPositions(ids, to.ids)
  if (changed.length === 0) return states
  const byId = new Map(changed.map((i) => [ids[i], states[i]]))
  const placed = new Uint8Array(to.ids.length)
  placed.set(states.subarray(0, placed.length))
  for (const i of changed) if (i < placed.length) placed[i] = byId.get(to.ids[i]) ?? TargetState.none
  return placed
}

const AT_ONCE = LONG_AGO
