import type { EndpointIndex } from '@windrose/fleet'
import { mayVote, positionsIn, TargetState } from '@windrose/health'
import { ProbeResults, type VoterReport } from '../probe-results.ts'

/** The counted probes of one target. */
export interface TargetCount {
  /** From 0 (passed) to 1 (failed), for each vantage that counts. */
  readonly failed: ReadonlyMap<string, number>
  /** Whether probes fail, and none has ever passed. */
  readonly isUnreached: boolean
}

/** The results of the regular probes of all vantages at one moment. The same vantages count as in the alarm for dead answers (A5). */
export class CountedResults {
  readonly index: EndpointIndex
  readonly latest: ProbeResults
  /** The positions of the targets with a failure at any vantage. */
  readonly suspects: Set<number> = new Set()
  readonly #reports: readonly VoterReport[]
  readonly #byVantage: ReadonlyMap<string, readonly VoterReport[]>
  /** By position: the results that the states do not show. */
  readonly #hidden: ReadonlyMap<VoterReport, ReadonlyMap<number, number>>

  constructor(index: EndpointIndex, reports: readonly VoterReport[], isOnTrial: (endpoint: string) => boolean) {
    this.index = index
    this.latest = new ProbeResults(index, reports, isOnTrial)
    this.#reports = reports
    this.#byVantage = Map.groupBy(reports, ({ vantage }) => vantage)
    this.#hidden = new Map(reports.map((report) => [report, listHidden(report, index)]))
    for (const [{ states }, hidden] of this.#hidden) {
      for (const position of hidden.keys()) this.suspects.add(position)
      for (const state of [TargetState.failing, TargetState.down])
        for (let i = states.indexOf(state); i >= 0; i = states.indexOf(state, i + 1)) this.suspects.add(i)
    }
  }

  /** Whether an endpoint passes, and no vantage has a failure to add. This is quick for a healthy one. */
  isClean(row: number): boolean {
    const { counting } = this.index.endpoints[row]!
    if (counting.some((position) => this.suspects.has(position))) return false
    return counting.every((position) => this.#isUpEverywhere(position)) || this.latest.isSound(row)
  }

  #isUpEverywhere(position: number): boolean {
    const { check } = this.index.targets[position]!
    const isUp = this.#reports.every(({ states }) => states[position] === TargetState.up)
    return isUp && this.#reports.some(({ vantage }) => mayVote(vantage, check))
  }

  /** Whether half of the processes have seen enough failures in a row to call a target down. */
  isDown(position: number): boolean {
    const known = this.#reports.map(({ states }) => states[position]).filter((state) => state !== TargetState.none)
    return known.length > 0 && 2 * known.filter((state) => state === TargetState.down).length >= known.length
  }

  of(position: number): TargetCount {
    const failed = new Map<string, number>()
    let hasUnreached = false
    for (const [vantage, reports] of this.#byVantage) {
      const results = reports.map((report) => this.#resultOf(report, position))
      const counted = results.filter((result) => typeof result === 'number')
      if (counted.length > 0) failed.set(vantage, counted.reduce((sum, result) => sum + result) / counted.length)
      hasUnreached ||= results.includes('unreached')
    }
    return { failed, isUnreached: hasUnreached && failed.size === 0 }
  }

  #resultOf(report: VoterReport, position: number): number | 'unreached' | 'unknown' {
    const state = report.states[position]
    if (state !== TargetState.none && mayVote(report.vantage, this.index.targets[position]!.check)) {
      return this.#hidden.get(report)!.get(position) ?? Number(state !== TargetState.up)
    }
    const latest = this.latest.ofReport(report, position)
    return latest === 'fails' ? 1 : latest === 'passes' ? 0 : latest
  }
}

function listHidden({ counted }: VoterReport, { list }: EndpointIndex): Map<number, number> {
  const hidden = new Map<number, number>()
  const place = (ids: readonly string[] = []): number[] => ids.flatMap((id) => positionsIn(list).get(id) ?? [])
  for (const position of place(counted?.failed)) hidden.set(position, 1)
  for (const position of place(counted?.passed)) hidden.set(position, 0)
  return hidden
}
