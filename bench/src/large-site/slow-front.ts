import { type ChildProcess, fork, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { constants, setPriority } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { RedisProcess } from '../health/redis-process.ts'
import { endProcess } from '../peers/peer.ts'
import { checkOfInit, versionsOf, writeConfiguration } from '../peers/windrose.ts'
import type { Goal } from '../report/section.ts'
import { type Bench, type Suite, takePort } from '../suites/bench.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { addressesOf, POOL, writeCertificate } from './estate.ts'
import type { FrontSettings } from './front-process.ts'
import { sumMetric, untilAllUp } from './measure-watcher.ts'
import { ZONE_FILE } from './watchers.ts'

const ENDPOINTS = 200
/** For each vantage. The renewals of its connections take 20. */
const HANDSHAKES_PER_SECOND = 30
const STALL_S = 6
const DISTANT_ENDPOINTS = 600
const ROUND_TRIP_MS = 400
const SILENCE_S = 30
const WATCH_S = 120

interface Scene {
  readonly name: string
  readonly endpoints: number
  readonly vantages: number
  readonly settings: FrontSettings
  /** Resolves when the front works again. */
  readonly interrupt: (front: ChildProcess, api: string) => Promise<void>
  readonly goalSeconds: number
}

const SCENES: readonly Scene[] = [
  {
    name: 'distant',
    endpoints: DISTANT_ENDPOINTS,
    vantages: 1,
    settings: { roundTripMs: ROUND_TRIP_MS },
    interrupt: silence,
    goalSeconds: 20,
  },
  ...[1, 3].map((vantages) => ({
    name: 'slow',
    endpoints: ENDPOINTS,
    vantages,
    settings: { perSecond: vantages * HANDSHAKES_PER_SECOND },
    interrupt: stall,
    goalSeconds: 60,
  })),
]

/** How soon the endpoints behind a TLS front return after an outage. A distant front needs many handshakes at a time, and a slow one few. */
export const slowFront: Suite = async (bench) => {
  const rows: string[][] = []
  const goals: Goal[] = []
  for (const scene of SCENES) {
    for (const { name, command, isOwn } of versionsOf(bench)) {
      const { seconds, falls } = await play(bench, command, scene)
      const figures = Number.isNaN(seconds) ? ['never', '-'] : [seconds.toFixed(0), `${falls}`]
      rows.push([scene.name, `${scene.endpoints}`, `${scene.vantages}`, name, ...figures])
      bench.say(rows.at(-1)!.join(' | '))
      const what = `all endpoints are up behind a ${scene.name} front, vantages: ${scene.vantages}`
      const value = Number.isNaN(seconds) ? WATCH_S : seconds
      if (isOwn) goals.push({ what, value, max: scene.goalSeconds, unit: ' s' })
    }
  }
  const columns = ['front', 'endpoints', 'vantages', 'program', 'all up after s', 'later changes']
  return { title: 'The return of a distant or slow TLS front', text: TEXT, columns, rows, goals }
}

async function stall(front: ChildProcess): Promise<void> {
  front.kill('SIGSTOP')
  await pause(STALL_S * 1000)
  front.kill('SIGCONT')
}

/** A stopped process would find a queue of connections when it goes on, and a site that was cut off has none. */
async function silence(front: ChildProcess, api: string): Promise<void> {
  front.send({ isSilent: true } satisfies FrontSettings)
  await pause(SILENCE_S * 1000)
  const down = await sumMetric(api, 'windrose_site_endpoints\\{site="s1",verdict="down"\\}')
  if (down !== DISTANT_ENDPOINTS) throw new Error(`only ${down} endpoints of the silent site are down`)
  front.send({ isSilent: false } satisfies FrontSettings)
}

/** `seconds` is NaN if the endpoints do not return. */
async function play(
  bench: Bench,
  command: string,
  { endpoints, vantages, settings, interrupt }: Scene,
): Promise<{ seconds: number; falls: number }> {
  const folder = mkdtempSync(join(bench.folder, 'front-'))
  const port = takePort()
  const api = `http://127.0.0.1:${port + 1}`
  const front = fork(fileURLToPath(new URL('./front-process.js', import.meta.url)), writeCertificate(folder))
  // A real front has a machine of its own. One that waits for a processor would fall below its rate.
  setPriority(front.pid!, constants.priority.PRIORITY_HIGHEST)
  const children: ChildProcess[] = [front]
  const run = (...args: string[]): void =>
    void children.push(spawn(process.execPath, [command, ...args], { stdio: 'ignore' }))
  await once(front, 'message')
  const store = await RedisProcess.start()
  try {
    writeFiles(folder, port, store.url, command, endpoints)
    run('serve', '-c', join(folder, 'windrose.yaml'))
    for (let i = 1; i < vantages; i++) {
      const own = ['--vantage', `v${i}`, '--name', `v${i}`, '--state-dir', mkdtempSync(join(folder, 'agent-'))]
      const local = ['--no-control', '--resolver', `127.0.0.1:${port}`, '--local-dir', folder]
      run('agent', '--store', store.url, ...own, ...local)
    }
    if (Number.isNaN(await untilAllUp(api, endpoints))) throw new Error('the endpoints did not come up')
    await pause(15_000)
    front.send(settings)
    await pause(15_000)
    if (Number.isNaN(await untilAllUp(api, endpoints, 1)))
      throw new Error('the front does not carry the probes at rest')
    await interrupt(front, api)
    const from = performance.now()
    // The votes of the agents may still be on their way.
    await pause(5000)
    if (Number.isNaN(await untilAllUp(api, endpoints, WATCH_S))) return { seconds: Number.NaN, falls: 0 }
    const seconds = (performance.now() - from) / 1000
    const changes = await sumMetric(api, 'windrose_transitions_total')
    await pause(WATCH_S * 1000)
    return { seconds, falls: (await sumMetric(api, 'windrose_transitions_total')) - changes }
  } finally {
    await Promise.all(children.map(endProcess))
    await store.stop()
  }
}

function writeFiles(folder: string, port: number, store: string, command: string, endpoints: number): void {
  const check = checkOfInit(join(folder, 'init'), `https://${ZONE}/healthz`, command)
  const names = Array.from({ length: endpoints / POOL }, (_, n) => `n${n}`)
  const yaml = `sites: { s1: { country: DE } }
checks: { web: ${check.replace('{', '{ tls: { ca: origin.crt },')} }
services:
${names.map((name, n) => `  ${name}: { policy: failover, checks: [web], pools: { s1: [${addressesOf(1, n)}] } }`).join('\n')}
zones: { ${ZONE}: { records: zone, steer: { ${names.map((name) => `${name}: ${name}`).join(', ')} } } }\n`
  const health = JSON.stringify({ control: [], local_dir: folder, stores: [store], vantage: 'v0', name: 'v0' })
  writeConfiguration(yaml, ZONE_FILE, { world: WORLD, place: { folder, port }, health })
}

const TEXT = `All endpoints of a site have the check that \`init\` writes, and stand behind one front.

* The \`distant\` front has no queue, but a handshake takes ${2 * ROUND_TRIP_MS} ms, and a response ${ROUND_TRIP_MS} ms. It is silent for ${SILENCE_S} s.
* The \`slow\` front makes ${HANDSHAKES_PER_SECOND} handshakes a second for each vantage, in order, and also for clients that have left. It stands still for ${STALL_S} s.

The time runs from the end of that outage until the server has all endpoints up, ${WATCH_S} s at most. \`later changes\` counts the changes of
verdicts in the next ${WATCH_S} s. Each row is one run.`
