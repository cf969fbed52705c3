import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describeUnconfirmed } from '@windrose/messages'
import { LostServers } from '@windrose/monitoring'
import { openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture, ZONE } from '@windrose/server/testing/server'
import { EMPTY_SET } from '@windrose/store'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'

const DRAIN = { target: 'fra', action: 'drain', reason: 'power work', author: 'ann' }
const FROM = '2999-01-03T02:00[Europe/Berlin]'

const opened = []
afterEach(async () => {
  jest.restoreAllMocks()
  for (const fixture of opened.splice(0).reverse()) await fixture.close()
})

async function open(config = CONFIG, options = {}) {
  const server = await openFixture(config, options)
  const api = await openApi(server)
  opened.push(server, api)
  const set = async (more) => (await api.post('/api/v1/overrides', { ...DRAIN, ...more })).json()
  return { server, api, set }
}

async function openFleet() {
  const memory = new SharedMemory()
  const first = await open(CONFIG, { memory })
  const two = await open(CONFIG, { memory, name: 'ns2' })
  const beat = async () => {
    for (let i = 0; i < 3; i++) for (const { server } of [first, two]) await server.fleet.beat()
  }
  await beat()
  const unconfirmed = async () => {
    const listed = await first.api.get('/api/v1/overrides')
    const status = await first.api.get('/api/v1/status')
    expect(status.json().unconfirmed).toEqual(listed.json().unconfirmed)
    return listed.json().unconfirmed
  }
  return { ...first, two, memory, beat, unconfirmed }
}

test('the status names the server that lacks a drain or its end, until it has them', async () => {
  const { api, set, memory, beat, unconfirmed } = await openFleet()
  const ended = (await set({ target: 'iad' })).override
  expect(await unconfirmed()).toEqual([])
  memory.isLost = true
  const made = (await set({ share: 0.25 })).override
  expect((await api.clear(ended.id)).json().servers.missing).toEqual(['iad/ns2'])
  expect(await unconfirmed()).toEqual([
    { id: made.id, target: 'site:fra', action: 'drain', isEnded: false, missing: ['iad/ns2'], running: ['iad/ns2'] },
    { id: ended.id, target: 'site:iad', action: 'drain', isEnded: true, missing: ['iad/ns2'], running: ['iad/ns2'] },
  ])
  memory.isLost = false
  await beat()
  expect(await unconfirmed()).toEqual([])
})

test('the end of a drain is unconfirmed at a server of which nothing is known', async () => {
  const { server, api, set, memory, unconfirmed } = await openFleet()
  const { id } = (await set()).override
  memory.isLost = true
  await api.clear(id)
  jest.spyOn(server.fleet.overrides, 'at').mockReturnValue(EMPTY_SET)
  expect(await unconfirmed()).toMatchObject([{ id, isEnded: true, missing: ['iad/ns2'] }])
})

test('after a restart, a silent server is said to lack only the changes since it was last heard', async () => {
  const { server, api, set, memory, unconfirmed } = await openFleet()
  const { id } = (await set()).override
  await api.clear(id)
  memory.isLost = true
  const { members } = server.fleet.roster
  jest
    .spyOn(server.fleet.roster, 'members', 'get')
    .mockReturnValue(members.map((peer) => ({ ...peer, isAlive: false })))
  jest.spyOn(server.fleet.overrides, 'at').mockReturnValue(EMPTY_SET)
  const heardAt = Date.now() + 1
  jest.spyOn(server.fleet.roster, 'heardAt').mockReturnValue(heardAt)
  jest.spyOn(Date, 'now').mockReturnValue(heardAt)
  await set({ target: 'iad' })
  expect(describeUnconfirmed({ unconfirmed: await unconfirmed() })).toEqual([
    'The drain of iad has not reached iad/ns2. Clients may still get iad, so do not shut it down.',
    'Cannot confirm 1 earlier change of overrides: this server has not heard iad/ns2 since it started.',
  ])
})

test.each([{}, { for: '30d' }])('the request %j makes a drain of its own after more than two minutes', async (more) => {
  const { set } = await open()
  const first = await set(more)
  jest.spyOn(Date, 'now').mockReturnValue(Date.now() + 121_000)
  expect((await set(more)).override.id).not.toBe(first.override.id)
})

test('a dead server is named, and no drain or undrain waits for it', async () => {
  const { api, set, memory, unconfirmed } = await openFleet()
  memory.isLost = true
  jest.spyOn(LostServers.prototype, 'has').mockReturnValue(true)
  const done = { servers: { have: ['fra/ns1'], missing: [] }, lostServers: ['iad/ns2'] }
  const made = await set()
  expect(made).toMatchObject(done)
  expect((await api.get(`/api/v1/drains/${made.override.id}`)).json()).toMatchObject(done)
  expect(await unconfirmed()).toEqual([])
  expect((await api.clear('fra')).json()).toMatchObject(done)
})

test('a server without a store names the other name servers of its zones', async () => {
  const { server, api, set } = await open(CONFIG.replace('127.0.0.1:5300', '192.0.2.53:53'))
  expect((await set()).outsideServers).toBeUndefined()
  writeFileSync(join(server.directory, 'gslb.zone'), `${ZONE}@ IN NS ns2.example.net.\n`)
  await api.post('/api/v1/reload')
  const outside = { isAlone: true, outsideServers: ['ns2.example.net'] }
  expect(await set()).toMatchObject(outside)
  expect((await api.get('/api/v1/status')).json()).toMatchObject(outside)
})

test.each([{}, { for: '2h' }, { share: 0.25 }, { from: FROM, for: '4h' }, { action: 'down' }])(
  'the request %j makes one override if it is sent twice at once, and again to another server',
  async (more) => {
    const { server, set, two } = await openFleet()
    const made = [...(await Promise.all([set(more), set(more)])), await two.set(more)]
    expect(new Set(made.map(({ override }) => override.id)).size).toBe(1)
    expect(server.fleet.overrides.set.made.size).toBe(1)
  },
)

test('a request makes another override if it differs, if it extends the first, or if the first has ended', async () => {
  const { server, api, set } = await open()
  const now = jest.spyOn(Date, 'now').mockReturnValue(Date.now())
  const ids = new Set()
  for (const more of [{}, { author: 'bob' }, { reason: 'other' }, { for: '4h' }, { for: undefined }])
    ids.add((await set({ for: '2h', ...more })).override.id)
  now.mockReturnValue(Date.now() + 3_600_000)
  expect(ids.add((await set({ for: '2h' })).override.id).size).toBe(6)
  await api.clear('fra')
  await set()
  expect(server.fleet.overrides.inForce).toHaveLength(1)
})

test('a booking ends only by its id, and the end of its target names it', async () => {
  const { server, api, set } = await open()
  const { id, startsAt } = (await set({ from: FROM, for: '4h' })).override
  expect(startsAt).toBe('2999-01-03T01:00:00.000Z')
  await set({ reason: 'hiccup' })
  const booked = expect.stringMatching(new RegExp(`still booked .*power work.* its id ${id}`))
  expect((await api.clear('fra')).json()).toMatchObject({ cleared: [{ reason: 'hiccup' }], warnings: [booked] })
  expect((await api.clear('fra?author=ann')).json()).toMatchObject({ status: 404, detail: booked })
  expect(server.fleet.overrides.planned).toHaveLength(1)
  await api.clear(id)
  expect(server.fleet.overrides.planned).toEqual([])
})

test('a start that a change of clocks skips is refused with the reason', async () => {
  const { set } = await open()
  expect((await set({ from: '2999-03-31 02:30 Europe/Berlin' })).detail).toContain('is skipped')
})
