import { eventually } from '../support/processes.ts'
import type { AgeingFleet } from './ageing-fleet.ts'
import { DailyWork } from './daily-work.ts'
import { breakForGood, DOOMED, findClosed, findUnshown, findUntold, prepareNeglect } from './neglect.ts'
import { compareUses, measureAtRest, measureHeaps, measureStored, type Uses } from './resources.ts'
import { type Figure, passes, Scorecard } from './scorecard.ts'

const ROUND_DAYS = 14
/** Growth counts from this round on. Until then, code is compiled and caches fill. */
export const WARM_ROUND = 3

/** Starts both fleets, and lets them age side by side. Nothing but time happens to `healthy`. */
export async function playYear(used: AgeingFleet, healthy: AgeingFleet, rounds: number): Promise<Figure[]> {
  const print = (line: string): void => console.log(`${Math.round(process.uptime())} s, day ${used.day}: ${line}`)
  const card = new Scorecard(print)
  const work = new DailyWork(used, card)
  await healthy.start(['sin'])
  await used.start(['sin', DOOMED], () => work.prepare().then(() => prepareNeglect(used.lab)))
  await eventually(
    async () => (await used.statuses()).flatMap(({ endpoints }) => endpoints),
    (endpoints) => endpoints.every(({ verdict }) => verdict === 'up'),
  )
  await breakForGood(used.lab)

  const judgeStatus = async (): Promise<void> => {
    await card.addLasting('forgotten', async () => findUnshown(await used.statuses()))
    await card.addLasting('noise', async () =>
      (await healthy.statuses()).flatMap(({ problems }) => problems.map(({ kind }) => `the healthy fleet has ${kind}`)),
    )
  }
  const judgeMessages = async (): Promise<void> => {
    await card.addLasting('forgotten', () => findClosed(used.messages()))
    card.add(
      'noise',
      healthy.messages().map(({ text }) => `the healthy fleet has sent: ${text}`),
    )
  }

  const middle = Math.ceil(rounds / 2)
  let [warm, heaps]: Uses[] = [{}, {}]
  for (let round = 1; round <= rounds; round++) {
    print(`round ${round} of ${rounds}`)
    await work.play(round)
    // This also waits for a passing problem to end. The jump would make it two weeks old.
    await judgeStatus()
    if (round > 1) await judgeMessages()
    await card.addLasting('untold', () => findUntold(used.messages(), used.day, used.day + ROUND_DAYS))
    await Promise.all([used, healthy].map((fleet) => fleet.jump(ROUND_DAYS)))
    await work.validate()
    if (round === WARM_ROUND) warm = await measureAtRest(used)
    if (round === middle) heaps = await measureHeaps(used)
  }
  await measureAtRest(used)
  // This comes first, because the garbage of a main thread can exceed the limit of resident memory, and V8 may leave it for minutes.
  const heapGrowth = compareUses(middle, heaps, await measureHeaps(used))
  const figures = [...(await measureGrowth(used, warm)), ...heapGrowth, ...(await measureStored(used))]
  await judgeStatus()
  await judgeMessages()
  print(`${work.clients.asked} queries; the slowest failover took ${Math.max(...work.failoverSeconds).toFixed(1)} s`)
  return [...card.figures, ...figures]
}

/** V8 returns the free room of its heaps at a time of its own. A leak stays, however long the rest is. */
function measureGrowth(fleet: AgeingFleet, warm: Uses): Promise<Figure[]> {
  const measure = async (): Promise<Figure[]> => compareUses(WARM_ROUND, warm, await measureAtRest(fleet))
  return eventually(measure, (figures) => figures.every(passes)).catch(measure)
}
