import { ALERT_ENDS, type FleetSet, isAlertDrain } from '@windrose/fleet'
import { type Override, withTarget } from '@windrose/overrides'
import { type Clearing, isCleared, isExpired, mergeSets, type TwoPhaseSet } from '@windrose/store'
import { formatOverrideTarget, type OverrideTarget } from '@windrose/text'
import type { HistoryFiles, HistoryLine, TimeRange } from './history-files.ts'
import { Quota } from './quota.ts'

type OverrideLine = HistoryLine & { readonly kind: 'override'; readonly override: Override }
type ClearingLine = HistoryLine & { readonly kind: 'clearing'; readonly clearing: Clearing }
/** The targets of an override after a rename. Empty if it is back at its own. */
type RenamedLine = HistoryLine & {
  readonly kind: 'renamed'
  readonly id: string
  readonly targets: readonly OverrideTarget[]
}

/** The overrides of the last week, and their ends. */
export class OverrideHistory {
  readonly #files: HistoryFiles
  readonly #overrides: Pick<FleetSet<Override>, 'set' | 'inForce'>
  /** A caller whose alerts flap must leave room for the events of others. */
  readonly #daily = new Quota(DAY_MS)
  /** The ids of drains that had no room. Their ends need none. */
  readonly #unrecorded = new Set<string>()
  #known: TwoPhaseSet<Override>
  /** By id: the day and the targets of the last line of the kind `renamed`. */
  #renamed: ReadonlyMap<string, string> = new Map()

  constructor(files: HistoryFiles, overrides: Pick<FleetSet<Override>, 'set' | 'inForce'>) {
    this.#files = files
    this.#overrides = overrides
    this.#known = overrides.set
  }

  /** Records what has changed since the last call, however old it seems: the clock may be wrong. */
  poll(now: number): void {
    this.#pollRenamed(now)
    const before = this.#known
    const { set } = this.#overrides
    if (set === before) return
    this.#known = set
    for (const [id, override] of set.made) if (!before.made.has(id)) this.#addOverride(override, now)
    for (const [id, clearing] of set.cleared) if (!before.cleared.has(id)) this.#addClearing(clearing, now)
    for (const [id, drain] of before.made) {
      if (set.made.has(id)) continue
      // After many versions in a row, servers forget the first together with its end.
      const isOpen = isAlertDrain(drain) && !before.cleared.has(id) && !isExpired(drain, now)
      if (isOpen) this.#addClearing({ id, by: drain.author + ALERT_ENDS.replaced, at: now }, now)
      this.#unrecorded.delete(id)
    }
  }

  /** The overrides of a week, also those that servers have already forgotten. */
  async read(week: TimeRange): Promise<TwoPhaseSet<Override>> {
    const made = new Map<string, Override>()
    const cleared = new Map<string, Clearing>()
    for await (const { override } of this.#files.read<OverrideLine>('override', week)) made.set(override.id, override)
    for await (const { clearing } of this.#files.read<ClearingLine>('clearing', week))
      cleared.set(clearing.id, clearing)
    const known = mergeSets({ made, cleared }, this.#overrides.set)
    // This server was away while these were cleared, and has only learnt their ids.
    const folded = made
      .keys()
      .filter((id) => !known.cleared.has(id) && isCleared(known, id))
      .toArray()
    return mergeSets(known, { made, cleared: new Map(folded.map((id) => [id, { id, by: '', at: 0 }])) })
  }

  /** These overrides under the names that their addresses had at a time. */
  async renamedAt(overrides: readonly Override[], at: number): Promise<readonly Override[]> {
    const renamed = new Map<string, readonly OverrideTarget[]>()
    for await (const { id, targets } of this.#files.read<RenamedLine>('renamed', { from: at - DAY_MS, to: at }))
      if (!renamed.has(id)) renamed.set(id, targets)
    return overrides.flatMap((override) => {
      const targets = renamed.get(override.id) ?? []
      return targets.length === 0 ? override : targets.map((target) => withTarget(override, target))
    })
  }

  /** Records which overrides have followed a rename. Each day gets its own lines, because an override may outlast the week. */
  #pollRenamed(at: number): void {
    const shown = this.#overrides.inForce.filter(({ id, made }) => made !== undefined || this.#renamed.has(id))
    const renamed = new Map<string, string>()
    for (const [id, some] of Map.groupBy(shown, (override) => override.id)) {
      const targets = some.some(({ made }) => made !== undefined) ? some.map(({ target }) => target) : []
      const text = [Math.floor(at / DAY_MS), ...targets.map(formatOverrideTarget)].join(' ')
      if (text !== this.#renamed.get(id)) this.#files.add({ kind: 'renamed', at, id, targets } satisfies RenamedLine)
      if (targets.length > 0) renamed.set(id, text)
    }
    this.#renamed = renamed
  }

  /** Whether drains that were made on the day of this time, or the day before, may be missing. */
  async hasGapAt(at: number): Promise<boolean> {
    const { done } = await this.#files.read('gap', { from: at - (at % DAY_MS) - DAY_MS, to: at }).next()
    return done !== true
  }

  #addOverride({ alerts: _, ...override }: Override, now: number): void {
    if (isAlertDrain(override) && !this.#daily.take('drains', override.author, 1, ALERT_DRAINS_MAX, now)) {
      this.#unrecorded.add(override.id)
      if (this.#daily.take('gaps', '', 1, 1, now))
        this.#files.add({ kind: 'gap', at: Math.min(override.createdAt, now) })
      return
    }
    // Entries from the future, because the clock of another server is ahead, must not push out all others.
    this.#files.add({ kind: 'override', at: Math.min(override.createdAt, now), override } satisfies OverrideLine)
  }

  #addClearing(clearing: Clearing, now: number): void {
    if (this.#unrecorded.has(clearing.id)) return
    this.#files.add({ kind: 'clearing', at: Math.min(clearing.at, now), clearing } satisfies ClearingLine)
  }
}

const DAY_MS = 86_400_000
/** The most drains by alerts that are recorded in a day. With their ends they take about an eighth of its file. */
const ALERT_DRAINS_MAX = 1000
