import {
  changedPositions,
  detectionMs,
  type EndpointMemory,
  isStale,
  isUnready,
  isUpState,
  loadMemory,
  matchOverrides,
  NO_MEMORY,
  rankOverrides,
  remember,
  type SavedMemory,
  SILENCE_MS,
  saveMemory,
  type TargetIds,
  TargetState,
  withoutDoubts,
} from '@windrose/health'
import type { HealthTable, Verdict } from '@windrose/steering'
import { maxOf, minOf } from '@windrose/system'
import { type Situation, watchPlannedChanges, writeEndpoint } from '../table/write-table.ts'
import { type EndpointIndex, type IndexedEndpoint, stateOn } from './endpoint-index.ts'
import { FirstFailures } from './first-failures.ts'
import { findFormerIds } from './former-ids.ts'
import { HeldVerdicts } from './held-verdicts.ts'
import { Newcomers, type SavedNewcomers } from './newcomers.ts'

/** A change of an endpoint's global verdict. */
export interface VerdictChange {
  readonly endpoint: IndexedEndpoint
  readonly from: Verdict
  readonly to: Verdict
}

/** What is remembered, by view (the name of the global one is empty) and endpoint id. */
export type SavedVerdicts = Readonly<Record<string, Readonly<Record<string, SavedMemory>>>>

/**
 * Turns check results into verdicts and writes them into the table. The memory of an endpoint is kept by its id, so it survives
 * changes of checks, reloads and restarts.
 */
export class Verdicts {
  readonly failures: FirstFailures = new FirstFailures()
  readonly newcomers: Newcomers
  readonly #memories = new Map<string, Map<string, EndpointMemory>>()
  readonly #held = new HeldVerdicts()
  #before: Situation | undefined
  /** Endpoints whose verdict can change with time alone. */
  #timed: ReadonlySet<IndexedEndpoint> = new Set()
  /** The ids of endpoints on which nobody has voted for too long, by index. */
  readonly #stale = new Map<number, string>()
  /** By id: since when nobody votes on an endpoint that has a verdict. Unlike `#stale`, this also counts while cut off. */
  readonly #noDataSince = new Map<string, number>()
  /** When the endpoints that have lost their votes lately become stale. */
  #nextStaleAt = Number.NEGATIVE_INFINITY

  constructor(saved: SavedVerdicts, now: number, newcomers: SavedNewcomers = {}) {
    this.newcomers = new Newcomers(newcomers)
    for (const [view, endpoints] of Object.entries(saved)) {
      const memories = Object.entries(endpoints).map(([id, one]) => [id, loadMemory(one, now)] as const)
      this.#memories.set(view, new Map(memories))
    }
  }

  /**
   * Updates the endpoints that may have changed since the last step. After `reset` it fills the whole table and returns no changes.
   * Adds the services whose answers may have changed to `moved`.
   */
  step(endpointIndex: EndpointIndex, situation: Situation, moved: Set<number>): readonly VerdictChange[] {
    this.failures.see(endpointIndex.list, situation.states[0]!, situation)
    const { cells } = endpointIndex.table.health
    const isFirst = this.#before === undefined
    const changes: VerdictChange[] = []
    const timed = new Set<IndexedEndpoint>()
    const overrideOf = rankOverrides(situation.overrides, situation.timeMs)
    const plannedOf = matchOverrides(situation.planned)
    const memoryOf = (id: string): EndpointMemory => this.memoryOf(id)
    for (const endpoint of this.#due(endpointIndex, situation)) {
      const from = (cells[endpoint.index]! & VERDICT_BITS) as Verdict
      const held = this.#held.find(endpoint, memoryOf)
      const memories = held ? this.#recall(endpoint.id, endpointIndex) : this.#learn(endpoint, endpointIndex, situation)
      const overrides = { override: overrideOf(endpoint.id), planned: plannedOf(endpoint.id) }
      const written = writeEndpoint(endpointIndex, held ?? endpoint, situation, {
        memories,
        failures: this.failures,
        isNewcomer: this.newcomers.isRamping(endpoint.id),
        ...overrides,
      })
      this.#noteVotes(held ?? endpoint, memories[0]!, situation)
      if (written.isNew)
        for (const service of endpointIndex.configuration.endpoints[endpoint.index]!.servedBy) moved.add(service)
      if (written.changesWithTime) timed.add(endpoint)
      const to = (cells[endpoint.index]! & VERDICT_BITS) as Verdict
      if (from !== to) changes.push({ endpoint, from, to })
    }
    watchPlannedChanges(endpointIndex, situation.timeMs, moved)
    this.#before = situation
    this.#timed = timed
    return isFirst ? [] : changes
  }

