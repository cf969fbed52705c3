import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { type CountedClients, capturePresentState } from '@windrose/what-if'
import { ClientShares } from './client-shares.ts'

/** `outer` sends the clients of fra to `hall`. */
const NESTED = `services:
  hall:
    policy: [{ failover: [fra, iad] }]
    checks: [tcp]
    pools: { fra: [192.0.2.11], iad: [192.0.2.12] }
  outer:
    policy: [{ failover: [fra, sin] }]
    pools: { fra: { service: hall }, sin: [192.0.2.14] }`

let server: ServerFixture
beforeAll(async () => {
  server = await openFixture(CONFIG.replace('services:', NESTED))
})
afterAll(() => server.close())

const openShares = (whatIf, wallMs, traffic = server.traffic) =>
  new ClientShares({ ...server, host: { whatIf, clock: { wallMs } } }, traffic)

test.each([
  [{}, ['hall', 'web', 'plain']],
  [{ only: 'service' }, ['web']],
] as const)('the preview of a drain with %j moves the clients of %j', async (scope, services) => {
  const { served, fleet } = server
  const { whatIf } = server.host
  const present = capturePresentState(served.current, fleet, 1_800_000_000_000)
  const asked = { service: 'web', type: 'A', drain: 'fra', ...scope } as const
  const { moved } = (await whatIf.run({ kind: 'clients', present, asked })) as CountedClients
  expect(moved.filter(({ weighted }) => weighted.moved > 0).map(({ service }) => service)).toEqual(services)
})

test('the clients of each service are computed from its own part of the state, with the same result as from all of it', async () => {
  const { served, fleet } = server
  const { whatIf } = server.host
  for (const address of ['192.0.2.2', '192.0.2.12']) await server.report(address, Verdict.up)
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.11']) await server.report(address, Verdict.down)
  const now = () => 1_800_000_000_000
  const endpoints: number[] = []
  const run: typeof whatIf.run = async (task) => {
    if ('present' in task) {
      endpoints.push(new Set(task.present.compiled.configuration.endpoints.map(({ endpoint }) => endpoint)).size)
    }
    return whatIf.run(task)
  }
  const shares = openShares({ run }, now)
  const { services } = served.current.compiled.configuration
  for (const { name: service } of services) {
    const asked = { service, type: 'A' } as const
    const present = capturePresentState(served.current, fleet, now())
    const { body } = (await whatIf.run({ kind: 'clients', present, asked })) as CountedClients
    expect(body).toMatchObject({ service, moved: service === 'plain' ? 0 : 1 })
    expect(await shares.of(asked)).toEqual({ ...body, loads: [] })
  }
  expect(endpoints).toEqual([2, 3, 3, 2])
})

test('shares are weighted by population until the service has queries, and follow the queries twice a minute', async () => {
  let time = 1_800_000_000_000
  let queries = 0
  const traffic = { byClass: () => (queries === 0 ? undefined : { queries, counts: Float64Array.of(queries) }) }
  const shares = openShares(server.host.whatIf, () => time, traffic)
  const ask = () => shares.of({ service: 'hall', type: 'A' })
  expect(await ask()).toMatchObject({ weighted: { by: 'population' } })
  queries = 500
  expect(await ask()).toMatchObject({ weighted: { by: 'queries', units: expect.closeTo(500) } })
  queries = 900
  expect(await ask()).toMatchObject({ weighted: { units: expect.closeTo(500) } })
  time += 30_000
  expect(await ask()).toMatchObject({ weighted: { units: expect.closeTo(900) } })
  queries = 0
  expect(await ask()).toMatchObject({ weighted: { by: 'population' } })
})

test('only the newest 128 results are kept, and a drain without loads is computed for its service alone', async () => {
  const tasks = []
  const run = async (task) => tasks.push(task) && { body: {}, counted: [], moved: [] }
  const shares = openShares({ run }, () => 0)
  const ask = (i) =>
    shares.of({ service: 'web', type: i % 2 ? 'A' : 'AAAA', drain: `fra=${1 + (i >> 1)}%` }, { withLoads: false })
  for (let i = 0; i <= 128; i++) await ask(i)
  await ask(1)
  expect(tasks).toHaveLength(129)
  await ask(0)
  expect(tasks).toHaveLength(130)
  expect(tasks[0].present.measured).toBeUndefined()
})

test('a shared computation stops only when all its callers have left, and the next caller gets a new one', () => {
  const run = jest.fn(() => new Promise(() => undefined))
  const shares = openShares({ run }, () => 0)
  const ask = (signal) => void shares.of({ service: 'web', type: 'A' }, { signal })
  const stopped = () => run.mock.calls.map(([, , signal]) => signal.aborted)
  const first = new AbortController()
  const second = new AbortController()
  for (const { signal } of [first, second]) ask(signal)
  first.abort()
  expect(stopped()).toEqual([false])
  second.abort()
  ask(first.signal)
  ask(undefined)
  ask(first.signal)
  expect(stopped()).toEqual([true, true, false])
})
