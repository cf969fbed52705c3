import type { PartName } from '@windrose/store'
import {
  type Clearing,
  EMPTY_SET,
  formatIdRange,
  type Instruction,
  isExpired,
  listInForce,
  listPlanned,
  mergeSets,
  readIdRanges,
  type TwoPhaseSet,
  tidySet,
} from '@windrose/store'
import * as z from 'zod'
import { fieldsOf } from '../entries/fields-of.ts'
import type { TypeGuard } from '../entries/foreign-data.ts'
import type { PartSharing, SharedPart } from '../entries/part-sharing.ts'
import { Countdowns, PUBLISHED_ENDS, type PublishedEnds } from './countdowns.ts'
import type { ClockLead, PeerUptimes } from './peer-uptimes.ts'
import { isClearing } from './read-instruction.ts'

/** The form in which servers exchange a set of instructions, and keep it on disk. */
export interface SavedSet<T extends Instruction> {
  readonly made: readonly T[]
  /** Entries that begin later. They move to `made` when they begin. */
  readonly planned?: readonly T[]
  /** Partial drains, begun or not. */
  readonly partial?: readonly T[]
  /** Entries that are in force on this server alone, and that it may withdraw. Others do not merge them. */
  readonly tentative?: readonly T[]
  readonly cleared: readonly Clearing[]
  /** The ids of entries that were cleared long ago, as `formatIdRange` prints them. */
  readonly gone?: readonly string[]
  /** The notes of its `SetView`. */
  readonly notes?: object
}

/** Shows the entries of a set as they apply on this server. Its notes are saved and exchanged together with the entries. */
export interface SetView<T extends Instruction> {
  /** Takes the entries in force, the planned ones, and the unchecked notes of others. `noted`: only its notes have changed. */
  update(inForce: readonly T[], planned: readonly T[], received: readonly unknown[]): 'moved' | 'noted' | undefined
  /** An entry as it applies here: one or more entries with the same id. */
  show(entry: T): readonly T[]
  readonly notes: object | undefined
}

/** The entries and clearings that a caller adds to a set. */
export interface SetChange<T extends Instruction> extends Partial<SavedSet<T>> {
  /** Whether the ends of `made` were asked for as durations from now, not as times of day. */
  readonly isForDuration?: boolean
}

/** The clock and the shared parts that each replicated set of a server needs. */
export interface SetContext {
  readonly parts: Pick<PartSharing, 'share'>
  /** Epoch milliseconds. */
  readonly timeMs: () => number
  /**
   * The monotonic clock for countdowns. Without it, entries end by the time of day alone. `start` tells this process from others of its
   * name.
   */
  readonly timers?: {
    readonly start: number
    readonly monotonicMs: () => number
    readonly uptimes: Pick<PeerUptimes, 'leadOf' | 'doClocksAgree'>
  }
  /** Called when another server has sent a new entry. */
  readonly onReceived: () => void
}

/** The valid entries of a SavedSet. */
interface ReadSet<T extends Instruction> {
  readonly set: TwoPhaseSet<T>
  readonly tentative: ReadonlyMap<string, T>
  readonly ends: PublishedEnds | undefined
  readonly notes: unknown
}

/**
 * The instructions of operators to all servers, such as overrides, and which of them are in force. Each server sends everything
 * it knows, so an instruction survives the loss of the server that received it.
 */
export class FleetSet<T extends Instruction> {
  readonly #context: SetContext
  readonly #countdowns: Countdowns
  /** The `from` of the lead with which the ends in a body were learnt. */
  readonly #learnt = new WeakMap<PublishedEnds, number>()
  readonly #part: SharedPart<ReadSet<T>>
  readonly #isOne: TypeGuard<T>
  readonly #tidy: typeof tidySet<T>
  readonly #view: SetView<T> | undefined
  /** The notes of an earlier process of this server, until the view has got them. */
  #recalled: unknown
  readonly #followers: (() => void)[] = []
  #set: TwoPhaseSet<T> = EMPTY_SET
  #tentative: ReadonlyMap<string, T> = new Map()
  #inForce: readonly T[] = []
  #planned: readonly T[] = []
  #shown: { readonly inForce: readonly T[]; readonly planned: readonly T[] } = { inForce: [], planned: [] }
  /** The time for which these lists were made. */
  #refreshedAt = 0

