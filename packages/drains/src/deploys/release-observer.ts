import type { DeployCheckBody } from '@windrose/api'
import { type Fleet, ProbeTally } from '@windrose/fleet'
import { type Check, evaluateRule, TargetState, unmarked } from '@windrose/health'
import type { Override } from '@windrose/overrides'
import { type Endpoint, healthOf, isHealthy, isShownFlapping, isTakenOut } from '@windrose/steering'
import { BEAT_MS } from '@windrose/system'
import { poolOfId } from '@windrose/text'
import { type DrainedTarget, endpointsIn } from '../overrides/obstacles/drained-target.ts'
import { CHECK_SECONDS_MAX, checkSeconds, firstAttempt, listReturning } from './target-health.ts'

/** What the probes of a released target have shown. */
export type ReleaseFindings = Pick<DeployCheckBody, 'unproven' | 'excused'>

interface PoolProbes {
  /** By the name of the check. */
  readonly tallies: Map<string, ProbeTally>
  /** From then on, it is enough that no steady share has failed. */
  readonly settlesAt: number
}

/**
 * Finds out whether the pools in the target of one deploy fail a steady share of their probes (T10). It counts the regular probes of all
 * vantages, and quick samples of this server. Times are in milliseconds of LivedClock.
 */
export class ReleaseObserver {
  readonly drain: Override
  readonly #fleet: Fleet
  readonly #beganAt: number
  #countedAt: number
  readonly #pools = new Map<string, PoolProbes>()
  /** By the id of an endpoint that was not up at some time: whether it has come up since. */
  readonly #hasRisen = new Map<string, boolean>()
  /** By the id of a target: the tallies that want its quick samples. */
  #sampled = new Map<string, readonly ProbeTally[]>()
  #turn = 0

  constructor(fleet: Fleet, drain: Override) {
    this.drain = drain
    this.#fleet = fleet
    this.#beganAt = this.#countedAt = fleet.clock.now()
  }

