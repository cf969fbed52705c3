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

/** Plays all trials with all balancers at once. Each fault lasts `spanMs`. Throws if users had trouble before their fault. */
export async function playTrials(
  origins: FaultyOrigins,
  rivals: readonly Rival[],
  spanMs: number,
): Promise<readonly Outcome[]> {
  const random = new SeededRandom(1)
  const play = async (trial: Trial): Promise<readonly Outcome[]> => {
    const { name, fault } = trial
    // Sites die before the other faults begin, whose doubts would compete with theirs. Cached answers get random ages.
    const faultMs = 1000 * TTL_S + (fault === 'dead' ? 0 : ONSET_MS + VERDICT_MS) + random.below(ONSET_MS)
    const firstVisitMs = random.below(1000 * TTL_S)
    await pause(firstVisitMs)
    await Promise.all(rivals.map((rival) => expectFirstSite(rival, name, faultMs - firstVisitMs)))
    await origins.fail(trial)
    return Promise.all(rivals.map((rival) => watchFault(rival, trial, spanMs)))
  }
  return (await Promise.all(TRIALS.map(play))).flat()
}

const ONSET_MS = 15_000
const VERDICT_MS = 10_000

async function expectFirstSite(rival: Rival, label: string, spanMs: number): Promise<void> {
  const visits = await visitFor(rival, label, spanMs)
  const wrong = visits.filter(({ site, hasFailed }) => hasFailed || site !== 'first')
  if (wrong.length > 0)
    throw new Error(
      `${rival.title}: while all was well, users of ${label} got ${JSON.stringify(wrong)}: use an idle machine`,
    )
}

async function watchFault(rival: Rival, { name, fault }: Trial, spanMs: number): Promise<Outcome> {
  const from = performance.now()
  const watch = new MoveWatch(rival.port, fault === 'dead' ? LOOK_MS.dead : LOOK_MS.unreliable)
  watch.add(name)
  const [visits] = await Promise.all([visitFor(rival, name, spanMs), pause(spanMs).then(() => watch.stop())])
  const movedAt = watch.movedAt.get(name)
  return { rival, fault, visits, leftAfter: movedAt === undefined ? undefined : (movedAt - from) / 1000 }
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
