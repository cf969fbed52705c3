import { setTimeout as pause } from 'node:timers/promises'
import { median } from '../measure/statistics.ts'
import { ZONE } from '../world/world.ts'
import type { TimedFleet } from './timed-fleet.ts'
import { addressOf } from './write-files.ts'

/** Each round has a service of its own, because an endpoint that fails twice is flapping. */
const ROUNDS = 10
const RELOAD_EVERY_MS = 250

/** How many seconds later the first server leaves a silent endpoint while it reloads one change after the other. */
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
  for (const line of ['rollback --to files --yes --reason bench', 'reload']) {
    const { status, stdout, stderr } = fleet.run(line)
    if (status !== 0) throw new Error(`windrose ${line} said: ${stdout}${stderr}`)
  }
  process.kill(fleet.servers[1]!.pid, 'SIGHUP')
  await pause(15_000)

  const [calm, reloading]: [number[], number[]] = [[], []]
  let ttl = 2
  const reload = (): void => {
    fleet.setTtl(++ttl)
    process.kill(fleet.servers[0]!.pid, 'SIGHUP')
  }
  for (const [round, name] of names.entries()) {
    const isCalm = round < ROUNDS / 2
    await fleet.untilServedBy(0, `${name}.${ZONE}`)
    const reloads = isCalm ? undefined : setInterval(reload, RELOAD_EVERY_MS)
    const watch = (): Promise<number> => fleet.untilServedBy(1, `${name}.${ZONE}`)
    const seconds = await fleet.estate.fail('silent', watch, primaryOf(round)).finally(() => clearInterval(reloads))
    say(`a failover ${isCalm ? 'at rest' : 'during reloads'}: ${seconds.toFixed(1)} s`)
    ;(isCalm ? calm : reloading).push(seconds)
  }
  return median(reloading) - median(calm)
}
