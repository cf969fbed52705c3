import type { IndexedEndpoint } from '@windrose/fleet'
import { checkTimeMs, evaluateRule, TargetState, unmarked } from '@windrose/health'
import type { CountedResults, TargetCount } from './counted-results.ts'
import { lowerMedian, RunningRank } from './running-rank.ts'

/** How the requests to one address have failed in a step. */
export interface AddressFailure {
  /** The share of its requests that have failed in this step. */
  readonly failed: number
  readonly isUnreached: boolean
  readonly excuses: Excuses
}

/** The times for which all requests to an address may fail, or half of them for twice as long, without counting as a lasting fault. */
export interface Excuses {
  /** A failover costs the check time, and a rolling restart at most twice that. */
  readonly restartMs: number
  /** A few failed probes may be chance, above all at a single vantage. */
  readonly chanceMs: number
}

/** Turns the counted probes of one endpoint into the share of its requests that fail, for the clients of one view. */
export class AddressMeter {
  /** By the id of a target. */
  readonly #vantages = new Map<string, RunningRank<string>>()
  readonly #checks = new RunningRank<string>()

  /** Measures one step. Undefined if there are too few results. `viewer` is the vantage of the view. */
  step(
    row: number,
    viewer: string | undefined,
    results: CountedResults,
    elapsedMs: number,
  ): AddressFailure | undefined {
    const { endpoints, targets } = results.index
    const endpoint = endpoints[row]!
    const failedMs = new Map<string, number>()
    let excuses = ENDLESS
    let leadMaxMs = Number.POSITIVE_INFINITY
    let isUnreached = false
    for (const position of endpoint.counting) {
      const { id, check } = targets[position]!
      const count = inView(results.of(position), viewer)
      if (count.failed.size === 0 && !count.isUnreached) continue
      const probeMs = Math.max(elapsedMs, check.type === 'push' ? 0 : check.intervalMs)
      const ms = count.isUnreached ? elapsedMs : this.#addVantages(id, count, elapsedMs, LEAD_PROBES * probeMs)
      failedMs.set(id, ms)
      leadMaxMs = Math.min(leadMaxMs, LEAD_PROBES * probeMs)
      // An hourly check must not delay the page if a quick one shows the same failure.
      const chanceMs = probeMs * (count.failed.size > 1 ? CHANCE_PROBES : CHANCE_PROBES_ALONE)
      if (ms > 0 && chanceMs < excuses.chanceMs) excuses = { restartMs: 2 * checkTimeMs(check)[1], chanceMs }
      isUnreached ||= count.isUnreached
    }
    if (stateAt(endpoint, failedMs, Number.MIN_VALUE) === TargetState.none) return undefined
    // Two checks that each fail a tenth of their probes show one fault, so their failures do not add up.
    const ms = this.#checks.add(failedMs, (sums) => chooseByRule(endpoint, sums), leadMaxMs)
    return { failed: Math.min(1, ms / elapsedMs), isUnreached: isUnreached && ms > 0, excuses }
  }

  #addVantages(target: string, { failed }: TargetCount, elapsedMs: number, leadMaxMs: number): number {
    if (!this.#vantages.has(target)) this.#vantages.set(target, new RunningRank())
    const amounts = new Map(failed.entries().map(([vantage, share]) => [vantage, Math.round(share * elapsedMs)]))
    return this.#vantages.get(target)!.add(amounts, lowerMedian, leadMaxMs)
  }
}

function inView(count: TargetCount, viewer: string | undefined): TargetCount {
  if (viewer === undefined || !count.failed.has(viewer)) return count
  return { ...count, failed: new Map([[viewer, count.failed.get(viewer)!]]) }
}

/** The highest sum for `all`, and the lowest for `any`. */
function chooseByRule(endpoint: IndexedEndpoint, sums: ReadonlyMap<string, number>): number {
  const sorted = [...sums.values()].sort((a, b) => b - a)
  return sorted.find((limit) => stateAt(endpoint, sums, limit) === TargetState.down) ?? 0
}

/** The state of an endpoint if its targets fail from this sum on. */
function stateAt({ rule }: IndexedEndpoint, sums: ReadonlyMap<string, number>, limit: number): TargetState {
  return evaluateRule(unmarked(rule), ({ target }) => {
    if (!sums.has(target)) return TargetState.none
    return sums.get(target)! >= limit ? TargetState.down : TargetState.up
  })
}

const ENDLESS: Excuses = { restartMs: Number.POSITIVE_INFINITY, chanceMs: Number.POSITIVE_INFINITY }
const CHANCE_PROBES = 7
const CHANCE_PROBES_ALONE = 12
/** Vantages that see the same fault soon differ by this many failed probes. */
const LEAD_PROBES = 4
