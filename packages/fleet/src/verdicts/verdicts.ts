import { teamsIn } from '@windrose/config'
import {
  changedPositions,
  type EndpointMemory,
  isAlive,
  isUnready,
  isUpState,
  loadMemory,
  matchOverrides,
  NO_MEMORY,
  type Override,
  rankOverrides,
  remember,
  type SavedMemory,
  saveMemory,
  type TargetIds,
  TargetState,
  withoutDoubts,
  withoutFall,
} from '@windrose/health'
import type { HealthTable } from '@windrose/steering'
import { lacksContact } from '../contact.ts'
import { type EndpointFacts, type Situation, watchPlannedChanges, writeEndpoint } from '../table/write-table.ts'
import { type SavedUnreliable, UnreliablePools } from '../unreliable/unreliable-pools.ts'
import { AbsentEndpoints } from './absent-endpoints.ts'
import { type EndpointIndex, type IndexedEndpoint, stateOn } from './endpoint-index.ts'
import { FirstFailures } from './first-failures.ts'
import { findFormerIds } from './former-ids.ts'
import { HeldVerdicts } from './held-verdicts.ts'
import { findKeptOut, Maintenance } from './maintenance.ts'
import { Newcomers, type SavedNewcomers } from './newcomers.ts'
import { findRemarked, isPassiveOn, settledStateOn } from './passive-votes.ts'
import { PoolHistory, poolsOfVerdicts, type SavedPools } from './pool-history.ts'
import { UnvotedEndpoints } from './unvoted-endpoints.ts'
import { findChange, type VerdictChange } from './verdict-change.ts'

/** What is remembered, by view (the name of the global one is empty) and endpoint id. */
export type SavedVerdicts = Readonly<Record<string, Readonly<Record<string, SavedMemory>>>>

interface SavedBeside {
  readonly newcomers?: SavedNewcomers | undefined
  readonly pools?: SavedPools | undefined
  readonly unreliable?: SavedUnreliable | undefined
  readonly absent?: readonly string[] | undefined
}

/**
 * Turns check results into verdicts and writes them into the table. The memory of an endpoint is kept by its id, so it survives
 * changes of checks, reloads and restarts.
 */
export class Verdicts {
  readonly failures: FirstFailures = new FirstFailures()
  readonly maintenance: Maintenance = new Maintenance()
  readonly newcomers: Newcomers
  readonly pools: PoolHistory
  readonly unreliable: UnreliablePools
  readonly absent: AbsentEndpoints
  readonly #memories = new Map<string, Map<string, EndpointMemory>>()
  readonly #held = new HeldVerdicts()
  #before: Situation | undefined
  /** By row: when to write an endpoint again although its results are the same, in milliseconds of LivedClock. */
  readonly #dueAt: number[] = []
  readonly #unvoted = new UnvotedEndpoints()