  #noteVotes(endpoint: IndexedEndpoint, memory: EndpointMemory, { states, now }: Situation): void {
    const { index, id } = endpoint
    const hasVote = stateOn(endpoint, states[0]!) !== TargetState.none
    if (!hasVote && isStale(memory, now)) this.#stale.set(index, id)
    else this.#stale.delete(index)
    if (hasVote || memory.verdict === TargetState.none) this.#noDataSince.delete(id)
    else if (!this.#noDataSince.has(id)) this.#noDataSince.set(id, now)
  }

  /** Since when nobody votes on an endpoint, in milliseconds of LivedClock; undefined while somebody does. */
  noDataSince(id: string): number | undefined {
    return this.#noDataSince.get(id)
  }

  /**
   * Prepares for another configuration, whose table the next step fills from memory. Removed endpoints may come back, so they are
   * remembered, but only a limited number of them: in some networks addresses change every minute. If an address only has another
   * service or site than `before`, because one of these was renamed, its verdicts stay.
   */
  reset(endpointIndex: EndpointIndex, before: EndpointIndex): void {
    const { endpoints } = endpointIndex
    this.#forgetWarm(before)
    this.newcomers.forgetGone(endpointIndex)
    this.#before = undefined
    this.#stale.clear()
    this.#followRenamed(endpointIndex, before.endpoints)
    this.#forgetGone(endpoints)
    this.#forgetUnlisted(endpointIndex, before, [...before.endpoints.keys()], [...endpoints.keys()])
  }

