import {
  type CheckLeaf,
  type CountedProbes,
  type DetailLookup,
  type EarlyScores,
  evaluateRule,
  positionsIn,
  type SampleCounts,
  TargetState,
  unmarked,
} from '@windrose/health'
import { maxOf } from '@windrose/system'
import type { EndpointIndex, IndexedEndpoint } from '../../table/endpoint-index.ts'

/** The failure scores and samples that one voting server or agent reports. */
export interface ScoreReport {
  /** The key of the process; undefined for this server. */
  readonly key: string | undefined
  readonly vantage: string
  /** By position of the target. */
  readonly states: Uint8Array
  /** Reads its details. That takes time, and they are seldom needed. */
  readonly details: () => DetailLookup
  /** The ids of the targets that it finds unreliable. */
  readonly unreliable: readonly string[]
  readonly early: EarlyScores | undefined
  readonly sampled: SampleCounts | undefined
  readonly counted: CountedProbes | undefined
}

/**
 * How reliable more than half of the vantages find an endpoint, from best to worst:
 *
 *   clean        no probe has failed lately
 *   reliable     too few have failed to tell
 *   open         the vantages are split, or their scores have not arrived
 *   unreliable   a steady share of the probes fails
 */
export type Grade = 'clean' | 'reliable' | 'open' | 'unreliable'

interface Vote {
  readonly grade: Grade
  /** The mean percentage of failed probes among those who find it unreliable; 0 if nobody does. */
  readonly percent: number
}

/** Counts the failure scores of the vantages at one moment. Each vantage has one vote, as for verdicts. */
export class ScoreVotes {
  readonly #index: EndpointIndex
  readonly #reports: readonly ScoreReport[]
  readonly #global: Uint8Array
  readonly #verdicts: 'early' | 'confirmed'
  readonly #counted = new Map<number, Vote>()
  #byVantage: readonly (readonly ((position: number) => readonly Vote[])[])[] | undefined

  /** `global` has the common states of the targets. `verdicts` says whether those of quick samples count. */
  constructor(
    index: EndpointIndex,
    reports: readonly ScoreReport[],
    global: Uint8Array,
    verdicts: 'early' | 'confirmed',
  ) {
    this.#verdicts = verdicts
    this.#index = index
    this.#reports = reports
    this.#global = global
  }

  /** The number of scores that were read so far. */
  get reads(): number {
    return this.#counted.size * this.#reports.length
  }

