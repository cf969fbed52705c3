import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { Estate } from '../large-site/estate.ts'
import { startWindrose } from '../large-site/watchers.ts'
import { controlCall } from '../measure/control-call.ts'
import { median } from '../measure/statistics.ts'
import { COMMAND, commandIn, withoutKeptConnections } from '../peers/windrose.ts'
import type { Bench, Suite } from '../suites/bench.ts'
import { ZONE } from '../world/world.ts'
import { formatSpread } from './teams.ts'

const ROUNDS_MAX = 4
const POOL = 1000
const SITES = [1, 2, 3]
const INTERVAL_MS = 500
const ASKED = (SITES.length * POOL * 1000) / INTERVAL_MS
const SETTLE_MS = 2000
const COUNT_MS = 5000
const WAIT_MAX_MS = 120_000

const GRANT = `revisions: on\nteams: { shop: { names: [shop.${ZONE}], networks: [127.0.0.0/8] } }`
const TEAM = `checks: { shop: { type: https, interval: ${INTERVAL_MS}ms, timeout: 490ms, tls: { verify: false } } }
services: { shop: { policy: failover, checks: [shop], pools: { ${SITES.map((site) => `s${site}: []`).join(', ')} } } }`

interface Trial {
  readonly failoverSeconds: number
  readonly probesPerSecond: number
}

/** How soon the platform's service leaves a dead pool while a team asks for far more probes than the server can make. */
export const probeFlood: Suite = async (bench) => {
  const rounds = Math.min(bench.rounds, ROUNDS_MAX)
  const row = (name: string, command: string, isFlooded: boolean) => ({
    name,
    command,
    isFlooded,
    trials: [] as Trial[],
  })
  const calm = row('no flood', COMMAND, false)
  const flood = row('flood', COMMAND, true)
  const rows = [
    calm,
    flood,
    ...(bench.against ? [row('flood, the other version', commandIn(bench.against), true)] : []),
  ]
  const estate = new Estate(join(bench.folder, 'flooded'), '1')
  try {
    for (let round = 1; round <= rounds; round++) {
      bench.say(`round ${round} of ${rounds}`)
      for (const { command, isFlooded, trials } of rows) trials.push(await runTrial(bench, estate, command, isFlooded))
    }
  } finally {
    await estate.stop()
  }
  const valuesOf = ({ trials }: typeof calm, key: keyof Trial): number[] => trials.map((trial) => trial[key])
  const ratioOf = (run: typeof calm): number =>
    median(valuesOf(run, 'failoverSeconds')) / median(valuesOf(calm, 'failoverSeconds'))
  return {
    title: 'A flood of probes',
    text: `One server runs on one core, and nginx stands for all endpoints on the other. The platform has one service with ten endpoints at each
of three sites, and the HTTPS check that \`init\` writes, but without \`keep_connection\`: so its probes compete for handshakes.
In a flood, a source of one team lists ${POOL.toLocaleString('en')} endpoints at each site.
Their check has a new TLS connection every ${INTERVAL_MS} ms, so the team asks for ${ASKED.toLocaleString('en')} probes a second. nginx counts the probes that are made.

Then the packet filter silences the platform's first pool, and the flood goes on. Failover is the time until the server answers with another
site. Each trial has a new server. The figures are medians of ${rounds} trials, with the range in brackets.`,
    columns: ['load', 'probes made a second', 'failover, s', 'against no flood'],
    rows: rows.map((run) => [
      run.name,
      formatSpread(valuesOf(run, 'probesPerSecond'), 0),
      formatSpread(valuesOf(run, 'failoverSeconds'), 2),
      ratioOf(run).toFixed(2),
    ]),
    goals: [
      {
        what: "the platform's failover in a team's flood of probes, against none",
        value: ratioOf(flood),
        max: 1.3,
        unit: '',
      },
      {
        what: 'the share of that flood that the core can make',
        value: median(valuesOf(flood, 'probesPerSecond')) / ASKED,
        max: 0.1,
        unit: '',
      },
    ],
  }
}

async function runTrial(bench: Bench, estate: Estate, command: string, isFlooded: boolean): Promise<Trial> {
  const edit = withoutKeptConnections
  const server = startWindrose(bench, estate, { services: 1, scheme: 'https' }, command, { edit, more: GRANT })
  try {
    await secondsUntil('the start', () =>
      fetch(`${server.api}/readyz`).then(
        ({ ok }) => ok,
        () => false,
      ),
    )
    await controlCall(server, 'PUT', '/teams/shop/files', { files: { 'team.yaml': TEAM } })
    for (const site of isFlooded ? SITES : []) {
      const endpoints = Array.from({ length: POOL }, (_, n) => `127.${10 + site}.${n >> 7}.${(n & 127) + 1}`)
      await controlCall(server, 'PUT', `/services/shop/pools/s${site}/sources/asg`, { endpoints })
    }
    await pause(SETTLE_MS)
    const before = estate.probes
    await pause(COUNT_MS)
    const probesPerSecond = ((estate.probes - before) * 1000) / COUNT_MS
    // A look returns the answer to the one before.
    server.haveLeft()
    await pause(100)
    if (server.haveLeft()[0]) throw new Error('the service has left a healthy pool')
    const failoverSeconds = await estate.fail('silent', () => secondsUntil('the failover', () => server.haveLeft()[0]!))
    return { failoverSeconds, probesPerSecond }
  } finally {
    await server.stop()
  }
}

async function secondsUntil(what: string, isDone: () => boolean | Promise<boolean>): Promise<number> {
  const start = performance.now()
  while (!(await isDone())) {
    if (performance.now() - start > WAIT_MAX_MS) throw new Error(`${what} took longer than ${WAIT_MAX_MS / 1000} s`)
    await pause(20)
  }
  return (performance.now() - start) / 1000
}
