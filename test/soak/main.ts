import { once } from 'node:events'
import { cpSync, existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { ROOT } from '../source-files.ts'
import { AgeingFleet } from './ageing-fleet.ts'
import { passes } from './scorecard.ts'
import { playYear, WARM_ROUND } from './year.ts'

const ROUNDS = 26
const LOGS = 'test/output/soak'
const USAGE = `usage: npm run soak -- [--rounds N]

Plays a year on real processes whose clocks jump, and ends with 1 if a figure is above its limit. Needs root.
The logs and messages are left in ${LOGS}.

  --rounds N  play only the first rounds, of 14 days each: ${WARM_ROUND} to ${ROUNDS}`

function readRounds(): number {
  try {
    const { values } = parseArgs({ options: { rounds: { type: 'string' }, help: { type: 'boolean' } } })
    if (values.help) {
      console.log(USAGE)
      process.exit(0)
    }
    const rounds = Number(values.rounds ?? ROUNDS)
    if (!Number.isInteger(rounds) || rounds < WARM_ROUND || rounds > ROUNDS)
      throw new Error(`invalid --rounds "${values.rounds}": expected a whole number from ${WARM_ROUND} to ${ROUNDS}`)
    if (process.getuid?.() !== 0) throw new Error('the machines of the soak are namespaces: run it as root')
    return rounds
  } catch (error) {
    console.error(`${(error as Error).message}\n${USAGE}`)
    process.exit(2)
  }
}

function keepLogs({ lab }: AgeingFleet, folder: string): void {
  rmSync(folder, { recursive: true, force: true })
  for (const [name, { pathOf }] of lab.machines) {
    const log = ['/run/lab/windrose.log', '/run/lab/windrose-agent.log', 'posts'].map(pathOf).find(existsSync)
    if (log !== undefined) cpSync(log, join(folder, `${name}.log`))
  }
}

async function failOn(signal: NodeJS.Signals): Promise<never> {
  await once(process, signal)
  throw new Error(`the soak was ended by ${signal}`)
}

const rounds = readRounds()
const fleets = { used: new AgeingFleet(), healthy: new AgeingFleet() }
try {
  const figures = await Promise.race([
    playYear(fleets.used, fleets.healthy, rounds),
    failOn('SIGINT'),
    failOn('SIGTERM'),
  ])
  for (const figure of figures) {
    const value = String(Number(figure.value.toFixed(2))).padStart(8)
    console.log(`${passes(figure) ? 'ok  ' : 'FAIL'} ${figure.title.padEnd(56)}${value}  (at most ${figure.max})`)
  }
  process.exitCode = figures.every(passes) ? 0 : 1
} finally {
  for (const [name, fleet] of Object.entries(fleets)) {
    keepLogs(fleet, join(ROOT, LOGS, name))
    await fleet.lab.close()
  }
}