  /**
   * An address that a source lists again is most often another machine, so it starts without a verdict. Endpoints are forgotten
   * when they come, too: the state file may have some that went while this server did not run.
   */
  #forgetUnlisted(
    endpointIndex: EndpointIndex,
    before: EndpointIndex,
    rowsBefore: readonly number[],
    rows: readonly number[],
  ): void {
    const [were, are] = [endpointsAt(before, rowsBefore), endpointsAt(endpointIndex, rows)]
    for (const [these, others] of [[were, are] as const, [are, were] as const]) {
      for (const [id, source] of these) {
        if (source === undefined || others.has(id)) continue
        for (const memories of [...this.#memories.values(), this.#noDataSince]) memories.delete(id)
      }
    }
  }

  #forgetWarm({ configuration }: EndpointIndex): void {
    if (this.#before === undefined) return
    this.newcomers.forgetWarm(configuration.health.rampMs, (id) => this.memoryOf(id), this.#before.now)
  }

  #forgetGone(endpoints: readonly IndexedEndpoint[]): void {
    for (const memories of [...this.#memories.values(), this.#noDataSince]) {
      if (memories.size <= 2 * endpoints.length + GONE_MAX) continue
      const ids = new Set(endpoints.map(({ id }) => id))
      for (const id of memories.keys()) if (!ids.has(id)) memories.delete(id)
    }
  }

  #followRenamed(endpointIndex: EndpointIndex, before: readonly IndexedEndpoint[]): void {
    const former = findFormerIds(
      endpointIndex.endpoints.map(({ id }) => id),
      before.map(({ id }) => id),
    )
    this.#held.compare(endpointIndex, before, former, (id) => this.memoryOf(id))
    for (const memories of this.#memories.values()) {
      for (const [id, formerId] of former) {
        const memory = memories.get(formerId)
        if (memory !== undefined && !memories.has(id)) memories.set(id, memory)
      }
    }
  }

  /** Switches to other endpoints of the same configuration in the `rows`. When this returns, new rows are filled. */
  follow(endpointIndex: EndpointIndex, before: EndpointIndex, rows: readonly number[], moved: Set<number>): void {
    this.#forgetWarm(before)
    this.newcomers.follow(endpointIndex, before, rows)
    this.#forgetUnlisted(endpointIndex, before, rows, rows)
    if (this.#before === undefined) return
    const changed = rows.flatMap((row) => {
      const endpoint = endpointIndex.endpoints[row]
      return endpoint === undefined || endpoint.id === before.endpoints[row]?.id ? [] : [endpoint]
    })
    const timed = [...this.#timed].flatMap(({ index, id, rule }) => {
      const endpoint = endpointIndex.endpoints[index]
      return endpoint?.id === id && isUnready(endpoint.rule) === isUnready(rule) ? [endpoint] : []
    })
    this.#timed = new Set([...timed, ...changed])
    const states = this.#before.states.map((row) => placeStates(row, before.list, endpointIndex.list))
    const seenUp = placeStates(this.#before.seenUp, before.list, endpointIndex.list)
    this.#before = { ...this.#before, states, seenUp, hasFailed: () => false }
    this.step(endpointIndex, this.#before, moved)
    // A rule changes with the addresses of an alias, and with readiness. The next step reports the change of verdict, if any.
    const ruled = rows.flatMap((row) =>
      endpointIndex.endpoints[row]?.rule === before.endpoints[row]?.rule ? [] : (endpointIndex.endpoints[row] ?? []),
    )
    this.#timed = new Set([...this.#timed, ...ruled])
    this.#forgetGone(endpointIndex.endpoints)
  }

  /** Writes the verdicts of the checks on some endpoints into another table, without overrides. */
  writeChecked(endpointIndex: EndpointIndex, indexes: Iterable<number>, health: HealthTable): void {
    if (this.#before === undefined) return
    const other = { ...endpointIndex, table: { ...endpointIndex.table, health } }
    const plannedOf = matchOverrides(this.#before.planned)
    for (const index of indexes) {
      const endpoint = endpointIndex.endpoints[index]!
      const facts = { memories: this.#recall(endpoint.id, endpointIndex), failures: this.failures, override: undefined }
      writeEndpoint(other, endpoint, this.#before, {
        ...facts,
        planned: plannedOf(endpoint.id),
        isNewcomer: this.newcomers.isRamping(endpoint.id),
      })
    }
  }

  /** Until `release`, endpoints keep their verdicts if a new configuration changes their checks. */
  holdChanged(): void {
    this.#held.begin()
  }

  release({ endpoints }: EndpointIndex): void {
    const held = this.#held.end(endpoints)
    if (held.length > 0) this.#timed = new Set([...this.#timed, ...held])
  }

  /** Whether the table can change with time alone. */
  get changesWithTime(): boolean {
    return this.#timed.size > 0
  }

  /** The endpoints on which nobody has voted for too long. */
  stale({ endpoints }: EndpointIndex): readonly IndexedEndpoint[] {
    return [...this.#stale].flatMap(([index, id]) => (endpoints[index]?.id === id ? [endpoints[index]] : []))
  }

  /** The memory of the global verdict. */
  memoryOf(id: string): EndpointMemory {
    return this.#memories.get(GLOBAL)?.get(id) ?? NO_MEMORY
  }

  /** Returns what to remember, after steps of about a millisecond: the verdicts may change between two of them. */
  *save(now: number): Generator<void, SavedVerdicts> {
    const views: [string, SavedVerdicts[string]][] = []
    for (const [view, memories] of this.#memories) {
      const saved: Record<string, SavedMemory> = {}
      let count = 0
      for (const [id, memory] of memories) {
        saved[id] = saveMemory(memory, now)
        if (++count % STEP_ENDPOINTS === 0) yield
      }
      views.push([view, saved])
    }
    return Object.fromEntries(views)
  }

  #due({ endpoints, endpointsOf }: EndpointIndex, situation: Situation): Iterable<IndexedEndpoint> {
    const before = this.#before
    const isOther =
      before === undefined ||
      before.isCut !== situation.isCut ||
      before.isBlind !== situation.isBlind ||
      before.overrides !== situation.overrides ||
      before.isStarting !== situation.isStarting
    if (isOther) return endpoints
    const due = new Set(this.#timed)
    const rows = [...before.states, before.seenUp]
    for (const [row, states] of [...situation.states, situation.seenUp].entries()) {
      const known = rows[row]!
      for (let i = 0; i < states.length && known !== states; i++) {
        if (states[i] !== known[i]) for (const endpoint of endpointsOf[i]!) due.add(endpoint)
      }
    }
    return due
  }

  #recall(id: string, { table }: EndpointIndex): readonly EndpointMemory[] {
    return [GLOBAL, ...table.health.vantages].map((view) => this.#memories.get(view)?.get(id) ?? NO_MEMORY)
  }

  #learn(
    endpoint: IndexedEndpoint,
    endpointIndex: EndpointIndex,
    { states, seenUp, isCut, isBlind, isStarting, now }: Situation,
  ): readonly EndpointMemory[] {
    const learn = (memory: EndpointMemory, view: number): EndpointMemory => {
      // A server that is cut off and sees nothing learns nothing, not even that votes are missing.
      if (isCut && isBlind) return withoutDoubts(memory, now)
      const state = stateOn(endpoint, states[view]!)
      if (isCut && state !== TargetState.none) return memory
      // Peers whose beats have not arrived yet may outvote the first ones.
      const isChange =
        state !== TargetState.none &&
        memory.verdict !== TargetState.none &&
        isUpState(state) !== isUpState(memory.verdict)
      if (isStarting && isChange && isUpState(stateOn(endpoint, seenUp))) return memory
      return remember(memory, state, now, () => this.#staleAt(endpoint, endpointIndex, now))
    }
    return this.#recall(endpoint.id, endpointIndex).map((memory, view) => {
      const learnt = learn(memory, view)
      if (learnt === memory) return memory
      const name = view === 0 ? GLOBAL : endpointIndex.table.health.vantages[view - 1]!
      const known = this.#memories.get(name) ?? new Map<string, EndpointMemory>()
      this.#memories.set(name, known.set(endpoint.id, learnt))
      return learnt
    })
  }

  /**
   * When the verdict of an endpoint without a vote becomes stale. After a start, a reload or a cut, a vote takes a whole check. A
   * vote that has just ended took long to do so: a peer must be silent, or fail to run the check `fall` times.
   */
  #staleAt(endpoint: IndexedEndpoint, { targets }: EndpointIndex, now: number): number {
    const checks = endpoint.counting.map((i) => targets[i]!.check).filter(({ type }) => type !== 'push')
    // A push that does not come takes its endpoint down.
    if (checks.length === 0) return Number.POSITIVE_INFINITY
    const before = this.#before
    if (
      before === undefined ||
      (before.isCut && before.isBlind) ||
      stateOn(endpoint, before.states[0]!) === TargetState.none
    ) {
      return now + SILENCE_MS + maxOf(checks.map((check) => (check.initialDelayMs ?? 0) + detectionMs(check)))
    }
    const at = now + minOf(checks.map((check) => Math.min(detectionMs(check), check.timeoutMs + SILENCE_MS)))
    // One cause ends the votes on many endpoints one after the other. They become stale together, or the last would get all clients.
    if (this.#nextStaleAt <= now || at < this.#nextStaleAt) this.#nextStaleAt = at
    return this.#nextStaleAt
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

/** The endpoints in some rows: their sources by their ids. */
function endpointsAt(
  { configuration }: EndpointIndex,
  rows: readonly number[],
): ReadonlyMap<string, string | undefined> {
  const endpoints = rows.flatMap((row) => configuration.endpoints[row]?.endpoint ?? [])
  return new Map(endpoints.map(({ id, source }) => [id, source]))
}

const GLOBAL = ''
const STEP_ENDPOINTS = 1000
/** The number of removed endpoints that are still remembered. */
const GONE_MAX = 1000
const VERDICT_BITS = 0b11
