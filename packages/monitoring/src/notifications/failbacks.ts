import { teamsIn } from '@windrose/config'
import { type Fleet, type FoundProblem, type Problem, problemKey } from '@windrose/fleet'
import { compileTarget, formatHeldPool, isDrainAfterFall, type Override } from '@windrose/overrides'
import { isFullDrain, parsePoolId, serviceOfId } from '@windrose/text'
import { poolProblem } from '../incidents/incident-problems.ts'

/** Follows the pools that await failback. Their clients stay at a standby that may take no writes, so each is a problem until a person acts. */
export class Failbacks {
  readonly #fleet: Pick<Fleet, 'overrides' | 'endpointIndex' | 'clock' | 'problems'>
  readonly #startedAt: number
  /** By pool: the problem of the outage that has moved its clients. Undefined for a wait that is no reason for a page. */
  #outages: ReadonlyMap<string, Problem | undefined> = new Map()

  constructor(fleet: Pick<Fleet, 'overrides' | 'endpointIndex' | 'clock' | 'problems'>) {
    this.#fleet = fleet
    this.#startedAt = fleet.clock.timeMs()
  }

  /** Reports `awaits_failback`. Returns the problems of the kind `site_down`, in which the outage of a pool lasts as long as its wait. */
  extend(failures: readonly Problem[]): readonly Problem[] {
    const { overrides, endpointIndex, problems } = this.#fleet
    const holds = new Map(overrides.inForce.filter(isDrainAfterFall).map((hold) => [formatHeldPool(hold.target), hold]))
    const teamOf = teamsIn(endpointIndex.configuration)
    const drains =
      holds.size === 0 ? [] : overrides.inForce.filter(isByPerson).map(({ target }) => compileTarget(target, teamOf))
    const waiting = [...holds].filter(([pool]) => {
      const endpoint = { ...parsePoolId(pool), endpoint: '' }
      return !drains.some((matches) => matches(endpoint))
    })
    problems.set(
      'awaits_failback',
      waiting.map(([pool]) => describeWait(pool)),
    )
    if (holds.size + this.#outages.size === 0) return failures
    const failing = new Map(
      failures.filter(({ impact }) => impact!.kind === 'partial').map((problem) => [poolOf(problem), problem]),
    )
    const outages = new Map<string, Problem | undefined>(holds.keys().map((pool) => [pool, undefined]))
    const waits = waiting.map(([pool, { createdAt }]) => {
      const { service, site } = parsePoolId(pool)
      const plain = poolProblem(site, createdAt, 'awaits failback', {
        kind: 'partial',
        service,
        clients: service,
        key: problemKey(service, 'partial'),
      })
      const fresh = createdAt >= this.#startedAt ? (failing.get(pool) ?? plain) : undefined
      const outage = this.#outages.has(pool) ? this.#outages.get(pool) : fresh
      outages.set(pool, outage)
      const problem = outage ?? plain
      return {
        ...problem,
        isDormant: outage === undefined,
        impact: { ...problem.impact!, isIdle: false, awaitsFailback: true },
      }
    })
    this.#outages = outages
    // A pool that has waited since an earlier failure has no clients.
    const isIdle = (problem: Problem): boolean =>
      problem.impact!.kind !== 'no_address' &&
      !problem.impact!.isUnreliable &&
      problem.since! > (holds.get(poolOf(problem))?.createdAt ?? Number.POSITIVE_INFINITY) + EARLIER_MS
    return [
      ...failures.map((problem) =>
        isIdle(problem) ? { ...problem, impact: { ...problem.impact!, isIdle: true } } : problem,
      ),
      ...waits,
    ]
  }
}

/** Another server may see a pool fail so much earlier. */
const EARLIER_MS = 10_000

function poolOf({ labels }: Problem): string {
  return labels!.pool![0]!
}

function describeWait(pool: string): FoundProblem {
  const service = serviceOfId(pool)
  const message = `pool ${pool} awaits failback, so its clients stay at the standby: run "windrose failback ${pool}", or drain the pool`
  return { level: 'warn', subject: pool, service, about: { services: [service] }, labels: { pool: [pool] }, message }
}

function isByPerson(override: Override): boolean {
  return (
    isFullDrain(override) &&
    !isDrainAfterFall(override) &&
    (override.drill ?? override.deploy ?? override.alerts) === undefined
  )
}
