import { setTimeout as pause } from 'node:timers/promises'
import { SeededRandom } from '../load/seeded-random.ts'
import { MoveWatch } from '../outage/move-watch.ts'
import { type Rival, TTL_S } from '../outage/rivals.ts'
import { type FaultName, type FaultyOrigins, TRIALS, type Trial } from './faulty-origins.ts'
import { type Visit, visit } from './user.ts'

export const VISIT_MS = 2000
/** How often a balancer is asked whether it has left a site. */
const LOOK_MS = { dead: 100, unreliable: 1000 } as const

/** What the users of one balancer saw in one trial, from the start of its fault. */
export interface Outcome {
  readonly rival: Rival
  readonly fault: FaultName
  readonly visits: readonly Visit[]
  /** Seconds until the balancer first answered with the spare site; undefined if it never did. */
  readonly leftAfter: number | undefined
}

/** Plays all trials with all balancers at once. Each fault lasts `spanMs`. Throws if a site is left before its fault. */
export async function playTrials(
  origins: FaultyOrigins,
  rivals: readonly Rival[],
  spanMs: number,
): Promise<readonly Outcome[]> {
  const random = new SeededRandom(1)
  const watchAll = (everyMs: number): readonly MoveWatch[] => rivals.map(({ port }) => new MoveWatch(port, everyMs))
  const [ofDead, ofUnreliable] = [watchAll(LOOK_MS.dead), watchAll(LOOK_MS.unreliable)]
  const play = async (trial: Trial): Promise<readonly Outcome[]> => {
    const { name, fault } = trial
    // Sites die before the other faults begin, whose doubts would compete with theirs. Cached answers get random ages.
    const faultMs = 1000 * TTL_S + (fault === 'dead' ? 0 : ONSET_MS + VERDICT_MS) + random.below(ONSET_MS)
    const firstVisitMs = random.below(1000 * TTL_S)
    await pause(firstVisitMs)
    await Promise.all(rivals.map((rival) => expectFirstSite(rival, name, faultMs - firstVisitMs)))
    await origins.fail(trial)
    const watches = fault === 'dead' ? ofDead : ofUnreliable
    return Promise.all(rivals.map((rival, i) => watchFault(rival, watches[i]!, trial, spanMs)))
  }
  try {
    return (await Promise.all(TRIALS.map(play))).flat()
  } finally {
    for (const watch of [...ofDead, ...ofUnreliable]) watch.stop()
  }
}

const ONSET_MS = 15_000
const VERDICT_MS = 10_000

async function expectFirstSite(rival: Rival, label: string, spanMs: number): Promise<void> {
  const visits = await visitFor(rival, label, spanMs)
  if (visits.some(({ site }) => site === 'spare'))
    throw new Error(`${rival.title}: the site ${label} was left while all was well: use an idle machine`)
}

async function watchFault(rival: Rival, watch: MoveWatch, { name, fault }: Trial, spanMs: number): Promise<Outcome> {
  const from = performance.now()
  watch.add(name)
  const visits = await visitFor(rival, name, spanMs)
  const leftMs = (watch.movedAt.get(name) ?? Number.POSITIVE_INFINITY) - from
  return { rival, fault, visits, leftAfter: leftMs > spanMs ? undefined : leftMs / 1000 }
}

/** Requests start at fixed times, so a slow site gets as many as a fast one. */
async function visitFor({ resolverPort }: Rival, label: string, spanMs: number): Promise<readonly Visit[]> {
  const from = performance.now()
  const until = (ms: number): Promise<void> => pause(Math.max(0, from + ms - performance.now()))
  const visits: Promise<Visit>[] = []
  for (let ms = VISIT_MS / 2; ms < spanMs; ms += VISIT_MS) {
    await until(ms)
    visits.push(visit(resolverPort, label))
  }
  await until(spanMs)
  return Promise.all(visits)
}