  /** Counts the probes since the last step. Returns the ids of the targets to sample now. */
  step(target: DrainedTarget): readonly string[] {
    const { endpoints, targets } = target.index
    const now = this.#fleet.clock.now()
    this.#sampled = new Map()
    for (const [, members, probes] of this.#listPools(target)) {
      const positions = new Set(members.flatMap(({ index }) => endpoints[index]!.counting))
      for (const group of Map.groupBy(positions, (position) => targets[position]!.check.name).values()) {
        const { check } = targets[group[0]!]!
        const tally = tallyOf(probes, check)
        if (tally === undefined || check.type === 'push') continue
        // Until then, a vantage may report a probe from before the deploy.
        if (now - this.#beganAt >= check.intervalMs + BEAT_MS)
          tally.addCounted(target.index, target.reliability.votes, group, now - this.#countedAt)
        if (tally.credit >= PROVING_CREDIT || now >= probes.settlesAt) continue
        for (const { id } of group.map((position) => targets[position]!))
          this.#sampled.set(id, [...(this.#sampled.get(id) ?? []), tally])
      }
    }
    this.#countedAt = now
    const ids = [...this.#sampled.keys()]
    return Array.from({ length: Math.min(SAMPLES_MAX, ids.length) }, () => ids[this.#turn++ % ids.length]!)
  }

  addSample(vantage: string, id: string, hasFailed: boolean): void {
    for (const tally of this.#sampled.get(id) ?? []) tally.addSample(vantage, hasFailed)
  }

  judge(target: DrainedTarget): ReleaseFindings {
    const unproven: ReleaseFindings['unproven'][number][] = []
    const excused: string[] = []
    const pools = this.#listPools(target)
    const failsAsAWhole = ProbeTally.join(pools.flatMap(([, , { tallies }]) => [...tallies.values()])).fails(1)
    const isEnding = (this.drain.expiresAt ?? Number.POSITIVE_INFINITY) - this.#fleet.clock.timeMs() <= ENDING_MS
    for (const [pool, members, probes] of pools) {
      const isSettled = this.#fleet.clock.now() >= probes.settlesAt
      const tally = findUnproven(members, probes, target, isSettled)
      if (tally === undefined) continue
      const { probes: count, failed } = tally.total
      const message = `${pool} fails ${Math.round(failed)} of ${Math.round(count)} probes`
      const excuse = tally.isQuiet ? undefined : this.#findExcuse(pool, members, tally, target)
      const fails = excuse === undefined && (tally.fails(pools.length) || (failsAsAWhole && failed >= 0.5))
      if (excuse !== undefined && isSettled) excused.push(`${message}, ${excuse}`)
      else if (isEnding && !fails) excused.push(`${message}; the end of the drain leaves no time for more`)
      else unproven.push({ pool, message, fails })
    }
    return { unproven, excused }
  }

  /** A command may end before its restart does. So the count of a pool begins again when an endpoint is back from an early fall. */
  #listPools(target: DrainedTarget): readonly (readonly [string, readonly Endpoint[], PoolProbes])[] {
    const now = this.#fleet.clock.now()
    const checkedAt = this.#beganAt + checkSeconds(target) * 1000
    const returning = listReturning(this.#fleet, this.drain, target)
    for (const { id, index } of returning) {
      const isUp = healthOf(target.checked, index).state === 'up'
      const isEarly = now < checkedAt + OBSERVE_MS || !this.#pools.has(poolOfId(id))
      if (!isUp && isEarly && !this.#hasRisen.has(id)) this.#hasRisen.set(id, false)
      if (!isUp || this.#hasRisen.get(id) !== false) continue
      this.#hasRisen.set(id, true)
      this.#pools.delete(poolOfId(id))
    }
    const settlesAt = Math.max(checkedAt, now) + OBSERVE_MS
    const started = returning.filter(({ id }) => this.#hasRisen.get(id) !== false)
    return [...Map.groupBy(started, ({ id }) => poolOfId(id))].map(([pool, members]) => {
      return [pool, members, this.#pools.getOrInsert(pool, { tallies: new Map(), settlesAt })]
    })
  }

  /**
   * Says why the failures of a pool do not count, if they do not. Failures that the pool had before, and that the serving pools have too,
   * do not come from this release.
   */
  #findExcuse(
    pool: string,
    members: readonly Endpoint[],
    tally: ProbeTally,
    target: DrainedTarget,
  ): string | undefined {
    const before = firstAttempt(this.#fleet, this.drain).deploy?.failing?.[pool] ?? 0
    if (!isNoWorse(tally, before)) return undefined
    const reason = `but not more than before the deploy (${before} %)`
    const serving = listServing(members[0]!, target)
    if (serving.length === 0) return reason
    const elsewhere = target.reliability.percentOf(serving, target.checked)
    return isNoWorse(tally, elsewhere) ? `${reason} or in the pools that serve now (${elsewhere} %)` : undefined
  }
}

/** Undefined for a check that has no probes to count within a deploy. */
function tallyOf({ tallies }: PoolProbes, check: Check): ProbeTally | undefined {
  if (check.type === 'push' || check.intervalMs > CHECK_SECONDS_MAX * 1000) return undefined
  return tallies.getOrInsertComputed(check.name, () => new ProbeTally())
}

/** The worst tally of a pool, unless the checks whose tallies pass are enough to keep all its endpoints up. */
function findUnproven(
  members: readonly Endpoint[],
  probes: PoolProbes,
  { index: { endpoints, targets } }: DrainedTarget,
  isSettled: boolean,
): ProbeTally | undefined {
  const isProven = members.every(({ index }) => {
    const { rule, positions } = endpoints[index]!
    const state = evaluateRule(unmarked(rule), ({ target }) => {
      const tally = tallyOf(probes, targets[positions.get(target)!]!.check)
      const passes = tally === undefined || tally.credit >= PROVING_CREDIT || (isSettled && tally.isQuiet)
      return passes ? TargetState.up : TargetState.down
    })
    return state === TargetState.up
  })
  return isProven ? undefined : [...probes.tallies.values()].sort((a, b) => a.credit - b.credit)[0]
}

/** The endpoints that stand in for one of the target. Clients avoid those that rank as flapping, if they can. */
function listServing({ index: row }: Endpoint, target: DrainedTarget): readonly Endpoint[] {
  const { configuration, table } = target.index
  const rows = new Set(configuration.endpoints[row]!.servedBy.flatMap((service) => target.nearbyOf.get(service) ?? []))
  const others = endpointsIn(target, rows).filter(
    ({ index, weight }) => weight > 0 && !isTakenOut(healthOf(table.health, index)),
  )
  const preferred = others.filter(({ index }) => {
    const cell = healthOf(table.health, index)
    return isHealthy(cell) && !isShownFlapping(cell)
  })
  return preferred.length > 0 ? preferred : others
}

/**
 * Whether the counted share of failures is no higher than an earlier one. Both shares are estimates, so the counted one may be higher by
 * two standard errors and a margin.
 */
function isNoWorse({ total: { probes, failed } }: ProbeTally, percent: number): boolean {
  const share = percent / 100
  return share > 0 && failed / probes <= share + 2 * Math.sqrt((share * (1 - share)) / probes) + SHARE_MARGIN
}

/** The credit that proves a pool. A pool that fails 30 % of its probes passes so many in a row once in a thousand times. */
const PROVING_CREDIT = 20
/** The longest that a pool without failures delays its deploy. */
const OBSERVE_MS = 35_000
/** The command needs this long to end a drain before it expires. */
const ENDING_MS = 5000
const SHARE_MARGIN = 0.05
/** The most quick samples for one deploy, in each step. */
const SAMPLES_MAX = 10
