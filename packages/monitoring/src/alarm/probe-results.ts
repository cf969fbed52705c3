import type { EndpointIndex } from '@windrose/fleet'
import {
  type Check,
  type CountedProbes,
  type DetailLookup,
  evaluateRule,
  hasRoles,
  mayVote,
  reachesFamily,
  TargetState,
  unmarked,
} from '@windrose/health'

/** The probe results of one connected server or agent, by position of the target. */
export interface VoterReport {
  readonly vantage: string
  readonly states: Uint8Array
  readonly details: DetailLookup
  readonly counted?: CountedProbes | undefined
}

/** The vantage of the report that has the pushes, and no probes. */
export const PUSHES = ''

/** How an address fails its probes. */
export interface AddressFault {
  /** The check that finds this failure first. An alias without addresses has none. */
  readonly check: Check | undefined
  /** Whether some vantage has reached the address before. */
  readonly wasReached: boolean
}

/** `unreached`: the probe fails, and no probe from there has ever passed. */
type Result = 'passes' | 'fails' | 'unreached' | 'unknown'

/** Tells from the latest probe of each vantage whether an address is failing (A5). It knows nothing of verdicts or overrides. */
export class ProbeResults {
  readonly #index: EndpointIndex
  readonly #reports: readonly VoterReport[]
  readonly #byVantage: ReadonlyMap<string, readonly VoterReport[]>
  readonly #isOnTrial: (endpoint: string) => boolean
  readonly #sound = new Map<number, boolean>()

  constructor(index: EndpointIndex, reports: readonly VoterReport[], isOnTrial: (endpoint: string) => boolean) {
    this.#index = index
    this.#reports = reports
    this.#byVantage = Map.groupBy(reports, ({ vantage }) => vantage)
    this.#isOnTrial = isOnTrial
  }

  /**
   * Whether the states of its own targets show that an endpoint passes in every view, whatever the details say. That holds until one
   * of them changes, so a minority that keeps failing does not make the alarm read the endpoint again and again.
   */
  isSound(row: number): boolean {
    return this.#sound.getOrInsertComputed(row, () => this.#passesAtWorst(row))
  }

  #passesAtWorst(row: number): boolean {
    const { rule, counting } = this.#index.endpoints[row]!
    if (counting.length === 0) return evaluateRule(unmarked(rule), () => TargetState.up) === TargetState.up
    const viewers = [undefined, ...this.#index.table.health.vantages]
    return counting.every((i) => viewers.every((viewer) => this.#ofTarget(i, viewer, worstResultOf) === 'passes'))
  }

  /** The result of an endpoint for the clients of a view; 0 is the global one. */
  of(row: number, view: number): AddressFault | 'passes' | 'unknown' {
    const { endpoints, targets, table } = this.#index
    const { id, rule, positions, counting } = endpoints[row]!
    const results = new Map(counting.map((i) => [i, this.#ofTarget(i, table.health.vantages[view - 1])]))
    const stateUpTo = (slowestMs: number): TargetState =>
      evaluateRule(unmarked(rule), ({ target }) => {
        const position = positions.get(target)!
        return targets[position]!.check.intervalMs > slowestMs ? TargetState.none : STATES[results.get(position)!]
      })
    const state = stateUpTo(Number.POSITIVE_INFINITY)
    if (state === TargetState.up) return 'passes'
    if (state === TargetState.none || this.#isOnTrial(id)) return 'unknown'
    // An hourly check must not delay the alarm if a quick one shows the same failure.
    const checks = counting.map((i) => targets[i]!.check).sort((a, b) => a.intervalMs - b.intervalMs)
    const check = checks.find(({ intervalMs }) => stateUpTo(intervalMs) === TargetState.down)
    return { check, wasReached: [...results.values()].includes('fails') }
  }

  /** Whether some process finds an endpoint passive. Such an endpoint fails like any other, so only texts need this. */
  isPassive(row: number): boolean {
    return this.#index.endpoints[row]!.counting.some(
      (i) => hasRoles(this.#index.targets[i]!.check) && this.#reports.some(({ details }) => details(i)?.isPassive),
    )
  }

  /** How the latest probe of one process counts. */
  ofReport(report: VoterReport, position: number, read: typeof worstResultOf = resultOf): Result {
    const { check } = this.#index.targets[position]!
    const result = mayVote(report.vantage, check) ? read(report, position, check) : 'unknown'
    if (result !== 'unreached' || check.vantages === undefined) return result
    const isReached = this.#reports.some(
      ({ vantage, states }) => mayVote(vantage, check) && states[position] !== TargetState.none,
    )
    if (!isReached) return result
    return this.#mustReach(report, position) ? 'fails' : 'unknown'
  }

  #ofTarget(position: number, viewer: string | undefined, read: typeof worstResultOf = resultOf): Result {
    const at = (reports: readonly VoterReport[] = []): Result =>
      combine(reports.map((voter) => this.ofReport(voter, position, read)))
    const own = viewer === undefined ? 'unknown' : at(this.#byVantage.get(viewer))
    return own === 'unknown' ? combine(this.#byVantage.values().map(at).toArray()) : own
  }

  /** A vantage that a check names counts from its first probe (C9). */
  #mustReach({ vantage, states }: VoterReport, position: number): boolean {
    const { targets } = this.#index
    return (
      targets[position]!.check.vantages !== undefined && vantage !== PUSHES && reachesFamily(states, targets, position)
    )
  }
}

function resultOf({ states, details }: VoterReport, position: number): Result {
  if (states[position] === TargetState.up) return 'passes'
  const detail = details(position)
  if (states[position] === TargetState.none) return detail?.hasFailed ? 'unreached' : 'unknown'
  return detail?.isRecovering ? 'passes' : 'fails'
}

/** The worst that this state can count as. A named vantage counts as soon as it reaches any other target of the family. */
function worstResultOf({ vantage, states }: VoterReport, position: number, check: Check): Result {
  if (states[position] === TargetState.up) return 'passes'
  const mayCount = check.vantages !== undefined && vantage !== PUSHES
  return states[position] === TargetState.none && !mayCount ? 'unreached' : 'fails'
}

/** Half of those that have ever reached an address are enough to fail it. The others count only if nobody has. */
function combine(results: readonly Result[]): Result {
  const count = (wanted: Result): number => results.filter((result) => result === wanted).length
  if (count('passes') > count('fails')) return 'passes'
  if (count('fails') > 0) return 'fails'
  return count('unreached') > 0 ? 'unreached' : 'unknown'
}

const STATES: Readonly<Record<Result, TargetState>> = {
  passes: TargetState.up,
  fails: TargetState.down,
  unreached: TargetState.down,
  unknown: TargetState.none,
}
