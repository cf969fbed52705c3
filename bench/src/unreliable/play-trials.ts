import { setTimeout as pause } from 'node:timers/promises'
import { SeededRandom } from '../load/seeded-random.ts'
import type { Rival } from '../outage/rivals.ts'
import type { FaultyOrigins } from './faulty-origins.ts'
import type { Trial } from './scenes.ts'
import { type Answer, isServed, type Lookups } from './user.ts'

/** How often a user asks a resolver. */
export const VISIT_MS = 2000
const REQUEST_MS = 5000
/** How often a balancer is asked itself. */
const LOOK_MS = { dead: 100, other: 1000 } as const
/** For how long the answers are watched from the start of a burst. */
const AFTER_BURST_MS = 45_000

/** Trials, and the balancers that watch them. */
export interface Batch {
  readonly trials: readonly Trial[]
  readonly rivals: readonly Rival[]
}

/** One answer for each time that the name was asked for, or undefined if none came. */
export type Answers = readonly (Answer | undefined)[]

/** What happened in one trial, from the start of its fault. */
export interface Outcome {
  readonly trial: Trial
  /** Epoch milliseconds. */
  readonly startedAt: number
  /** A balancer had left the machine before its fault. */
  readonly isSpoiled: boolean
  /** Whether each request to the faulty machine was served. A harmless scene has none. */
  readonly served: readonly boolean[]
  readonly lookMs: number
  readonly seen: readonly Seen[]
}

export interface Seen {
  readonly rival: Rival
  /** The balancer's own answers. Unless the scene is harmless, they end when it has left the faulty machine. */
  readonly looks: Answers
  /** The answers of its resolver. A harmless scene has none. */
  readonly visits: Answers
}

export interface Stage {
  readonly origins: FaultyOrigins
  readonly lookups: Lookups
  /** The length of a lasting fault. */
  readonly spanMs: number
  /** The TTL of each balancer's answers. */
  readonly ttlsMs: ReadonlyMap<Rival, number>
}

/** Plays all trials with all balancers at once. */
export function playTrials(batches: readonly Batch[], stage: Stage): Promise<readonly Outcome[]> {
  const random = new SeededRandom(1)
  const { lookups, spanMs, ttlsMs } = stage
  const play = async (trial: Trial, rivals: readonly Rival[]): Promise<Outcome> => {
    const from = performance.now()
    const faultMs = Math.max(...ttlsMs.values()) + onsetMs(trial, spanMs, random)
    // The users arrive up to one TTL before the fault, so their cached answers have random ages.
    const age = random.below(1000) / 1000
    const cached = Promise.all(
      rivals.map(async (rival) => {
        await until(from + faultMs - age * ttlsMs.get(rival)!)
        return lookups.ask(rival.resolverPort, trial.name)
      }),
    )
    await until(from + faultMs)
    const before = [...(await Promise.all(rivals.map(({ port }) => lookups.ask(port, trial.name)))), ...(await cached)]
    return { ...(await watchFault(trial, rivals, stage)), isSpoiled: before.some((answers) => hasLeft(trial, answers)) }
  }
  return Promise.all(batches.flatMap(({ trials, rivals }) => trials.map((trial) => play(trial, rivals))))
}

/** Whether an answer has come, and lacks the faulty machine. */
export function hasLeft({ addresses }: Trial, answer: Answer | undefined): boolean {
  return answer?.addresses.includes(addresses[0]!) === false
}

/** Faults compete for a prober's extra probes. So sites die first, the other faults are spread out, and bursts come when those are settled. */
function onsetMs({ scene: { group, burstMs } }: Trial, spanMs: number, random: SeededRandom): number {
  if (group === 'dead') return random.below(DEATHS_MS)
  const lastingMs = DEATHS_MS + VERDICT_MS + random.below(ONSETS_MS)
  return burstMs === undefined ? lastingMs : lastingMs + spanMs / 3 + random.below(spanMs / 2)
}

const DEATHS_MS = 10_000
const VERDICT_MS = 5000
const ONSETS_MS = 60_000

async function watchFault(
  trial: Trial,
  rivals: readonly Rival[],
  { origins, lookups, spanMs }: Stage,
): Promise<Omit<Outcome, 'isSpoiled'>> {
  const { name, scene, addresses } = trial
  await origins.fail(trial)
  const startedAt = Date.now()
  const lookMs = scene.group === 'dead' ? LOOK_MS.dead : LOOK_MS.other
  const harmMs = scene.group === 'harmless' ? 0 : spanMs
  const watch = async (rival: Rival): Promise<Seen> => {
    let isDone = false
    const look = async (): Promise<Answer | undefined> => {
      const answer = await lookups.ask(rival.port, name)
      isDone ||= harmMs > 0 && hasLeft(trial, answer)
      return answer
    }
    const [looks, visits] = await Promise.all([
      repeat(look, lookMs, lookMs, scene.burstMs === undefined ? spanMs : AFTER_BURST_MS, () => isDone),
      repeat(() => lookups.ask(rival.resolverPort, name), VISIT_MS / 2, VISIT_MS, harmMs),
    ])
    return { rival, looks, visits }
  }
  const [served, seen] = await Promise.all([
    repeat(() => isServed(addresses[0]!), REQUEST_MS, REQUEST_MS, harmMs),
    Promise.all(rivals.map(watch)),
  ])
  return { trial, startedAt, served, lookMs, seen }
}

/** The calls start at fixed times, so a slow one delays no other. */
export async function repeat<T>(
  call: () => Promise<T>,
  firstMs: number,
  everyMs: number,
  lastMs: number,
  isDone: () => boolean = () => false,
): Promise<readonly T[]> {
  const from = performance.now()
  const results: Promise<T>[] = []
  for (let ms = firstMs; ms <= lastMs && !isDone(); ms += everyMs) {
    await until(from + ms)
    results.push(call())
  }
  return Promise.all(results)
}

/** Times are rounded, because waking up costs every process more than a query does. */
export function until(at: number): Promise<void> {
  return pause(Math.max(0, Math.round(at / TICK_MS) * TICK_MS - performance.now()))
}

const TICK_MS = 100
