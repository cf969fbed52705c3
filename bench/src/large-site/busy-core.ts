import { execFile, spawn } from 'node:child_process'
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { promisify } from 'node:util'
import { controlCall } from '../measure/control-call.ts'
import { endProcess } from '../peers/peer.ts'
import { versionsOf } from '../peers/windrose.ts'
import type { Goal } from '../report/section.ts'
import type { Bench, Suite } from '../suites/bench.ts'
import { countEndpoints, Estate, type Size } from './estate.ts'
import { sumMetric, timesUntilMoved, untilAllUp } from './measure-watcher.ts'
import { startWindrose } from './watchers.ts'

const SIZE: Size = { services: 8, scheme: 'https' }
const NEIGHBOURS = 4
const QUIET_S = 60

/** In seconds, except for the verdicts. */
interface Figures {
  readonly start: number
  readonly falseVerdicts: number
  readonly status: number
  readonly reload: number
  readonly leaving: number
}

/** Whether a server works beside programs that keep its only core busy, as on a VPS that also runs the web site. */
export const busyCore: Suite = async (bench) => {
  const estate = new Estate(join(bench.folder, 'busy-core'), '1')
  const neighbours = Array.from({ length: NEIGHBOURS }, () =>
    spawn('taskset', ['-c', bench.serverCore, 'sh', '-c', 'while :; do :; done'], { stdio: 'ignore' }),
  )
  const rows: string[][] = []
  const goals: Goal[] = []
  try {
    for (const { name, command, isOwn } of versionsOf(bench)) {
      const { start, falseVerdicts, status, reload, leaving } = await measure(bench, estate, command)
      const seconds = [start, status, reload, leaving].map((value) => value.toFixed(1))
      rows.push([name, ...seconds, `${falseVerdicts}`])
      bench.say(rows.at(-1)!.join(' | '))
      if (!isOwn) continue
      goals.push(
        { what: 'on a busy core, a dead site is left', value: leaving, max: 15, unit: ' s' },
        { what: 'on a busy core, status answers', value: status, max: 3, unit: ' s' },
        { what: 'on a busy core, false verdicts', value: falseVerdicts, max: 0, unit: '' },
      )
    }
  } finally {
    await Promise.all([...neighbours.map(endProcess), estate.stop()])
  }
  const columns = ['program', 'all up after s', 'status s', 'reload s', 'silent site left after s', 'false verdicts']
  return { title: 'Beside busy neighbours', text: TEXT, columns, rows, goals }
}

async function measure(bench: Bench, estate: Estate, command: string): Promise<Figures> {
  const server = startWindrose(bench, estate, SIZE, command)
  const api = server.api!
  const statusArgs = ['-c', bench.serverCore, process.execPath, command, 'status', '--api', api]
  const statusTimes: number[] = []
  const askStatus = async (): Promise<void> => {
    // Its exit code does not matter, as long as it has printed the status.
    const ask = promisify(execFile)('taskset', statusArgs).catch((error) =>
      error.stdout ? error : Promise.reject(error),
    )
    statusTimes.push(await secondsOf(ask))
  }
  try {
    const start = await untilAllUp(api, countEndpoints(SIZE))
    const changes = await sumMetric(api, 'windrose_transitions_total')
    for (const end = performance.now() + QUIET_S * 1000; performance.now() < end; await pause(10_000)) await askStatus()
    appendFileSync(join(server.folder, 'zone'), 'new A 192.0.2.1\n')
    const reload = await secondsOf(controlCall(server, 'POST', '/reload'))
    await pause(10_000)
    const falseVerdicts = (await sumMetric(api, 'windrose_transitions_total')) - changes
    const times = await estate.fail('silent', () => timesUntilMoved(server, true).finally(askStatus))
    return { start, falseVerdicts, status: Math.max(...statusTimes), reload, leaving: Math.max(...times) }
  } finally {
    await server.stop()
  }
}

async function secondsOf(work: Promise<unknown>): Promise<number> {
  const from = performance.now()
  await work
  return (performance.now() - from) / 1000
}

const TEXT = `A server with ${countEndpoints(SIZE)} https endpoints shares its only core with ${NEIGHBOURS} endless loops of the usual priority, in one control group. It starts,
runs for ${QUIET_S} s, and reloads. Then one site goes silent, and the time runs until the last service has left it. \`windrose status\` runs on the
same core every 10 s, and once in the outage; the table has its longest time. Each row is one run.`
