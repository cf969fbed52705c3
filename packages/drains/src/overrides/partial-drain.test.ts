import { openApi, type TestApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { decide, UNPLACED } from '@windrose/steering'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'

let memory: SharedMemory
let server: ServerFixture
let api: TestApi

beforeEach(async () => {
  memory = new SharedMemory()
  server = await openFixture(CONFIG, { memory })
  api = await openApi(server)
})
afterEach(async () => {
  await api.close()
  await server.close()
})

const drain = (more: object) =>
  api.post('/api/v1/overrides', { target: 'fra', action: 'drain', reason: 'load', author: 'alice', ...more })

/** The share of the clients of `plain` that Frankfurt gets. */
function kept({ fleet: { endpointIndex } } = server): number {
  const { variants } = decide(endpointIndex.configuration.services[1]!, 'ipv4', UNPLACED, endpointIndex.table.health)
  return variants.find(({ endpoints }) => endpoints[0]!.id.includes('/fra/'))?.share ?? 0
}

test('a drain with another share replaces the first, up to a full drain and back', async () => {
  const first = (await drain({ share: 0.25 })).json()
  expect([first.override.share, kept()]).toEqual([0.25, 0.75])
  expect((await drain({ share: 0.5, author: 'bob' })).json().replaced).toEqual([first.override])
  expect(kept()).toBe(0.5)
  expect((await drain({ share: 1 })).json().override.share).toBeUndefined()
  expect(kept()).toBe(0)
  await drain({ share: 0.25 })
  expect([server.fleet.overrides.inForce.length, kept()]).toEqual([1, 0.75])
})

test('a drain with another end replaces the first in one change, and a repetition replaces nothing', async () => {
  const first = (await drain({ for: '30m' })).json().override
  const { override, replaced } = (await drain({ for: '2h', reason: 'takes longer' })).json()
  expect([replaced, server.fleet.overrides.inForce.map(({ id }) => id)]).toEqual([[first], [override.id]])
  expect((await drain({ for: '2h', reason: 'takes longer' })).json().override.id).toBe(override.id)
  expect((await drain({})).json()).toMatchObject({ override: { expiresAt: null }, replaced: [override] })
})

test.each([
  ['the full drain of another author', { author: 'bob', for: '30m' }],
  ['a drain that announces an outage', { for: '30m', outage: ['web'] }],
])('a later end does not replace %s', async (_, first) => {
  await drain(first)
  expect((await drain({ for: '2h' })).json().replaced).toBeUndefined()
  expect(server.fleet.overrides.inForce).toHaveLength(2)
})

test('anybody extends a partial drain, but only its author shortens it', async () => {
  await drain({ share: 0.25, for: '1h', author: 'bob' })
  expect((await drain({ share: 0.25, for: '10m', author: 'cem' })).json().replaced).toBeUndefined()
  expect((await drain({ share: 0.25, for: '2h' })).json().replaced).toHaveLength(2)
})

test('the previews of a lower share show the clients that return, if the user may lower the drain', async () => {
  const { id } = (await drain({ author: '' })).json().override
  const preview = async () => (await api.get('/api/v1/overrides/preview?target=fra&action=drain&share=0.2')).json()
  expect(await preview()).toMatchObject({ replaced: [{ id }], warnings: [] })
  const { moves } = (await api.get(`/api/v1/clients?service=plain&drain=fra%3D20%25&replaces=${id}`)).json()
  expect(moves).toEqual([{ from: 'sin', to: 'fra', share: expect.closeTo(0.8) }])
  await drain({ author: 'bob' })
  expect((await preview()).warnings).toEqual([expect.stringMatching(/^still in force.*bob/)])
})

test('a partial drain lifts neither the full drain of another author nor a wider, larger one', async () => {
  await drain({ author: 'bob' })
  expect((await drain({ share: 0.5 })).json().warnings.join()).toContain('still in force, and the larger share applies')
  await drain({ target: 'plain/fra', share: 0.25 })
  expect(kept()).toBe(0)
  await api.clear('site:fra?author=bob')
  expect(kept()).toBe(0.5)
})

test('a partial drain reaches other servers, in a list of its own', async () => {
  await drain({ share: 0.25 })
  expect(server.fleet.state.overrides).toMatchObject({ made: [], partial: [{ percent: 25 }] })
  const other = await openFixture(CONFIG, { memory, name: 'ns2' })
  try {
    for (const fixture of [server, other, server, other]) await fixture.fleet.beat()
    other.fleet.step()
    expect(kept(other)).toBe(0.75)
  } finally {
    await other.close()
  }
})

test('a scheduled drain with another share replaces nothing', async () => {
  await drain({ share: 0.25 })
  const { replaced } = (await drain({ share: 0.5, from: '2198-01-01T00:00:00Z' })).json()
  expect([replaced, kept()]).toEqual([undefined, 0.75])
})

test('a partly drained site still counts as the one that survives the loss of another', async () => {
  const lossOfSin = async () =>
    (await api.get('/api/v1/status'))
      .json()
      .losses.find(({ of }) => of === 'sin')
      .missing.join()
  await drain({ share: 0.99 })
  expect(await lossOfSin()).not.toContain('plain')
  await drain({})
  expect(await lossOfSin()).toContain('plain')
})

test('a preview moves the share of one pool, or lists every service as its own preview would', async () => {
  const ask = async (more: string) => (await api.get(`/api/v1/clients?drain=fra%3D25%25&${more}`)).json()
  const { weighted, moved } = await ask('service=plain&only=service')
  expect(moved).toBeCloseTo(0.25)
  expect((await ask('service=web&services=all')).services).toContainEqual({
    service: 'plain',
    weighted,
    moves: [{ from: 'fra', to: 'sin', share: 0.25 }],
  })
  expect(await ask('service=web')).not.toHaveProperty('services')
})

test('a preview moves the share, and replaces the present one', async () => {
  const moved = async (text: string) =>
    (await api.get(`/api/v1/clients?service=plain&drain=${encodeURIComponent(text)}`)).json()
  expect((await moved('fra=75%')).moved).toBeCloseTo(0.75)
  await drain({ share: 0.75 })
  expect((await moved('fra=25%')).moved).toBeCloseTo(0.5)
  expect((await moved('fra=0%')).detail).toContain('invalid share "0%"')
})

test('a partial drain is not in force while a larger drain covers its pool', async () => {
  const isInForce = async (share: number) =>
    (await api.get(`/api/v1/clients?service=plain&only=service&drain=fra%3D${share}%25`)).json().isInForce
  await drain({ target: 'plain/fra', share: 0.25 })
  expect(await isInForce(25)).toBe(true)
  await drain({})
  expect([await isInForce(25), await isInForce(100)]).toEqual([undefined, true])
})

test.each([{ share: 0 }, { share: 25 }, { share: 0.255 }, { share: 0.5, action: 'down' }])(
  'the request %j is refused',
  async (more) => {
    const reply = await drain(more)
    expect([reply.statusCode, reply.json().detail]).toEqual([400, expect.stringContaining('share')])
  },
)
