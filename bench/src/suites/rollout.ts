import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { composeMessage, type Name, queryMessage, Rtype, readName } from '@windrose/dns'
import { RedisProcess } from '../health/redis-process.ts'
import { AnswerWatch } from '../load/answer-watch.ts'
import { controlCall } from '../measure/control-call.ts'
import { median } from '../measure/statistics.ts'
import { type Peer, type RunningPeer, startPeer } from '../peers/peer.ts'
import { COMMAND, serveCommand, windrose, writeConfiguration } from '../peers/windrose.ts'
import type { Section } from '../report/section.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { type Bench, type Suite, takePort } from './bench.ts'

const NAMES = ['ns1', 'ns2', 'ns3']
const QUERIES_PER_SECOND = 1000
const QUERY = composeMessage(queryMessage({ qname: readName(`www.${ZONE}.`) as Name, qtype: Rtype.A }))

type Files = { readonly 'windrose.yaml': string; readonly zone: string }

/** Applies a revision and rolls it back, again and again, while three servers answer; counts lost and mixed answers. */
export const rollout: Suite = async (bench) => {
  const keys = join(bench.folder, 'rollout-keys')
  const names = NAMES.map((name) => `${name}/${name}`)
  execFileSync(process.execPath, [COMMAND, 'keys', 'fleet', ...names, '--dir', keys], { stdio: 'pipe' })
  const redis = await RedisProcess.start()
  const origin = createServer((socket) => socket.on('error', () => undefined).end())
  await once(origin.listen(0, '127.0.0.1'), 'listening')
  const [before, after] = [0, 1].map((n) => filesOf(n, (origin.address() as AddressInfo).port)) as [Files, Files]
  const servers: RunningPeer[] = []
  try {
    for (const name of NAMES) {
      const signed = `keys: ${keys}/fleet.yaml, signing_key: ${keys}/server-${name}-${name}.pem`
      const health = `{ control: [], stores: ["${redis.url}"], name: ${name}, ${signed} }`
      const peer: Peer = {
        ...windrose,
        isRight: () => true,
        prepare: (world, place) => {
          writeConfiguration(`revisions: on\n${before['windrose.yaml']}`, before.zone, { world, place, health })
          return serveCommand(place)
        },
      }
      const place = { folder: join(bench.folder, `rollout-${name}`), port: takePort(), database: '' }
      servers.push(await startPeer(peer, WORLD, place, '0,1'))
    }
    return await measure(bench, servers, [before, after])
  } finally {
    await Promise.all(servers.map((server) => server.stop()))
    origin.close()
    await redis.stop()
  }
}

/** The revisions differ in a record of the zone and in a service, and one answer shows both. */
function filesOf(n: number, port: number): Files {
  return {
    'windrose.yaml': `
sites: { fra: {} }
checks: { tcp: { type: tcp, port: ${port} } }
services: { web: { policy: failover, ttl: ${30 + n}s, checks: [tcp], pools: { fra: [127.0.0.1] } } }
zones: { ${ZONE}: { records: zone, steer: { web0: web, web1: web } } }
`,
    zone: `$TTL 300\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 192.0.2.53\nwww CNAME web${n}\n`,
  }
}

async function measure(
  bench: Bench,
  servers: readonly RunningPeer[],
  [before, after]: [Files, Files],
): Promise<Section> {
  let head = await untilSettled(servers, null)
  const change = async (i: number, files?: Files): Promise<number> => {
    const start = performance.now()
    const path = files === undefined ? '/rollbacks' : '/rollouts'
    const { id } = (await controlCall(servers[i % servers.length]!, 'POST', path, { files, parent: head })) as Listed
    head = await untilSettled(servers, id)
    return performance.now() - start
  }
  const right = new Set<string>()
  for (const files of [after, before]) {
    await change(0, files)
    const watch = await AnswerWatch.open(servers[0]!.target, QUERY)
    await watch.run(1, () => true)
    for (const response of watch.counts.keys()) right.add(response)
  }
  if (right.size !== 2) throw new Error(`the two revisions give ${right.size} answers`)

  bench.say(`${bench.changes} applies and rollbacks`)
  const watches = await Promise.all(servers.map(({ target }) => AnswerWatch.open(target, QUERY)))
  let isOver = false
  const asking = Promise.all(watches.map((watch) => watch.run(QUERIES_PER_SECOND, () => isOver)))
  const times: number[] = []
  try {
    for (let i = 0; i < bench.changes; i++) times.push(await change(i, i % 2 === 0 ? after : undefined))
  } finally {
    isOver = true
    await asking
  }
  const counts = watches.flatMap((watch) => [...watch.counts])
  const count = (isCounted: (response: string) => boolean): number =>
    counts.reduce((sum, [response, n]) => sum + (isCounted(response) ? n : 0), 0)
  const sent = watches.reduce((sum, watch) => sum + watch.sent, 0)
  const [lost, mixed] = [sent - count(() => true), count((response) => !right.has(response))]
  const whole = (n: number): string => Math.round(n).toLocaleString('en')
  const what = `${bench.changes} applies and rollbacks`
  return {
    title: 'Applies and rollbacks under load',
    text: `Three servers share a Redis and two cores. A small revision is applied and rolled back in turn, each time through the next
server, while each server gets up to ${whole(QUERIES_PER_SECOND)} queries a second. The answer has a CNAME record and a steered address, and the
revisions differ in both; every response is compared octet by octet with those of the two revisions. The checks do not change, so
the time includes no wait for a probe.`,
    columns: ['figure', what],
    rows: [
      ['queries', whole(sent)],
      [
        'answers of the one revision, and of the other',
        [...right].map((one) => whole(count((r) => r === one))).join('; '),
      ],
      ['queries lost', whole(lost)],
      ['answers of neither revision', whole(mixed)],
      ['from the call until all servers know that it is done, median ms', whole(median(times))],
    ],
    goals: [
      { what: `queries lost in ${what}`, value: lost, max: 0, unit: '' },
      { what: `answers of neither revision in ${what}`, value: mixed, max: 0, unit: '' },
    ],
  }
}

interface Listed {
  readonly id: string
  readonly head: string | null
  readonly settled: boolean
  readonly servers: readonly unknown[]
}

/** Waits until all servers know each other, and serve this head. */
async function untilSettled(servers: readonly RunningPeer[], id: string | null): Promise<string | null> {
  const end = performance.now() + 60_000
  for (const server of servers) {
    for (;;) {
      const listed = (await controlCall(server, 'GET', '/rollouts')) as Listed
      if (listed.head === id && listed.settled && listed.servers.length === servers.length) break
      if (performance.now() > end)
        throw new Error(`rollout ${id} is not done: ${JSON.stringify(listed).slice(0, 2000)}`)
      await pause(50)
    }
  }
  return id
}
