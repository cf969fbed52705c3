import { mkdtempSync, rmSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { CHECK_DEFAULTS, type Check, createTargetList, makeProbeTarget, packStates } from '@windrose/health'
import { openRedis, PARTS, Replicator } from '@windrose/store'
import { realMachine } from '@windrose/system'
import { pino } from 'pino'
import { RedisServer } from '../../../../store/src/testing/redis-server.ts'
import { type AgentOptions, type RunningAgent, runAgent } from './run-agent.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-agent-'))
const lines: { readonly level: string; readonly msg: string }[] = []
const log = pino(
  { formatters: { level: (level) => ({ level }) } },
  { write: (line: string) => void lines.push(JSON.parse(line)) },
)
const running = new Set<{ stop(): Promise<unknown> }>()
let redis: RedisServer
beforeAll(async () => {
  redis = await RedisServer.start()
})
afterEach(async () => {
  await Promise.all([...running].map((agent) => agent.stop()))
  running.clear()
  lines.length = 0
})
afterAll(async () => {
  await redis.stop()
  rmSync(folder, { recursive: true })
})

async function start(change: Partial<AgentOptions> = {}): Promise<RunningAgent> {
  const stores = [{ url: redis.url }]
  const agent = await runAgent({
    vantage: 'eu',
    name: 'probe',
    stores,
    namespace: 'test',
    stateDir: folder,
    log,
    ...change,
  })
  running.add(agent)
  return agent
}

async function until(happened: () => unknown): Promise<void> {
  const deadline = performance.now() + 80_000
  while (!happened()) {
    if (performance.now() > deadline) throw new Error(`nothing happened within 80 s: ${JSON.stringify(lines)}`)
    await new Promise((resolve) => setTimeout(resolve, 20))
  }
}

/** What a server of the same namespace does by itself. */
function serve(): Replicator {
  const replicator = new Replicator({
    parts: PARTS,
    self: { kind: 'server', vantage: 'eu', name: 'ns1' },
    namespace: 'test',
    stores: [openRedis(realMachine, { url: redis.url }, { namespace: 'test', name: 'ns1' })],
    clock: realMachine.clock,
    startedAt: performance.timeOrigin,
    onReceived: () => undefined,
    onProblem: () => undefined,
  })
  const timer = setInterval(() => void replicator.beat(), 200)
  running.add({
    stop: () => {
      clearInterval(timer)
      return replicator.stop()
    },
  })
  return replicator
}

test('an agent reports its results to servers, and continues after a restart without any store', async () => {
  const origin = createServer((socket) => socket.on('error', () => undefined).resume())
  await new Promise<void>((resolve) => origin.listen(0, '127.0.0.1', resolve))
  const { port } = origin.address() as AddressInfo
  const timing = { intervalMs: 200, timeoutMs: 30_000, rise: 1, fall: 2 }
  const target = makeProbeTarget('127.0.0.1', 'ipv4', {
    ...CHECK_DEFAULTS,
    ...timing,
    name: 'c',
    type: 'tcp',
    port,
  } as Check)
  const { hash } = createTargetList([target.id])
  const agent = await start({ metrics: '127.0.0.1:0' })
  const [, endpoint] = /http:\S+:(\d+)/.exec(lines.map(({ msg }) => msg).join())!
  const get = (path: string) => fetch(`http://127.0.0.1:${endpoint}${path}`)
  const first = await get('/readyz')
  expect([first.status, await first.json()]).toMatchObject([
    503,
    { waitingFor: expect.arrayContaining(['checks: no server has published any']) },
  ])

  const server = serve()
  server.publish({})
  server.publishPart('checks', { list: hash, targets: [target] }, true)
  const published = () =>
    (server.received.get('agent:eu/probe')?.body as { words: Record<string, string> } | undefined)?.words[hash]
  await until(() => published() === packStates(Uint8Array.of(1)))
  expect((await get('/readyz')).status).toBe(200)
  expect(await (await get('/metrics')).text()).toContain('windrose_agent_targets{check="c"} 1')
  await new Promise((resolve) => origin.close(resolve))
  await until(() => published() === packStates(Uint8Array.of(2)))

  await agent.stop()
  running.delete(agent)
  await until(() => isDeepStrictEqual(server.received.get('agent:eu/probe')?.body, { left: true }))
  lines.length = 0
  await start({ stores: [{ url: 'redis://127.0.0.1:1' }] })
  await until(() => lines.some(({ msg }) => msg === 'probing 1 targets'))
})

test.each<[Partial<AgentOptions>, string]>([
  [{ name: 'a/b' }, 'invalid name "a/b"'],
  [{ stores: [{ url: 'http://x' }] }, '--store: invalid URL "http://x"'],
  [{ metrics: 'nowhere' }, '--metrics: '],
  [{ control: ['192.0.2.1'] }, '--control: '],
  [{ keysFile: '/nowhere' }, 'cannot use key file /nowhere'],
])('an agent with %j does not start', async (change, problem) => {
  await expect(start(change)).rejects.toThrow(problem)
})

test('two agents cannot share a state directory', async () => {
  await start()
  await expect(start({ name: 'other' })).rejects.toThrow(/another windrose \(pid \d+\) uses state_dir/)
})

test('an agent runs without a writable state directory, and logs what would be lost', async () => {
  await start({ stateDir: '/proc/nowhere' })
  expect(lines.filter(({ level }) => level === 'warn').map(({ msg }) => msg)).toEqual([
    expect.stringMatching(/^state not saved, so a restart would lose this agent's check results: /),
  ])
})

test('an agent does not start with a resolver that is not an address', async () => {
  await expect(start({ resolvers: ['resolver.example'] })).rejects.toThrow('--resolver: invalid address')
})
