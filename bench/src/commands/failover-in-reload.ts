import { ZONE } from '../world/world.ts'
import type { TimedFleet } from './timed-fleet.ts'
import { addressOf } from './write-files.ts'

/** Each round has a service of its own, because an endpoint that fails twice is flapping. */
const ROUNDS = 10

/** The slowest failover of the first server while it reloads one change after the other, less the slowest at rest, in seconds. The fleet must not have started. */
export async function delayOfFailover(fleet: TimedFleet, say: (line: string) => void): Promise<number> {
  const names = Array.from({ length: ROUNDS }, (_, i) => `trial${i}`)
  const primaryOf = (round: number): string => addressOf(0, 31_000 + round)
  const service = (name: string, i: number): string =>
    `  ${name}: { policy: failover, checks: [often], pools: { fra: [${primaryOf(i)}], iad: [${addressOf(1, 31_000)}] } }\n`
  // With the default interval, the wait for the next probe would hide a delay of a second.
  fleet.settings = fleet.settings
    .replace(/^checks:\n/m, `$&  often: { type: http, port: ${fleet.originPort}, host: ${ZONE}, interval: 1s }\n`)
    .replace(/^services:\n/m, `$&${names.map(service).join('')}`)
    .replace('www: web, ', `$&${names.map((name) => `${name}: ${name}, `).join('')}`)
  fleet.setTtl(2)
  await fleet.startServer()
  await fleet.settle()

  const failOver = async (round: number): Promise<number> => {
    const name = `${names[round]}.${ZONE}`
    await fleet.untilServedBy(0, name)
    const seconds = await fleet.estate.fail('silent', () => fleet.untilServedBy(1, name), primaryOf(round))
    say(`failover ${round + 1} of ${ROUNDS}: ${seconds.toFixed(1)} s`)
    return seconds
  }
  const calm: number[] = []
  const reloading: number[] = []
  for (let round = 0; round < ROUNDS / 2; round++) calm.push(await failOver(round))
  let isOver = false
  const reloadOften = async (): Promise<void> => {
    for (let ttl = 3; !isOver; ttl++) {
      fleet.setTtl(ttl)
      await fleet.reload()
    }
  }
  const failOften = async (): Promise<void> => {
    for (let round = ROUNDS / 2; round < ROUNDS; round++) reloading.push(await failOver(round))
  }
  await Promise.all([
    reloadOften(),
    failOften().finally(() => {
      isOver = true
    }),
  ])
  return Math.max(...reloading) - Math.max(...calm)
}
