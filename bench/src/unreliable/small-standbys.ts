import { SeededRandom } from '../load/seeded-random.ts'
import { mean } from '../measure/statistics.ts'
import type { Rival } from '../outage/rivals.ts'
import { type Answers, type Batch, hasLeft, repeat, type Stage, until } from './play-trials.ts'
import { CACHES, FIXED, type Scene, shedPercent, type Trial } from './scenes.ts'
import type { Answer } from './user.ts'

/** What the users of one balancer have lost in one trial with a small standby. */
export interface Cost {
  readonly trial: Trial
  readonly title: string
  /** The share of the requests that fail, summed over the seconds. */
  readonly secondsLost: number
  /** The balancer had left the primary before its fault. */
  readonly isSpoiled: boolean
  readonly answers: Answers
}

/** A trial is watched for this part of a lasting fault's time. The rest spreads the starts, since faults compete for extra probes. */
export const WATCHED = 0.75

/** Plays the trials in which the answers decide how much the standby fails. So each balancer has users, and a load, of its own. */
export async function playSmallStandbys({ trials, rivals }: Batch, stage: Stage): Promise<readonly Cost[]> {
  const { origins, lookups, spanMs, ttlsMs } = stage
  const random = new SeededRandom(2)
  const from = performance.now()
  const leadS = Math.max(...ttlsMs.values()) / 1000
  const play = async (trial: Trial, position: number): Promise<readonly Cost[]> => {
    const beginsAt = from + (position / trials.length) * (1 - WATCHED) * spanMs + random.below(PHASE_MS)
    await until(beginsAt)
    const usersOf = (rival: Rival): Users =>
      new Users(trial, {
        title: rival.title,
        ttlS: ttlsMs.get(rival)! / 1000,
        ask: () => lookups.ask(rival.port, trial.name),
        shed: (percent) => origins.shed(trial.spare.address, rival.path, percent),
      })
    const fixed = { addresses: trial.addresses, ttl: leadS }
    const all = [...rivals.map(usersOf), new Users(trial, { title: FIXED, ttlS: leadS, ask: async () => fixed })]
    let second = -leadS
    const step = async (): Promise<void> => {
      const now = second++
      await Promise.all([now === 0 && origins.fail(trial), ...all.map((users) => users.pass(now))])
    }
    await repeat(step, 1000, 1000, 1000 * leadS + WATCHED * spanMs)
    return all.map(({ cost }) => cost)
  }
  return (await Promise.all(trials.map(play))).flat()
}

/** Faults must not keep step with the probes. */
const PHASE_MS = 10_000

interface Balancer {
  readonly title: string
  readonly ttlS: number
  readonly ask: () => Promise<Answer | undefined>
  /** Makes the standby fail this percentage of the balancer's probes. */
  readonly shed?: (percent: number) => void
}

/** Equal groups of users, each behind a cache that keeps an answer for its TTL. The caches expire at evenly spaced times. */
export class Users {
  readonly #trial: Trial
  readonly #balancer: Balancer
  readonly #caches: readonly { isAway: boolean; dueAt: number }[]
  readonly #answers: (Answer | undefined)[] = []
  #secondsLost = 0
  #isSpoiled = false

  constructor(trial: Trial, balancer: Balancer) {
    this.#trial = trial
    this.#balancer = balancer
    const dueAt = (i: number): number => Math.floor((-(i + 1) * balancer.ttlS) / CACHES)
    this.#caches = Array.from({ length: CACHES }, (_, i) => ({ isAway: false, dueAt: dueAt(i) }))
  }

  get cost(): Cost {
    const { title } = this.#balancer
    return {
      trial: this.#trial,
      title,
      secondsLost: this.#secondsLost,
      isSpoiled: this.#isSpoiled,
      answers: this.#answers,
    }
  }

  /** Call it for every second, from one TTL before the fault. The fault begins with second 0. */
  async pass(second: number): Promise<void> {
    for (const cache of this.#caches.filter(({ dueAt }) => dueAt <= second)) {
      const answer = await this.#balancer.ask()
      this.#answers.push(answer)
      if (answer === undefined) continue
      cache.isAway = hasLeft(this.#trial, answer)
      cache.dueAt = second + answer.ttl
    }
    const away = mean(this.#caches.map(({ isAway }) => Number(isAway)))
    this.#balancer.shed?.(shedPercent(away))
    if (second < 0) this.#isSpoiled ||= away > 0
    else this.#secondsLost += failedShare(this.#trial.scene, second, away)
  }
}

function failedShare({ fault, burstMs = 0 }: Scene, second: number, away: number): number {
  const errors = fault !== undefined && 'percent' in fault && 1000 * second < burstMs ? fault.percent / 100 : 0
  const servedAway = (fault?.kind === 'errors everywhere' ? 1 - errors : 1) * (1 - shedPercent(away) / 100)
  return (1 - away) * errors + away * (1 - servedAway)
}
