import { spawn } from 'node:child_process'
import { mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs'
import { availableParallelism, setPriority, tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { composeMessage, type Name, queryMessage, Rtype, readName } from '@windrose/dns'
import { requestUpgrade } from '@windrose/server'
import { freePort } from '../health/redis-process.ts'
import { GeneratorProcess, NICE } from '../load/generator-process.ts'
import type { LoadResult } from '../load/load.ts'
import { SpeedWatch } from '../measure/speed-watch.ts'
import { untilAnswering } from '../peers/peer.ts'
import { serveCommand, writeWindroseFiles } from '../peers/windrose.ts'
import { formatGoals } from '../report/format-section.ts'
import { STEERED } from '../suites/workloads.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { askOverTcp, type TcpResult } from './tcp-clients.ts'

const USAGE = `Usage: npm run bench -- --takeover [OPTIONS]

Replaces a server again and again while clients ask it, and counts what is lost.

  --times COUNT      takeovers (default 100)
  --rate COUNT       UDP queries a second (default 20000)
`

const { values } = parseArgs({
  options: {
    times: { type: 'string', default: '100' },
    rate: { type: 'string', default: '20000' },
    help: { type: 'boolean', default: false },
  },
})
if (values.help) {
  console.log(USAGE)
  process.exit(0)
}
const times = Number(values.times)
const queriesPerSecond = Number(values.rate)

const folder = mkdtempSync(join(tmpdir(), 'windrose-takeover-'))
let port = await freePort()
// The next port is for the control API. One that a client used stays taken for a minute.
while (!(await freePort(port + 1).catch(() => undefined))) port = await freePort()
writeWindroseFiles(WORLD, { folder, port, database: '' })
const { program, args } = serveCommand({ folder, port, database: '' })
const log = openSync(join(folder, 'log'), 'a')
const first = spawn(program, args, { stdio: ['ignore', log, log] })
const generator = new GeneratorProcess(`0-${availableParallelism() - 1}`)
try {
  // This process is the TCP clients. Its children have their own priority already.
  setPriority(NICE)
} catch {
  // Without the permission, some time that it waits for its core counts as the server's.
}
const qname = readName(`g000000.${ZONE}.`) as Name
const query = composeMessage(queryMessage({ qname, qtype: Rtype.A }))
/** The process that answers now. */
let pid = first.pid!

interface Seen extends TcpResult {
  readonly udp: readonly LoadResult[]
  /** Of the processors in their slowest second, as a part of their usual speed. */
  readonly speed: number
}

/** Sends queries over UDP and TCP while `work` runs. */
async function load(work: () => Promise<void>): Promise<Seen> {
  const watch = new SpeedWatch()
  const stopTcp = askOverTcp(port, query, TCP_PER_SECOND)
  let isOver = false
  const working = work().finally(() => {
    isOver = true
  })
  const udp: LoadResult[] = []
  while (!isOver) {
    udp.push(
      await generator.run({
        target: { address: '127.0.0.1', port },
        queries: STEERED.queries(WORLD),
        sockets: SOCKETS,
        durationMs: SLICE_MS,
        lostAfterMs: LOST_MS,
        seed: udp.length,
        pace: { kind: 'open', queriesPerSecond, rests: true },
      }),
    )
  }
  await working
  return { ...(await stopTcp()), udp, speed: watch.stop() }
}

async function replaceOften(): Promise<void> {
  for (let i = 1; i <= times; i++) {
    const outcome = await requestUpgrade(join(folder, 'state'), [program, args[0]!], pid)
    if ('problem' in outcome) throw new Error(outcome.problem)
    pid = outcome.pid
    if (i % 10 === 0) console.error(`  ${i} takeovers`)
    await pause(PAUSE_MS)
  }
}

const TCP_PER_SECOND = 200
const SOCKETS = 16
const SLICE_MS = 5000
const LOST_MS = 5000
const PAUSE_MS = 200

const sum = (seen: Seen, pick: (result: LoadResult) => number): number =>
  seen.udp.reduce((all, result) => all + pick(result), 0)
const slowest = (seen: Seen): number => Math.max(...seen.udp.map(({ latency }) => latency.max / 1e6))

try {
  await untilAnswering(first, { address: '127.0.0.1', port })
  await load(() => pause(SLICE_MS))
  const start = performance.now()
  const busy = await load(replaceOften)
  // The slowest of more queries is slower, so both take the same time.
  const busyMs = performance.now() - start
  console.error('  without takeovers')
  const calm = await load(() => pause(busyMs))
  for (const [what, seen] of [
    [`${times} takeovers`, busy],
    ['without takeovers', calm],
  ] as const) {
    console.log(
      `${what}: UDP ${sum(seen, ({ sent }) => sent)} asked, ${sum(seen, ({ lost }) => lost)} lost, slowest ${slowest(seen).toFixed(0)} ms; ` +
        `TCP ${seen.asked} asked, ${seen.lost} lost, slowest ${seen.slowest.toFixed(0)} ms; ` +
        `processors at ${Math.round(seen.speed * 100)} % of their speed in the slowest second`,
    )
  }
  const goals = [
    { what: 'UDP queries lost', value: sum(busy, ({ lost }) => lost), max: 0, unit: '' },
    { what: 'TCP queries lost', value: busy.lost, max: 0, unit: '' },
    { what: 'slowest UDP answer, of that without takeovers', value: slowest(busy) / slowest(calm), max: 2, unit: 'x' },
    { what: 'slowest TCP answer, of that without takeovers', value: busy.slowest / calm.slowest, max: 2, unit: 'x' },
  ]
  console.log(`\n${formatGoals(goals)}`)
} finally {
  generator.stop()
  for (const line of readFileSync(join(folder, 'log'), 'utf8').split('\n')) {
    if (line !== '' && !line.includes('"level":"info"')) console.log(line)
  }
  try {
    process.kill(pid, 'SIGTERM')
  } catch {
    // It has already ended, which is why the benchmark stopped.
  }
  await pause(PAUSE_MS * 10)
  rmSync(folder, { recursive: true, force: true })
}
