import type { Fleet } from '@windrose/fleet'
import { type Check, isAlive, TargetState, voteLagMs } from '@windrose/health'
import type { Endpoint } from '@windrose/steering'
import { BEAT_MS, maxOf, minOf, SILENCE_MS } from '@windrose/system'
import type { Bounds } from '../periods.ts'

/**
 * Finds when endpoints really failed or recovered: a verdict comes later. This server's own probes give the closest bounds. Without
 * them, the timing of the check gives wider ones. Times are in epoch milliseconds.
 */
export class TurnTimes {
  readonly #fleet: Fleet
  readonly #at: number
  readonly #watchingSince: number

  /** `at` is the present time. */
  constructor(fleet: Fleet, at: number) {
    this.#fleet = fleet
    this.#at = at
    this.#watchingSince = fleet.contact.steadySince.timeMs
  }

  /** When the last one failed, of those endpoints that are down. */
  failureOf(endpoints: readonly Endpoint[]): Bounds {
    const { verdicts } = this.#fleet
    const down = endpoints.filter(({ id }) => verdicts.memoryOf(id).verdict === TargetState.down)
    if (!down.some(this.#hasJustTurned)) return this.#changeByCaller()
    const times = down.map((endpoint) => {
      const failing = this.#targetsOf(endpoint).filter(({ failingSince }) => failingSince !== undefined)
      // Its source has called it not ready.
      if (failing.length === 0) return [this.#ifWatched(this.#turnOf(endpoint) - WRITE_MS), this.#turnOf(endpoint)]
      const passes = failing.map(({ check, failingSince, passedAt, failedAt }) =>
        passedAt > NEVER && failedAt > passedAt ? passedAt : this.#ifWatched(failingSince! - voteLagMs(check, 1)),
      )
      return [minOf(passes), maxOf(failing.map(({ failingSince }) => failingSince!))]
    })
    return this.#between(maxOf(times.map(([passedAt]) => passedAt!)), maxOf(times.flat()))
  }

  /** When the first one recovered, of those endpoints that have just come up. */
  recoveryOf(endpoints: readonly Endpoint[]): Bounds {
    const { verdicts } = this.#fleet
    const risen = endpoints.filter(
      (endpoint) => isAlive(verdicts.memoryOf(endpoint.id)) && this.#hasJustTurned(endpoint),
    )
    const failures = risen.map((endpoint) => {
      const targets = this.#targetsOf(endpoint)
      const own = maxOf(targets.map(({ passedAt, failedAt }) => (passedAt > failedAt ? failedAt : NEVER)))
      return own > NEVER ? own : this.#beforeRise(targets)
    })
    return risen.length === 0 ? this.#changeByCaller() : this.#between(minOf(failures), this.#at)
  }

  /** Until when all of these endpoints that are down have surely failed. It is minus infinity just after a start. */
  lastFailureOf(endpoints: readonly Endpoint[]): number {
    const down = endpoints.filter(({ id }) => this.#fleet.verdicts.memoryOf(id).verdict === TargetState.down)
    const times = down.map((endpoint) => {
      const targets = this.#targetsOf(endpoint)
      // The time of a failure is not updated until a probe passes, so the timing of the check tells the latest one.
      const own = targets.map(({ check, passedAt, failedAt }) =>
        failedAt > passedAt ? Math.max(failedAt, this.#at - check.intervalMs - check.timeoutMs) : failedAt,
      )
      return maxOf([this.#beforeRise(targets), ...own])
    })
    return minOf([this.#beforeRise([]), ...times])
  }

  /** The first failed probe of an endpoint that is failing. */
  firstFailureOf(endpoint: Endpoint): number {
    return minOf([this.#at, ...this.#targetsOf(endpoint).flatMap(({ failingSince }) => failingSince ?? [])])
  }

  /** An earlier recovery would have changed the verdict by now. */
  #beforeRise(targets: readonly ProbedTarget[]): number {
    return this.#ifWatched(this.#at - maxOf([WRITE_MS, ...targets.map(({ check }) => voteLagMs(check, check.rise))]))
  }

  /** No verdict has changed, so a list, an override or a configuration has. */
  #changeByCaller(): Bounds {
    return this.#between(this.#ifWatched(this.#at - WRITE_MS), this.#at)
  }

  #between(earliest: number, latest: number): Bounds {
    const until = Math.round(latest > NEVER ? Math.min(latest, this.#at) : this.#at)
    return { earliest: earliest < this.#watchingSince ? null : Math.min(Math.round(earliest), until), latest: until }
  }

  /** What a server learns just after a start or a repair may have happened at any time before. */
  #ifWatched(time: number): number {
    return time < this.#watchingSince + SILENCE_MS ? NEVER : time
  }

  readonly #hasJustTurned = (endpoint: Endpoint): boolean => this.#at - this.#turnOf(endpoint) < 2 * BEAT_MS

  #turnOf({ id }: Endpoint): number {
    const { verdicts, clock } = this.#fleet
    return this.#at - (clock.now() - verdicts.memoryOf(id).turnedAt)
  }

  #targetsOf({ index }: Endpoint): readonly ProbedTarget[] {
    const { endpointIndex, verdicts } = this.#fleet
    return endpointIndex.endpoints[index]!.counting.map((position) => {
      const { id, check } = endpointIndex.targets[position]!
      const { passedAt = NEVER, failedAt = NEVER } = this.#fleet.details()(position) ?? {}
      return { check, failingSince: verdicts.failures.of(id), passedAt, failedAt }
    })
  }
}

interface ProbedTarget {
  readonly check: Check
  /** By the votes. */
  readonly failingSince: number | undefined
  /** By the probes of this server. */
  readonly passedAt: number
  readonly failedAt: number
}

const NEVER = Number.NEGATIVE_INFINITY
/** A write reaches the other servers within this time. */
const WRITE_MS = 5000