  constructor(saved: SavedVerdicts, now: number, { newcomers = {}, pools, unreliable, absent = [] }: SavedBeside = {}) {
    this.newcomers = new Newcomers(newcomers)
    this.pools = new PoolHistory(pools ?? poolsOfVerdicts(saved[GLOBAL] ?? {}), now)
    this.unreliable = new UnreliablePools(unreliable, now)
    this.absent = new AbsentEndpoints(absent)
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
    const teamOf = teamsIn(endpointIndex.configuration)
    const overrideOf = rankOverrides(situation.overrides, situation.timeMs, teamOf)
    const plannedOf = matchOverrides(situation.planned, teamOf)
    const keepsOut = findKeptOut(situation.overrides, situation.timeMs, teamOf)
    const memoryOf = (id: string): EndpointMemory => this.memoryOf(id)
    const write = (endpoint: IndexedEndpoint): void => {
      const { id, index } = endpoint
      const [was, configured] = [cells[index]!, endpointIndex.configuration.endpoints[index]!]
      const held = this.#held.find(endpoint, memoryOf)
      const override = overrideOf(id)
      const isKeptOut = override !== undefined && keepsOut(id)
      const memories = held
        ? this.#recall(id, endpointIndex)
        : this.#learn(endpoint, endpointIndex, situation, isKeptOut)
      const isUp = isAlive(memories[0]!)
      this.absent.note(endpoint, isUp ? TargetState.up : memories[0]!.verdict, situation.now)
      const facts = this.#factsOf(id, memories, override, plannedOf(id))
      const written = writeEndpoint(endpointIndex, held ?? endpoint, situation, facts)
      this.#unvoted.note(held ?? endpoint, memories[0]!, situation)
      const hasTurned = this.maintenance.note(endpoint, { isUp, isKeptOut }, endpointIndex, situation)
      this.#dueAt[index] = Math.min(written.dueAt, this.maintenance.endsAt.get(id) ?? NEVER)
      if (!written.isNew && !hasTurned) return
      for (const service of configured.servedBy) moved.add(service)
      this.pools.touch(
        configured,
        memories.some(({ verdict }) => verdict === TargetState.down),
      )
      this.unreliable.noteChange(configured.endpoint, was, cells[index]!)
      const change = findChange(endpoint, was, cells[index]!)
      if (change !== undefined) changes.push(change)
    }
    for (const endpoint of this.#due(endpointIndex, situation)) write(endpoint)
    // These three depend on the new results of other endpoints. What a server sees while it is cut off is not remembered.
    for (const endpoint of this.absent.look(endpointIndex, situation)) write(endpoint)
    for (const { index } of lacksContact(situation.contact) ? [] : this.pools.step(endpointIndex, situation.now)) {
      if (this.#dueAt[index] !== NEVER) write(endpointIndex.endpoints[index]!)
    }
    for (const { index } of this.unreliable.look(endpointIndex, situation, (id) => this.#held.has(id))) {
      write(endpointIndex.endpoints[index]!)
      // Incidents follow the epochs, and a confirmation changes no cell.
      for (const service of endpointIndex.configuration.endpoints[index]!.servedBy) moved.add(service)
    }
    watchPlannedChanges(endpointIndex, situation.timeMs, moved)
    this.#before = { ...situation, scores: undefined }
    return isFirst ? [] : changes
  }

  #factsOf(
    id: string,
    memories: readonly EndpointMemory[],
    override: Override | undefined,
    planned: readonly Override[],
  ): EndpointFacts {
    const { failures, pools, unreliable, newcomers, absent } = this
    return {
      memories,
      override,
      planned,
      failures,
      pools,
      unreliable,
      isNewcomer: newcomers.isRamping(id),
      isAbsent: absent.has(id),
    }
  }

  /** Since when nobody votes on an endpoint, in milliseconds of LivedClock; undefined while somebody does. */
  noDataSince(id: string): number | undefined {
    return this.#unvoted.since.get(id)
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
    this.#unvoted.stale.clear()
    this.unreliable.reset()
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
        for (const memories of [...this.#memories.values(), this.#unvoted.since, this.maintenance.endsAt])
          memories.delete(id)
        this.absent.forget(id)
      }
    }
  }

  #forgetWarm({ configuration }: EndpointIndex): void {
    if (this.#before === undefined) return
    this.newcomers.forgetWarm(configuration.health.rampMs, (id) => this.memoryOf(id), this.#before.now)
  }

  #forgetGone(endpoints: readonly IndexedEndpoint[]): void {
    for (const memories of [...this.#memories.values(), this.#unvoted.since, this.maintenance.endsAt]) {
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
    this.pools.reset(endpointIndex, former)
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
    const warmed = this.newcomers.follow(endpointIndex, before, rows)
    this.#forgetUnlisted(endpointIndex, before, rows, rows)
    if (this.#before === undefined) return
    for (const row of [...rows, ...warmed]) {
      const [was, is] = [before.endpoints[row], endpointIndex.endpoints[row]]
      const isTimed = this.#dueAt[row] !== NEVER && isUnready(is?.rule) === isUnready(was?.rule)
      this.#dueAt[row] = is?.id !== was?.id || isTimed ? AT_ONCE : NEVER
    }
    const states = this.#before.states.map((row) => placeStates(row, before.list, endpointIndex.list))
    const seenUp = placeStates(this.#before.seenUp, before.list, endpointIndex.list)
    this.#before = { ...this.#before, states, seenUp, hasFailed: () => false, failureOf: () => undefined }
    for (const gone of rows.flatMap((row) => before.configuration.endpoints[row] ?? [])) this.pools.touch(gone, false)
    this.step(endpointIndex, this.#before, moved)
    // A rule changes with the addresses of an alias, and with readiness. The next step reports the change of verdict, if any.
    for (const row of rows)
      if (endpointIndex.endpoints[row]?.rule !== before.endpoints[row]?.rule) this.#dueAt[row] = AT_ONCE
    this.#forgetGone(endpointIndex.endpoints)
  }

  /** Writes the verdicts of the checks on some endpoints into another table, without overrides. */
  writeChecked(endpointIndex: EndpointIndex, indexes: Iterable<number>, health: HealthTable): void {
    if (this.#before === undefined) return
    const other = { ...endpointIndex, table: { ...endpointIndex.table, health } }
    const plannedOf = matchOverrides(this.#before.planned, teamsIn(endpointIndex.configuration))
    for (const index of indexes) {
      const endpoint = endpointIndex.endpoints[index]!
      const { id } = endpoint
      writeEndpoint(
        other,
        endpoint,
        this.#before,
        this.#factsOf(id, this.#recall(id, endpointIndex), undefined, plannedOf(id)),
      )
    }
  }

  /** Until `release`, endpoints keep their verdicts if a new configuration changes their checks. */
  holdChanged(): void {
    this.#held.begin()
  }

  get hasTrial(): boolean {
    return this.#held.hasBegun
  }

  /** Whether an endpoint keeps its verdict because its checks are on trial. */
  isOnTrial(id: string): boolean {
    return this.#held.has(id)
  }

  /** Lets the checks of all held endpoints count again, or `only` those of some. */
  release({ endpoints }: EndpointIndex, only?: readonly IndexedEndpoint[]): void {
    const held = only?.filter((one) => this.#held.endOne(one)) ?? this.#held.end(endpoints)
    for (const { index } of held) this.#dueAt[index] = AT_ONCE
  }

  /** The endpoints on which nobody has voted for too long. */
  stale({ endpoints }: EndpointIndex): readonly IndexedEndpoint[] {
    return [...this.#unvoted.stale].flatMap(([index, id]) => (endpoints[index]?.id === id ? [endpoints[index]] : []))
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

  #due({ endpoints, endpointsOf, list }: EndpointIndex, situation: Situation): Iterable<IndexedEndpoint> {
    const before = this.#before
    const isOther =
      before === undefined ||
      before.contact.phase !== situation.contact.phase ||
      before.overrides !== situation.overrides ||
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
    return due
  }

  #recall(id: string, { table }: EndpointIndex): readonly EndpointMemory[] {
    return [GLOBAL, ...table.health.vantages].map((view) => this.#memories.get(view)?.get(id) ?? NO_MEMORY)
  }

  #learn(
    endpoint: IndexedEndpoint,
    endpointIndex: EndpointIndex,
    { states, passive, seenUp, hasFailed, contact, now }: Situation,
    isKeptOut: boolean,
  ): readonly EndpointMemory[] {
    const learn = (memory: EndpointMemory, view: number): EndpointMemory => {
      // A server that is cut off and sees nothing learns nothing, not even that votes are missing.
      if (contact.phase === 'blind') return withoutDoubts(memory, now)
      const state = settledStateOn(endpoint, states[view]!, passive[view]!)
      if (contact.phase === 'cut' && state !== TargetState.none) return memory
      // Peers whose beats have not arrived yet may outvote the first ones.
      const isChange =
        state !== TargetState.none &&
        memory.verdict !== TargetState.none &&
        isUpState(state) !== isUpState(memory.verdict)
      if (contact.awaitsPeers && isChange && isUpState(stateOn(endpoint, seenUp))) return memory
      const staleAt = (): number => this.#unvoted.staleAt(endpoint, endpointIndex, this.#before, now)
      const next = remember(memory, state, now, staleAt, isPassiveOn(endpoint, states[view]!, passive[view]!))
      if (isKeptOut && isAlive(memory) && !isAlive(next)) return withoutFall(next, memory)
      const isContradicted = next.isRecalled && !next.isContradicted && endpoint.counting.some(hasFailed)
      return isContradicted ? { ...next, isContradicted } : next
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
const AT_ONCE = Number.NEGATIVE_INFINITY
const NEVER = Number.POSITIVE_INFINITY
const STEP_ENDPOINTS = 1000
/** The number of removed endpoints that are still remembered. */
const GONE_MAX = 1000
