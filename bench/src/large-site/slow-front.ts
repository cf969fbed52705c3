import { type ChildProcess, fork, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { RedisProcess } from '../health/redis-process.ts'
import { endProcess } from '../peers/peer.ts'
import { checkOfInit, versionsOf, writeConfiguration } from '../peers/windrose.ts'
import { type Bench, type Suite, takePort } from '../suites/bench.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { addressesOf, writeCertificate } from './estate.ts'
import { sumMetric, untilAllUp } from './measure-watcher.ts'
import { ZONE_FILE } from './watchers.ts'

const SERVICES = 20
const ENDPOINTS = 200
/** For each vantage. The renewals of its connections take 20. */
const HANDSHAKES_PER_SECOND = 30
const STALL_S = 6
const WATCH_S = 120

/** How soon the endpoints behind a slow TLS front return after it has stalled once. */
export const slowFront: Suite = async (bench) => {
  const rows: string[][] = []
  const goals = []
  for (const vantages of [1, 3]) {
    for (const { name, command, isOwn } of versionsOf(bench)) {
      const { seconds, falls } = await playStall(bench, command, vantages)
      rows.push([`${vantages}`, name, ...(Number.isNaN(seconds) ? ['never', '-'] : [seconds.toFixed(0), `${falls}`])])
      bench.say(rows.at(-1)!.join(' | '))
      const what = `all endpoints are up after a stall, ${vantages} vantages`
      if (isOwn) goals.push({ what, value: Number.isNaN(seconds) ? WATCH_S : seconds, max: 60, unit: ' s' })
    }
  }
  const columns = ['vantages', 'program', 'all up after s', 'later changes']
  return { title: 'A stall of a slow TLS front', text: TEXT, columns, rows, goals }
}

/** `seconds` is NaN if the endpoints do not return. */
async function playStall(bench: Bench, command: string, vantages: number): Promise<{ seconds: number; falls: number }> {
  const [folder, port] = [mkdtempSync(join(bench.folder, 'front-')), takePort()]
  const api = `http://127.0.0.1:${port + 1}`
  const front = fork(fileURLToPath(new URL('./front-process.js', import.meta.url)), writeCertificate(folder))
  const children: ChildProcess[] = [front]
  const run = (...args: string[]): void =>
    void children.push(spawn(process.execPath, [command, ...args], { stdio: 'ignore' }))
  await once(front, 'message')
  const store = await RedisProcess.start()
  try {
    writeFiles(folder, port, store.url, command)
    run('serve', '-c', join(folder, 'windrose.yaml'))
    for (let i = 1; i < vantages; i++) {
      const own = ['--vantage', `v${i}`, '--name', `v${i}`, '--state-dir', mkdtempSync(join(folder, 'agent-'))]
      const local = ['--no-control', '--resolver', `127.0.0.1:${port}`, '--local-dir', folder]
      run('agent', '--store', store.url, ...own, ...local)
    }
    if (Number.isNaN(await untilAllUp(api, ENDPOINTS))) throw new Error('the endpoints did not come up')
    await pause(15_000)
    front.send(vantages * HANDSHAKES_PER_SECOND)
    await pause(15_000)
    if (Number.isNaN(await untilAllUp(api, ENDPOINTS, 1)))
      throw new Error('the front does not carry the probes at rest')
    front.kill('SIGSTOP')
    await pause(STALL_S * 1000)
    front.kill('SIGCONT')
    const from = performance.now()
    // The votes of the agents may still be on their way.
    await pause(5000)
    if (Number.isNaN(await untilAllUp(api, ENDPOINTS, WATCH_S))) return { seconds: Number.NaN, falls: 0 }
    const seconds = (performance.now() - from) / 1000
    const changes = await sumMetric(api, 'windrose_transitions_total')
    await pause(WATCH_S * 1000)
    return { seconds, falls: (await sumMetric(api, 'windrose_transitions_total')) - changes }
  } finally {
    await Promise.all(children.map(endProcess))
    await store.stop()
  }
}

function writeFiles(folder: string, port: number, store: string, command: string): void {
  const check = checkOfInit(join(folder, 'init'), `https://${ZONE}/healthz`, command)
  const names = Array.from({ length: SERVICES }, (_, n) => `n${n}`)
  const yaml = `sites: { s1: { country: DE } }
checks: { web: ${check.replace('{', '{ tls: { ca: origin.crt },')} }
services:
${names.map((name, n) => `  ${name}: { policy: failover, checks: [web], pools: { s1: [${addressesOf(1, n)}] } }`).join('\n')}
zones: { ${ZONE}: { records: zone, steer: { ${names.map((name) => `${name}: ${name}`).join(', ')} } } }\n`
  const health = JSON.stringify({ control: [], local_dir: folder, stores: [store], vantage: 'v0', name: 'v0' })
  writeConfiguration(yaml, ZONE_FILE, { world: WORLD, place: { folder, port }, health })
}

const TEXT = `${ENDPOINTS} endpoints with the check that \`init\` writes stand behind one front. It makes ${HANDSHAKES_PER_SECOND} handshakes a second for each vantage, in
order, and also for clients that have left. It stands still for ${STALL_S} s, once. The time runs from then until the server has all endpoints
up, ${WATCH_S} s at most. \`later changes\` counts the changes of verdicts in the next ${WATCH_S} s. Each row is one run.`