  /** The endpoints with a target that is unreliable for a process at `any` or at `most` of its vantages. It reads no details. */
  listSuspects(vantages: 'any' | 'most'): ReadonlySet<IndexedEndpoint> {
    const { list, endpointsOf } = this.#index
    const places = [...Map.groupBy(this.#reports, ({ vantage }) => vantage).values()]
    const counts = new Map<string, number>()
    for (const reports of places)
      for (const id of new Set(reports.flatMap(listVerdicts))) counts.set(id, (counts.get(id) ?? 0) + 1)
    const voting = (position: number): number =>
      places.filter((reports) => reports.some(({ states }) => states[position] !== TargetState.none)).length
    return new Set(
      [...counts].flatMap(([id, count]) => {
        const position = positionsIn(list).get(id)
        return position !== undefined && (vantages === 'any' || 2 * count > voting(position))
          ? endpointsOf[position]!
          : []
      }),
    )
  }

  /** An endpoint is as reliable as the checks that keep it up. Those for which `counts` is false are taken for clean. */
  gradeOf(row: number, counts: (check: string) => boolean = () => true): Grade {
    const { rule, positions } = this.#index.endpoints[row]!
    const stateOf = ({ target }: CheckLeaf): TargetState => this.#global[positions.get(target)!] as TargetState
    const isDown = evaluateRule(unmarked(rule), stateOf) === TargetState.down
    const ranked = evaluateRule(unmarked(rule), (leaf) => {
      if (!isDown && stateOf(leaf) === TargetState.down) return RANKED.unreliable
      return RANKED[counts(leaf.check) ? this.#count(positions.get(leaf.target)!).grade : 'clean']
    })
    return GRADES.find((grade) => RANKED[grade] === ranked)!
  }

  percentOf(row: number): number {
    return maxOf([0, ...this.#index.endpoints[row]!.counting.map((position) => this.#count(position).percent)])
  }

  /** By vantage: the share of these targets whose regular probe of this interval has failed. */
  failingShares(positions: readonly number[]): ReadonlyMap<string, number> {
    const { ids } = this.#index.list
    const shares = this.#reports.flatMap(({ vantage, states, counted }) => {
      const probed = positions.filter((position) => states[position] !== TargetState.none)
      const hasFailed = (position: number): boolean =>
        states[position] === TargetState.up
          ? isAmong(counted?.failed, ids[position]!)
          : !isAmong(counted?.passed, ids[position]!)
      return probed.length === 0 ? [] : [[vantage, probed.filter(hasFailed).length / probed.length] as const]
    })
    return new Map(shares)
  }

  #count(position: number): Vote {
    if (this.#index.targets[position]!.check.type === 'push') return CLEAN
    const known = this.#counted.get(position)
    if (known !== undefined) return known
    this.#byVantage ??= Map.groupBy(this.#reports, ({ vantage }) => vantage)
      .values()
      .map((all) => all.map((report) => readerOf(report, this.#index.list.ids, this.#verdicts === 'early')))
      .toArray()
    const vantages = this.#byVantage.map((readers) => readers.flatMap((read) => read(position)))
    const vote = majorityOf(vantages.filter((votes) => votes.length > 0).map(majorityOf))
    this.#counted.set(position, vote)
    return vote
  }
}

const GRADES: readonly Grade[] = ['clean', 'reliable', 'open', 'unreliable']
const CLEAN: Vote = { grade: 'clean', percent: 0 }

/** `evaluateRule` ranks four states, so each grade borrows the state of its rank. */
const RANKED: Readonly<Record<Grade, TargetState>> = {
  clean: TargetState.up,
  reliable: TargetState.failing,
  open: TargetState.none,
  unreliable: TargetState.down,
}

/** The ids of the targets that a process finds unreliable, early or for certain. */
export function listVerdicts({ unreliable, early = {} }: ScoreReport): readonly string[] {
  return [...unreliable, ...Object.keys(early).filter((id) => early[id]! > 0)]
}

function isAmong(ids: readonly string[] | undefined, id: string): boolean {
  if (ids === undefined) return false
  return SETS.getOrInsertComputed(ids, () => new Set(ids)).has(id)
}

/** A cache of sets for the lists of ids. A list may have thousands, and hundreds of pools ask. */
const SETS = new WeakMap<readonly string[], ReadonlySet<string>>()

/** A process abstains if it has no state for a target. */
function readerOf(
  { states, details, early }: ScoreReport,
  ids: readonly string[],
  countsEarly: boolean,
): (position: number) => readonly Vote[] {
  const detailAt = details()
  return (position) => {
    if (states[position] === TargetState.none) return []
    const detail = detailAt(position)
    const quick = early?.[ids[position]!]
    if (detail === undefined && quick === undefined) return [{ grade: 'open', percent: 0 }]
    const percent = quick === undefined ? detail?.failedPercent : detail?.failedPercent || (countsEarly ? quick : 0)
    return [percent === undefined ? CLEAN : { grade: percent > 0 ? 'unreliable' : 'reliable', percent }]
  }
}

function majorityOf(votes: readonly Vote[]): Vote {
  const mostAre = (...grades: Grade[]): boolean =>
    2 * votes.filter(({ grade }) => grades.includes(grade)).length > votes.length
  const percent = meanPercent(votes.map((vote) => vote.percent))
  if (mostAre('unreliable')) return { grade: 'unreliable', percent }
  if (mostAre('clean')) return { grade: 'clean', percent }
  return { grade: mostAre('clean', 'reliable') ? 'reliable' : 'open', percent }
}

/** Returns the mean of the percentages that are above 0. */
export function meanPercent(percents: readonly number[]): number {
  const some = percents.filter((percent) => percent > 0)
  return Math.round(some.reduce((sum, percent) => sum + percent, 0) / Math.max(1, some.length))
}
