import { createServer } from 'node:https'
import {
  CHECK_DEFAULTS,
  type Check,
  HTTP_DEFAULTS,
  makeProbeTarget,
  OWN_HOST,
  type ProbeResult,
} from '@windrose/health'
import { realClock } from '@windrose/system'
import { PassedHosts } from './passed-hosts.ts'
import { startProber } from './prober.ts'
import { type Authority, createAuthority } from './testing/certificates.ts'
import { useServers } from './testing/served.ts'

const NAME = 'www.example.org'
const OTHER = 'admin.example.org'
const ADDRESS = '127.0.0.1'
const CHECK = {
  ...CHECK_DEFAULTS,
  ...HTTP_DEFAULTS,
  headers: {},
  name: 'c',
  type: 'https',
  port: 443,
  impliedHosts: [NAME, OWN_HOST],
}
const targetOf = (change = {}, address = ADDRESS) => makeProbeTarget(address, 'ipv4', { ...CHECK, ...change } as Check)

describe('after a restart', () => {
  const servers = useServers()
  let authority: Authority
  beforeAll(() => {
    authority = createAuthority()
  })
  afterAll(() => authority.remove())

  /** Each call of the result starts a prober with what the last one has saved, and tells how its first probes end. */
  async function serve(statuses) {
    const server = createServer(authority.issue(`DNS:${NAME}`), (request, response) =>
      response.writeHead(statuses[request.headers.host.replace(/:\d+$/, '')] ?? 404).end(),
    )
    const port = await servers.listen(server)
    let saved = '{"seenUp":[],"control":[],"list":"","words":""}'
    return async (change = {}, count = 1) => {
      const results: string[] = []
      let end: () => void
      const ended = new Promise<void>((resolve) => {
        end = resolve
      })
      const prober = startProber({
        name: 'here',
        random: () => 0,
        now: Date.now,
        memory: JSON.parse(saved),
        onStateChange: () => undefined,
        onResult: (_, { outcome, host }) => {
          if (results.push(`${outcome} ${host || ADDRESS}`) === count) end()
        },
      })
      const timing = { intervalMs: 40, timeoutMs: 30_000, jitter: 0 }
      prober.setTargets([targetOf({ port, verify: false, ...timing, ...change })], [])
      await ended
      saved = JSON.stringify(prober.memory())
      await prober.stop()
      return results
    }
  }

  test.each([
    ['the same check', {}],
    ['another timing', { rise: 7 }],
    ['a list that has lost the name', { impliedHosts: [OTHER, OWN_HOST] }],
  ])('a default page does not stand in for the name that has passed, with %s', async (_, change) => {
    const statuses = { [NAME]: 200, [ADDRESS]: 200 }
    const run = await serve(statuses)
    await run()
    statuses[NAME] = 502
    for (let i = 0; i < 2; i++) expect(await run(change, 2)).toEqual(Array(2).fill(`failure ${NAME}`))
    statuses[NAME] = 200
    expect(await run(change)).toEqual([`success ${NAME}`])
  })

  test('a check that has only ever passed by its address still passes', async () => {
    const run = await serve({ [NAME]: 503, [ADDRESS]: 200 })
    for (let i = 0; i < 2; i++) expect(await run()).toEqual([`success ${ADDRESS}`])
  })

  test('a name that is rejected gives way to the address, and is forgotten', async () => {
    const statuses = { [NAME]: 200, [ADDRESS]: 200 }
    const run = await serve(statuses)
    await run()
    statuses[NAME] = 404
    expect(await run({}, 2)).toEqual([`failure ${NAME}`, `success ${ADDRESS}`])
    expect(await run()).toEqual([`success ${ADDRESS}`])
  })

  test('a stopgap gives way to the better name', async () => {
    const statuses = { [NAME]: 503, [OTHER]: 200 }
    const run = await serve(statuses)
    const both = { impliedHosts: [NAME, OTHER, OWN_HOST] }
    expect(await run(both)).toEqual([`success ${OTHER}`])
    statuses[NAME] = 200
    expect(await run(both)).toEqual([`success ${NAME}`])
  })
})

const PASS = { outcome: 'success', host: NAME } as ProbeResult
const byId = (targets) => new Map<string, never>(targets.map((target) => [target.id, target]))

test('a name takes 15 bytes for each target, waits for a late target, and is dropped if none comes', () => {
  let now = 0
  const clock = { ...realClock, monotonicMs: () => now }
  const targets = Array.from({ length: 5000 }, (_, i) => targetOf({}, `10.0.${i >> 8}.${i & 255}`))
  const before = new PassedHosts(clock)
  for (const target of targets) before.take(target, PASS)
  const memory = before.memory(byId(targets))
  expect(JSON.stringify(memory).length).toBeLessThan(15 * 5000 + 100)
  const after = new PassedHosts(clock, memory)
  expect(after.memory(new Map())).toEqual(memory)
  after.setTargets(byId([targets[0]]), new Map())
  after.changeTargets([targets[1]], [targets[0].id])
  now = 3_600_000
  expect(after.memory(byId([targets[1]]))).toEqual({ hosts: { [NAME]: [memory.hosts[NAME][1]] } })
})

test('a name goes to the twin that replaces its target, and not to a target that runs beside it', () => {
  const [first, beside, twin] = [7, 8, 9].map((rise) => targetOf({ rise }))
  const before = new PassedHosts(realClock)
  before.take(first, PASS)
  const after = new PassedHosts(realClock, before.memory(byId([beside, first])))
  after.setTargets(byId([beside, first]), new Map())
  after.setTargets(byId([beside, twin]), new Map([[twin.id, first]]))
  expect([first, beside, twin].map(({ id }) => after.get(id)?.host)).toEqual([undefined, undefined, NAME])
})

test('only a change of name asks for a new save', () => {
  const hosts = new PassedHosts(realClock)
  const revisions = [OWN_HOST, NAME, NAME, OWN_HOST].map((host) => {
    hosts.take({ id: 'id', check: { name: 'web' } }, { ...PASS, host })
    return hosts.revision
  })
  expect(revisions).toEqual([0, 1, 1, 2])
})