  /** `name` is that of the part in which servers exchange the set. Malformed entries are ignored. */
  constructor(
    context: SetContext,
    name: PartName,
    isOne: TypeGuard<T>,
    tidy: typeof tidySet<T> = tidySet,
    view?: SetView<T>,
  ) {
    this.#view = view
    this.#context = context
    this.#countdowns = new Countdowns(context.timers?.monotonicMs ?? context.timeMs)
    this.#tidy = tidy
    this.#isOne = isOne
    this.#part = context.parts.share(name, {
      read: (body) => this.#read(body),
      onReceived: (body, { key }) => this.#receive(body, key),
      onRecalled: (body) => this.#recall(body, context.timeMs()),
    })
  }

  get inForce(): readonly T[] {
    return this.#shown.inForce
  }

  /** Entries that begin later. */
  get planned(): readonly T[] {
    return this.#shown.planned
  }

  /** An entry of `set` as `inForce` and `planned` have it. */
  show(entry: T): readonly T[] {
    return this.#view?.show(entry) ?? [entry]
  }

  get set(): TwoPhaseSet<T> {
    return this.#set
  }

  get saved(): SavedSet<T> {
    const { gone = [] } = this.#set
    const all = this.#set.made
      .values()
      .map((entry) => this.#countdowns.unshifted(entry))
      .toArray()
    const partial = all.filter(isPartial)
    const planned = this.#planned.filter((entry) => !isPartial(entry))
    const made = all.filter((entry) => !isPartial(entry) && !planned.includes(entry))
    const tentative = [...this.#tentative.values()]
    const notes = this.#view?.notes
    const rare = {
      ...(planned.length === 0 ? {} : { planned }),
      ...(partial.length === 0 ? {} : { partial }),
      ...(tentative.length === 0 ? {} : { tentative }),
      ...(gone.length === 0 ? {} : { gone: gone.map(formatIdRange) }),
      ...(notes && { notes }),
    }
    return { made, cleared: [...this.#set.cleared.values()], ...rare }
  }

  /** This server's tentative entries, or those of another one, by id. */
  tentative(key?: string): ReadonlyMap<string, T> {
    if (key === undefined) return this.#tentative
    return this.#part.of(key)?.tentative ?? new Map()
  }

  setTentative(tentative: readonly T[], timeMs: number): void {
    this.#tentative = byId(tentative, this.#isOne)
    this.#refresh(timeMs)
    this.#publish(true)
  }

  /** Calls `onChange` after each change of `inForce`. */
  follow(onChange: () => void): void {
    this.#followers.push(onChange)
  }

  /** Loads what this server knew before its restart. */
  begin(saved: unknown, timeMs: number): void {
    const { set, tentative, notes } = this.#read(saved)
    this.#recalled = notes
    this.#tentative = tentative
    this.#take(set, timeMs)
    this.#refresh(timeMs)
    // Send it before the first beat: otherwise others would take the entries for withdrawn.
    this.#publish(false)
  }

  /** Like `merge`, for what a caller of this server has asked for. */
  change(change: SetChange<T>, timeMs: number): boolean {
    if (change.isForDuration) for (const entry of change.made ?? []) this.#countdowns.start(entry, timeMs)
    return this.merge(change, timeMs)
  }

  /** Adds entries from an operator or another process, and sends them to all. True if any entry is new. */
  merge(published: unknown, timeMs: number): boolean {
    return this.#recall(this.#read(published), timeMs)
  }

  /** Asks the view again. Returns whether it shows other entries now. */
  review(): boolean {
    const change = this.#updateView()
    if (change === 'moved') this.#show()
    if (change !== undefined) {
      this.#publish(change === 'moved')
      this.#context.onReceived()
    }
    return change === 'moved'
  }

  /** All entries that another server has, by its key. */
  at(key: string): TwoPhaseSet<T> {
    return this.#part.of(key)?.set ?? EMPTY_SET
  }

  /** Begins and ends the entries whose time has come, and returns them. The clock may also have been set back. */
  passTime(timeMs: number): readonly (readonly [event: 'began' | 'expired', one: T])[] {
    this.#learnEnds()
    const before = this.#inForce
    const set = this.#set
    this.#set = this.#countdowns.retime(set, timeMs)
    this.#settleTimes()
    const ended = before.filter((entry) => isExpired(this.#set.made.get(entry.id) ?? entry, timeMs))
    const isDue = set !== this.#set || ended.length > 0 || this.#planned.some(({ startsAt }) => startsAt! <= timeMs)
    if (!isDue && timeMs >= this.#refreshedAt) return []
    const expired = ended.flatMap((entry) => this.show(entry).map((shown) => ['expired', shown] as const))
    this.#refresh(timeMs)
    const ids = new Set(before.map(({ id }) => id))
    const begun = this.#inForce.filter(({ id }) => !ids.has(id))
    if (begun.length > 0) this.#publish(true)
    return [...expired, ...begun.flatMap((entry) => this.show(entry).map((shown) => ['began', shown] as const))]
  }

  #read(saved: unknown): ReadSet<T> {
    const { made, planned, partial, tentative, cleared, gone, ends, notes } = LISTS.parse(fieldsOf(saved))
    return {
      set: {
        made: byId([...made, ...planned, ...partial], this.#isOne),
        cleared: byId(cleared, isClearing),
        ...(gone.length > 0 && { gone: readIdRanges(gone) }),
      },
      tentative: byId(tentative, this.#isOne),
      ends,
      notes,
    }
  }

  #receive({ set, ends }: ReadSet<T>, key: string): void {
    const lead = this.#leadFor(ends, key)
    if (lead !== undefined) this.#learnt.set(ends!, lead.from)
    const hasEnds = lead !== undefined && this.#countdowns.learn(ends!, lead, set)
    if (this.#merge(set, this.#context.timeMs())) this.#context.onReceived()
    else if (hasEnds) this.#publish(true)
    this.review()
  }

  #recall({ set, notes }: ReadSet<T>, timeMs: number): boolean {
    this.#recalled = notes
    const hasChanged = this.#merge(set, timeMs)
    return (notes !== undefined && this.review()) || hasChanged
  }

  #leadFor(ends: PublishedEnds | undefined, key: string): ClockLead | undefined {
    const lead = this.#context.timers?.uptimes.leadOf(key)
    return lead?.start === ends?.start ? lead : undefined
  }

  /** The ends of a server can be read only when its lead is known, which may be after its part has come. */
  #learnEnds(): void {
    for (const { server, body } of this.#part.all()) {
      const lead = this.#leadFor(body.ends, server.key)
      if (lead !== undefined && this.#learnt.get(body.ends!) !== lead.from) this.#receive(body, server.key)
    }
  }

  /** Takes the shifted times for the true ones, once the clocks agree. */
  #settleTimes(): void {
    if (!this.#countdowns.hasShifts || this.#context.timers?.uptimes.doClocksAgree !== true) return
    this.#countdowns.settle()
    this.#publish(false)
    this.#context.onReceived()
  }

  #publish(isUrgent: boolean): void {
    const ends = this.#countdowns.published(this.#context.timers?.start ?? 0)
    this.#part.publish({ ...this.saved, ...(ends && { ends }) }, isUrgent)
  }

  #merge(set: TwoPhaseSet<T>, timeMs: number): boolean {
    const hasChanged = this.#take(set, timeMs)
    if (hasChanged) this.#publish(true)
    return hasChanged
  }

  #take(set: TwoPhaseSet<T>, timeMs: number): boolean {
    const before = this.#set
    const merged = mergeSets(before, set)
    const retimed = this.#countdowns.retime(merged, timeMs)
    this.#set = this.#tidy(retimed, timeMs)
    this.#countdowns.tidy(this.#set)
    // An entry that `#tidy` drops at once does not count as a change. Otherwise two servers that drop different entries would
    // publish to each other for ever.
    const hasChanged =
      mergeSets(before, this.#set) !== before ||
      this.#inForce.some(({ id }) => before.made.has(id) && !this.#set.made.has(id))
    if (hasChanged || retimed !== merged) this.#refresh(timeMs)
    return hasChanged
  }

  #refresh(timeMs: number): void {
    this.#refreshedAt = timeMs
    this.#inForce = listInForce(mergeSets(this.#set, { ...EMPTY_SET, made: this.#tentative }), timeMs)
    this.#planned = listPlanned(this.#set, timeMs)
    this.#updateView()
    this.#show()
  }

  #updateView(): ReturnType<SetView<T>['update']> {
    if (this.#view === undefined) return undefined
    const received = [this.#recalled, ...this.#part.all().map(({ body }) => body.notes)]
    this.#recalled = undefined
    return this.#view.update(this.#inForce, this.#planned, received)
  }

  #show(): void {
    const show = (entry: T): readonly T[] => this.show(entry)
    this.#shown = { inForce: this.#inForce.flatMap(show), planned: this.#planned.flatMap(show) }
    for (const onChange of this.#followers) onChange()
  }
}

function isPartial(entry: Instruction): boolean {
  return 'percent' in entry
}

const LIST = z.array(z.unknown()).catch([])
/** The lists of a SavedSet, whose entries are not checked yet. */
const LISTS = z.object({
  made: LIST,
  planned: LIST,
  partial: LIST,
  tentative: LIST,
  cleared: LIST,
  gone: LIST,
  ends: PUBLISHED_ENDS,
  notes: z.unknown().optional(),
})

function byId<T extends { readonly id: string }>(
  list: readonly unknown[],
  isOne: TypeGuard<T>,
): ReadonlyMap<string, T> {
  return new Map(list.filter(isOne).map((entry) => [entry.id, entry]))
}
