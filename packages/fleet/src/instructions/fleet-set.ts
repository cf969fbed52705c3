import {
  type Clearing,
  EMPTY_SET,
  type GrowingSet,
  type Instruction,
  isExpired,
  listInForce,
  listPlanned,
  mergeSets,
  tidySet,
} from '@windrose/health'
import * as z from 'zod'
import { fieldsOf } from '../entries/fields-of.ts'
import type { TypeGuard } from '../entries/foreign-data.ts'
import type { SharedPart, Sharing } from '../entries/part-sharing.ts'
import type { PartName } from '../entries/parts.ts'
import { isClearing } from './read-instruction.ts'

/** The form in which servers exchange a set and keep it on disk. */
export interface SavedSet<T extends Instruction> {
  readonly made: readonly T[]
  /**
   * Entries that begin later. They have their own field because releases before 0.2 would apply them at once; those releases get
   * them when they begin.
   */
  readonly planned?: readonly T[]
  /** Partial drains, begun or not. They have their own field because releases before 0.2 would take them for full drains. */
  readonly partial?: readonly T[]
  /** Entries that are in force on this server alone, and that it may withdraw. Others do not merge them. */
  readonly tentative?: readonly T[]
  readonly cleared: readonly Clearing[]
}

/** What all sets of a server need. */
export interface SetContext {
  readonly parts: Pick<Sharing, 'share'>
  /** Epoch milliseconds. */
  readonly timeMs: () => number
  /** Called when another server has sent a new entry. */
  readonly onReceived: () => void
}

/** The valid entries of a SavedSet. */
interface ReadSet<T extends Instruction> {
  readonly set: GrowingSet<T>
  readonly tentative: ReadonlyMap<string, T>
}

/**
 * The instructions of operators to all servers, such as overrides, and which of them are in force. Each server sends everything
 * it knows, so an instruction survives the loss of the server that received it.
 */
export class FleetSet<T extends Instruction> {
  readonly #part: SharedPart<ReadSet<T>>
  readonly #isOne: TypeGuard<T>
  readonly #tidy: typeof tidySet<T>
  readonly #followers: (() => void)[] = []
  #set: GrowingSet<T> = EMPTY_SET
  #tentative: ReadonlyMap<string, T> = new Map()
  #inForce: readonly T[] = []
  #planned: readonly T[] = []
  /** The time for which these two lists were made. */
  #refreshedAt = 0

  /** `name` is that of the part in which servers exchange the set. Malformed entries are ignored. */
  constructor(context: SetContext, name: PartName, isOne: TypeGuard<T>, tidy: typeof tidySet<T> = tidySet) {
    this.#tidy = tidy
    this.#isOne = isOne
    this.#part = context.parts.share(name, {
      read: (body) => this.#read(body),
      onReceived: ({ set }) => {
        if (this.#merge(set, context.timeMs())) context.onReceived()
      },
      onRecalled: ({ set }) => this.#merge(set, context.timeMs()),
    })
  }

  get inForce(): readonly T[] {
    return this.#inForce
  }

  /** Entries that begin later. */
  get planned(): readonly T[] {
    return this.#planned
  }

  get set(): GrowingSet<T> {
    return this.#set
  }

  get saved(): SavedSet<T> {
    const all = [...this.#set.made.values()]
    const partial = all.filter(isPartial)
    const planned = this.#planned.filter((one) => !isPartial(one))
    const made = all.filter((one) => !isPartial(one) && !planned.includes(one))
    const tentative = [...this.#tentative.values()]
    const rare = {
      ...(planned.length === 0 ? {} : { planned }),
      ...(partial.length === 0 ? {} : { partial }),
      ...(tentative.length === 0 ? {} : { tentative }),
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
    this.#part.publish(this.saved, true)
  }

  /** Calls `onChange` after each change of `inForce`. */
  follow(onChange: () => void): void {
    this.#followers.push(onChange)
  }

  /** Loads what this server knew before its restart. */
  begin(saved: unknown, timeMs: number): void {
    const { set, tentative } = this.#read(saved)
    this.#tentative = tentative
    this.#take(set, timeMs)
    this.#refresh(timeMs)
    // Send it before the first beat: otherwise others would take the entries for withdrawn.
    this.#part.publish(this.saved)
  }

  /** Adds entries from an operator or another process, and sends them to all. True if any entry is new. */
  merge(published: unknown, timeMs: number): boolean {
    return this.#merge(this.#read(published).set, timeMs)
  }

  /** All entries that another server has, by its key. */
  at(key: string): GrowingSet<T> {
    return this.#part.of(key)?.set ?? EMPTY_SET
  }

  /** Begins and ends the entries whose time has come, and returns them. The clock may also have been set back. */
  passTime(timeMs: number): readonly (readonly [event: 'began' | 'expired', one: T])[] {
    const before = this.#inForce
    const ended = before.filter((one) => isExpired(one, timeMs))
    const isDue = ended.length > 0 || this.#planned.some(({ startsAt }) => startsAt! <= timeMs)
    if (!isDue && timeMs >= this.#refreshedAt) return []
    this.#refresh(timeMs)
    const begun = this.#inForce.filter((one) => !before.includes(one))
    if (begun.length > 0) this.#part.publish(this.saved, true)
    return [...ended.map((one) => ['expired', one] as const), ...begun.map((one) => ['began', one] as const)]
  }

  #read(saved: unknown): ReadSet<T> {
    const { made, planned, partial, tentative, cleared } = LISTS.parse(fieldsOf(saved))
    return {
      set: { made: byId([...made, ...planned, ...partial], this.#isOne), cleared: byId(cleared, isClearing) },
      tentative: byId(tentative, this.#isOne),
    }
  }

  #merge(set: GrowingSet<T>, timeMs: number): boolean {
    const hasChanged = this.#take(set, timeMs)
    if (hasChanged) this.#part.publish(this.saved, true)
    return hasChanged
  }

  #take(set: GrowingSet<T>, timeMs: number): boolean {
    const before = this.#set
    this.#set = this.#tidy(mergeSets(before, set), timeMs)
    // An entry that `#tidy` drops at once does not count as a change. Otherwise two servers that drop different entries would
    // publish to each other for ever.
    const hasChanged =
      mergeSets(before, this.#set) !== before ||
      this.#inForce.some(({ id }) => before.made.has(id) && !this.#set.made.has(id))
    if (hasChanged) this.#refresh(timeMs)
    return hasChanged
  }

  #refresh(timeMs: number): void {
    this.#refreshedAt = timeMs
    this.#inForce = listInForce(mergeSets(this.#set, { ...EMPTY_SET, made: this.#tentative }), timeMs)
    this.#planned = listPlanned(this.#set, timeMs)
    for (const onChange of this.#followers) onChange()
  }
}

function isPartial(one: Instruction): boolean {
  return 'percent' in one
}

const LIST = z.array(z.unknown()).catch([])
/** The lists of a SavedSet, whose entries are not checked yet. */
const LISTS = z.object({ made: LIST, planned: LIST, partial: LIST, tentative: LIST, cleared: LIST })

function byId<T extends { readonly id: string }>(
  list: readonly unknown[],
  isOne: TypeGuard<T>,
): ReadonlyMap<string, T> {
  return new Map(list.filter(isOne).map((one) => [one.id, one]))
}
