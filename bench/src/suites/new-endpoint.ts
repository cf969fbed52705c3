import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { createLog, startServer } from '@windrose/server'
import { median } from '../measure/statistics.ts'
import { type Suite, takePort } from './bench.ts'

const SERVICES = 10_000
const NAMES = 100_000
const UDP_THREADS = 2
/** Sockets with different ports, so that the kernel distributes them over all threads. */
const SOCKETS = 16
const ADDED = 20

/** Measures the time from the call that adds an endpoint until every answering thread has answered with it. */
export const newEndpoint: Suite = async ({ folder, say }) => {
  const port = takePort()
  writeFiles(folder, port)
  say(`start with ${NAMES.toLocaleString('en')} names`)
  const configFile = join(folder, 'windrose.yaml')
  const server = await startServer({ configFile, log: createLog({ level: 'error', forPeople: false }) })
  await server.ready
  const watcher = new Worker(WATCHER, { workerData: { port, sockets: SOCKETS } })
  await once(watcher, 'message')
  // Wait until the work after the start is done.
  await pause(SETTLE_MS)
  const times: number[] = []
  try {
    say(`${ADDED} endpoints, one after the other`)
    for (let i = 0; i < ADDED; i++) {
      const service = (i * 7919) % SERVICES
      watcher.postMessage(`n${service}.bench.example.`)
      // The queries begin before the notice.
      await pause(PAUSE_MS)
      const start = process.hrtime.bigint()
      void fetch(`http://${server.control}/api/v1/services/s${service}/pools/fra/sources/bench`, {
        method: 'PUT',
        headers: {
          authorization: `Bearer ${readFileSync(join(server.stateDir, 'token'), 'utf8').trim()}`,
          'content-type': 'application/json',
        },
        body: JSON.stringify({ endpoints: ['198.51.100.1'] }),
      })
      const [end] = (await once(watcher, 'message')) as [bigint]
      times.push(Number(end - start) / 1e6)
    }
  } finally {
    await watcher.terminate()
    await server.stop()
  }
  const worst = Math.max(...times)
  return {
    title: 'A new endpoint',
    text: `An endpoint without checks joins a service at run time, in a configuration of ${NAMES.toLocaleString('en')} names and
${SERVICES.toLocaleString('en')} services: from the call of the API until all threads (${UDP_THREADS} UDP, 1 TCP) have answered with it; ${ADDED} times.`,
    columns: ['median ms', 'worst ms'],
    rows: [[median(times).toFixed(1), worst.toFixed(1)]],
    goals: [{ what: 'from news of an endpoint to answers of every thread, worst', value: worst, max: 50, unit: ' ms' }],
  }
}

const PAUSE_MS = 100
const SETTLE_MS = 2000
const WATCHER = new URL('./watch-answers.js', import.meta.url)

function writeFiles(folder: string, port: number): void {
  const count = (length: number, line: (i: number) => string): string =>
    Array.from({ length }, (_, i) => line(i)).join('\n')
  const zone = '$TTL 300\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 192.0.2.53\n'
  writeFileSync(join(folder, 'zone'), zone + count(NAMES - SERVICES, (i) => `a${i} A 192.0.2.9\n`))
  writeFileSync(
    join(folder, 'windrose.yaml'),
    `
listen: 127.0.0.1:${port}
control: { listen: 127.0.0.1:${port + 1} }
server: { udp_threads: ${UDP_THREADS} }
state_dir: state
sites: { fra: { country: DE }, iad: { country: US } }
services:
${count(SERVICES, (i) => `  s${i}: { policy: [{ failover: [fra, iad] }], answers: all, pools: { fra: [192.0.2.1], iad: [192.0.2.2] } }`)}
zones:
  bench.example:
    records: zone
    steer:
${count(SERVICES, (i) => `      n${i}: s${i}`)}
`,
  )
}
