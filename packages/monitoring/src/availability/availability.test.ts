import { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { Lifecycle } from '@windrose/core'
import { Routes } from '@windrose/core/routes'
import { utcDayOf } from '@windrose/history'
import { openApi } from '@windrose/server/testing/control-api'
import { openTeams, SHOP } from '@windrose/server/testing/teams'
import { realClock, realDisk, Value } from '@windrose/system'
import { startAvailability } from './availability.ts'
import { DAY_MS } from './tally.ts'

const NOON = Date.parse('2026-03-09T12:00:00Z')
let teams
let stateDir
let now
let uptimeMs
const apis = []

beforeAll(async () => {
  teams = await openTeams([])
})
afterAll(() => teams.close())
beforeEach(() => {
  ;[stateDir, now, uptimeMs] = [mkdtempSync(join(teams.server.directory, 'state-')), NOON, 0]
  teams.server.lines.length = 0
})
afterEach(() => Promise.all(apis.splice(0).map((api) => api.close())))

/** A process with only this feature. The test sets its shares and incidents, and runs its timer with `save`. */
async function start({ ownsState = true, disk = realDisk } = {}) {
  const timers = []
  const clock = { ...realClock, wallMs: () => now, monotonicMs: () => uptimeMs, every: (_, run) => timers.push(run) }
  const lifecycle = new Lifecycle(clock, ownsState)
  const host = { ...teams.server.host, clock, disk }
  const server = { ...teams.server, stateDir, lifecycle, host, routes: new Routes() }
  const inputs = { shares: new Value({ services: new Map() }), incidents: { all: [] }, costs: new Value(undefined) }
  startAvailability(server, { ...inputs, listAliases: async () => new Map() })
  const api = await openApi({ ...server, host: teams.server.host })
  apis.push(api)
  const get = async (path = '') => (await api.get(`/api/v1/availability${path}`)).json()
  const web = async (query = '') => (await get(`?service=web${query}`)).services[0]
  return { ...inputs, lifecycle, get, web, save: timers[0] }
}

function failing(share, own = share) {
  const sites = { fra: { own, caused: share }, iad: { own: 0, caused: 0 } }
  return { share, lastResort: 0, isAnnounced: false, sites: new Map(Object.entries(sites)) }
}

function pass(processes, seconds, byService = { web: failing(0) }, elapsedMs = 2000) {
  const services = new Map(Object.entries(byService))
  for (let ms = 0; ms < seconds * 1000; ms += elapsedMs) {
    now += elapsedMs
    uptimeMs += elapsedMs
    for (const { shares } of [processes].flat()) {
      const changed = new Set(ms === 0 ? [...shares.current.services.keys(), ...services.keys()] : [])
      shares.set({ elapsedMs, services, changed })
    }
  }
}

const fileOf = (time) => join(stateDir, 'availability', `${utcDayOf(time)}.jsonl.gz`)
const events = () => teams.server.lines.map(({ event }) => event)

test('the report has what users got, each site without steering, and announced and missing time apart', async () => {
  const started = await start()
  pass(started, 20, { web: failing(0.5, 1) })
  pass(started, 80, { web: failing(0, 1) })
  pass(started, 50, {})
  pass(started, 60, { web: { ...failing(0.5), isAnnounced: true } })
  pass(started, 100)
  const report = await started.get('?from=2026-03-09T11:00:00Z&limit=2')
  expect(report).toMatchObject({ estimatedBy: 'fra/ns1', from: '2026-03-09T00:00:00.000Z', servicesLeftOut: 5 })
  expect(report.services[0]).toMatchObject({
    ...{ service: 'web', availability: 0.95, measuredSeconds: 200, lostSeconds: 10 },
    ...{ announcedSeconds: 60, announcedLostSeconds: 30, noDataSeconds: 43_250 },
    sites: [{ site: 'fra', availability: 0.5 }, { availability: 1 }],
    costliest: [{ from: '2026-03-09T12:00:00.000Z', to: '2026-03-09T12:00:20.000Z', site: 'fra', incident: null }],
  })
  expect(report.services[1]).toMatchObject({ availability: null, noDataSeconds: 43_510 })
})

test('time on the last resort is neither measured nor missing, and its incident has it after a restart', async () => {
  const started = await start()
  pass(started, 100)
  const services = [{ service: 'web' }]
  started.incidents.all = [{ id: 'fra-1', site: 'fra', firstFailureAt: now, cachesExpireAt: now, services }]
  pass(started, 20, { web: { ...failing(0.5, 1), lastResort: 0.5 } })
  pass(started, 300, { web: { ...failing(0, 1), lastResort: 1 } })
  pass(started, 60, { web: { ...failing(0, 1), lastResort: 1, isAnnounced: true } })
  expect((await started.get('/minutes?service=web')).failedShares.slice(-9, -6)).toEqual([0, 0.1667, 0])
  await started.lifecycle.stop()
  const later = await start()
  expect(await later.web('&from=2026-03-09T00:00:00Z')).toMatchObject({
    ...{ measuredSeconds: 110, lostSeconds: 10, lastResortSeconds: 310, announcedSeconds: 60, noDataSeconds: 43_200 },
    costliest: [{ from: '2026-03-09T12:01:40.000Z', to: '2026-03-09T12:02:00.000Z', incident: 'fra-1' }],
  })
  const incident = { ids: new Set(['fra-1']), services: new Set(['web']), from: now, to: now }
  expect((await later.costs.current(incident)).services.get('web')).toEqual({ lostSeconds: 10, lastResortSeconds: 310 })
})

test('the incident of an unreliable pool has the failures that led up to it, but not those before a long pause', async () => {
  const started = await start()
  for (const [seconds, share] of [
    [10, 1],
    [400, 0],
    [120, 0.1],
    [200, 0],
    [20, 0.5],
    [150, 0],
  ]) {
    pass(started, seconds, { web: failing(share) })
    await started.save()
  }
  const services = [{ service: 'web', outages: [{ began: { earliest: null, latest: now } }] }]
  started.incidents.all = [{ id: 'fra-1', site: 'fra', firstFailureAt: now, cachesExpireAt: now, services }]
  expect((await started.web()).costliest).toMatchObject([
    { incident: 'fra-1', lostSeconds: 22 },
    { incident: null, lostSeconds: 10 },
  ])
})

test('a long pause of the process is time without data', async () => {
  const started = await start()
  pass(started, 3600, undefined, 3_600_000)
  expect(await started.web()).toMatchObject({ measuredSeconds: 30 })
})

test('the smallest loss keeps the figure below 100 %, also after a restart', async () => {
  const started = await start()
  pass(started, 2, { web: failing(1e-8) })
  await started.lifecycle.stop()
  expect((await (await start()).web()).availability).toBeLessThan(1)
})

test('a crash loop is one period, and answers without an address are another', async () => {
  const started = await start()
  for (let i = 0; i < 10; i++) {
    pass(started, 20, { web: failing(0.5) })
    pass(started, 100)
    await started.save()
  }
  pass(started, 10, { web: { ...failing(0), share: 1 } })
  expect((await started.web()).costliest).toMatchObject([
    { site: 'fra', lostSeconds: 100 },
    { site: null, lostSeconds: 10 },
  ])
})

test('an incident at midnight has the same cost in both reports months later, without the noise before it', async () => {
  now = Date.parse('2026-03-09T23:29:00Z')
  const started = await start()
  for (let i = 0; i < 30; i++) {
    pass(started, 58, { web: failing(0.01) })
    pass(started, 2)
    await started.save()
  }
  pass(started, 50)
  const firstFailureAt = now
  pass(started, 20, { web: failing(1) })
  await started.save()
  const names = ['web', 'shop', 'mail']
  const services = names.map((service) => ({ service }))
  started.incidents.all = [{ id: 'fra-1', site: 'fra', firstFailureAt, cachesExpireAt: now, services }]
  pass(started, 20, { web: failing(0.5), shop: failing(0, 1) })
  await started.lifecycle.stop()
  const incident = { ids: new Set(['fra-1']), services: new Set(names), from: now, to: now }
  now += 200 * DAY_MS
  const later = await start()
  const [web, shop] = [30, 0].map((lostSeconds) => ({ lostSeconds, lastResortSeconds: 0 }))
  expect(Object.fromEntries((await later.costs.current(incident)).services)).toEqual({ web, shop })
  expect((await later.web('&from=2026-03-01T00:00:00Z')).costliest).toMatchObject([
    { incident: 'fra-1', lostSeconds: 30 },
    { incident: null, lostSeconds: 17.4 },
  ])
  expect(await later.web('&to=2026-03-10T00:00:00Z')).toMatchObject({ lostSeconds: 27.4 })
})

test('a killed process loses only the time since its last save, and its draft is removed', async () => {
  const killed = await start()
  pass(killed, 60)
  await killed.save()
  pass(killed, 30)
  writeFileSync(`${fileOf(now)}.new-1-0`, 'half')
  const next = await start()
  pass(next, 10)
  const [during] = await Promise.all([next.web(), next.save()])
  expect([during.measuredSeconds, (await next.web()).measuredSeconds]).toEqual([70, 70])
  expect(readdirSync(join(stateDir, 'availability'))).toHaveLength(1)
})

test('two processes that overlap in a takeover count each second once', async () => {
  const old = await start()
  const next = await start({ ownsState: false })
  pass([old, next], 20)
  await next.save()
  pass(old, 2)
  await old.lifecycle.leave()
  next.lifecycle.ownsState.set(true)
  next.shares.set(next.shares.current)
  pass([old, next], 10)
  await next.lifecycle.stop()
  await old.lifecycle.stop()
  expect(await (await start()).web()).toMatchObject({ measuredSeconds: 32 })
})

test.each([
  ['is full', 'replace', 'ENOSPC'],
  ['hangs in a read', 'read', 'ETIMEDOUT'],
  ['hangs in a write that takes effect', 'replace', 'ETIMEDOUT'],
])('a disk that %s loses and doubles nothing, and is logged once', async (_, call, code) => {
  const first = await start()
  pass(first, 10)
  await first.save()
  const disk = { ...realDisk }
  disk[call] = async (...args) => {
    if (code === 'ETIMEDOUT') await realDisk[call](...args)
    throw Object.assign(new Error(code), { code })
  }
  const started = await start({ disk })
  for (let i = 0; i < 3; i++) {
    pass(started, 10)
    await started.save()
    now += DAY_MS
  }
  const strip = () => started.get('/days?services=web')
  expect((await strip()).notes).toEqual(call === 'read' ? [expect.stringContaining('cannot be read')] : [])
  Object.assign(disk, realDisk)
  await started.save()
  expect(await strip()).toMatchObject({ notes: [], services: [{ measuredSeconds: 40 }] })
  expect(await (await start()).web()).toMatchObject({ measuredSeconds: 40 })
  expect(events()).toEqual(['history_not_written'])
})

test('a disk that stays full leaves the last seven days in memory', async () => {
  const started = await start({ disk: { ...realDisk, replace: () => Promise.reject(new Error('full')) } })
  for (let i = 0; i < 10; i++, now += DAY_MS) pass(started, 10)
  await started.save()
  expect(await started.web()).toMatchObject({ measuredSeconds: 70 })
})

test.each([
  ['empty', () => ''],
  ['cut off', (octets) => octets.subarray(0, -3)],
  ['changed in one bit', (octets) => octets.map((octet, i) => (i === 20 ? octet ^ 1 : octet))],
  ['of another format', () => gzipSync('["web",7]\n')],
])('a file that is %s costs only its own day, and the report says so', async (_, damage) => {
  const first = await start()
  pass(first, 10)
  now += DAY_MS
  pass(first, 20)
  await first.save()
  writeFileSync(fileOf(now), damage(readFileSync(fileOf(now))))
  const next = await start()
  expect((await next.get()).notes).toEqual([expect.stringContaining('2026-03-10 is damaged')])
  pass(next, 2)
  await next.save()
  expect(await (await start()).web()).toMatchObject({ measuredSeconds: 12 })
  // All cases share one server, which reports a file once.
  expect(events().filter((event) => event !== 'state_damaged')).toEqual(['state_unreadable'])
  expect(teams.server.damage.problems.current).toMatchObject([{ message: expect.stringContaining('10.jsonl.gz') }])
})

test('400 days are kept, and a clock that jumps by years deletes only one more', async () => {
  mkdirSync(join(stateDir, 'availability'))
  for (let i = 1; i <= 410; i++) writeFileSync(fileOf(NOON - i * DAY_MS), gzipSync('["web",null,[1000,0,0,0],[],[]]'))
  const started = await start()
  for (now of [NOON, NOON + 5000 * DAY_MS, 0, NOON + 60_000]) {
    pass(started, 10)
    await started.save()
  }
  expect(await started.web('&from=2000-01-01T00:00:00Z')).toMatchObject({ measuredSeconds: 398 + 20 })
  expect(readdirSync(join(stateDir, 'availability'))).toHaveLength(401)
})

test('a polled strip reads no file, moves on at midnight, and agrees with the report', async () => {
  const disk = { ...realDisk, read: jest.fn(realDisk.read), list: jest.fn(realDisk.list) }
  const started = await start({ disk })
  const strip = async () => (await started.get('/days?services=gone,web')).services[0]
  pass(started, 10, { web: failing(0.5) })
  await strip()
  now += 2 * DAY_MS
  pass(started, 10)
  await started.save()
  await strip()
  jest.clearAllMocks()
  pass(started, 10)
  const { days, ...figures } = await strip()
  expect([...disk.read.mock.calls, ...disk.list.mock.calls]).toEqual([])
  expect(days.map(({ availability }) => availability)).toEqual([...Array(28).fill(null), 0.5, null, 1])
  expect(await started.web()).toMatchObject(figures)
})

test('the minutes have the failed share of the last hour, and null without data', async () => {
  const started = await start()
  pass(started, 4200, { web: failing(0.25) })
  pass(started, 60, {})
  pass(started, 60)
  now += 59_000
  const failedShares = [...Array(57).fill(0.25), null, 0, null]
  expect(await started.get('/minutes?service=web')).toMatchObject({ from: '2026-03-09T12:13:00.000Z', failedShares })
})

test.each([
  ['?service=wbe', 404, 'there is no service "wbe"'],
  ['?service=web&team=shop', 404, 'team shop has no service "web"'],
  ['?team=nobody', 404, 'there is no team'],
  ['?from=2027-01-01T00:00:00Z', 400, 'expected a time before'],
  ['?to=2020-01-01T00:00:00Z', 400, 'in the last 400 days'],
  ['?limit=5001', 400, '1 to 5000'],
  ['/days?services=', 400, '1 to 100 services'],
  [`/days?services=${[...Array(101).keys()]}`, 400, '1 to 100 services'],
  ['/minutes?service=wbe', 404, 'there is no service'],
])('the request %s is refused', async (path, status, text) => {
  expect(await (await start()).get(path)).toMatchObject({ status, detail: expect.stringContaining(text) })
})

test('a team sees neither the past of a name that another team had, nor its removed services', async () => {
  const started = await start()
  pass(started, 10, { mail: failing(1), jobs: failing(1) })
  const mail = 'services: { post: { policy: failover, pools: { fra: [198.51.100.129] } } }'
  await teams.apply({ shop: SHOP.replaceAll('jobs', 'mail'), mail })
  pass(started, 10, { mail: failing(0) })
  await started.save()
  const { get } = await start()
  const clean = [{ service: 'mail', availability: 1, measuredSeconds: 10 }]
  expect((await get('?team=shop&service=m*')).services).toMatchObject(clean)
  expect((await get('/days?services=mail')).services).toMatchObject([{ availability: 0.5 }])
  expect((await get('/days?team=shop&services=mail,post')).services).toMatchObject(clean)
  expect((await get('?team=mail')).services).toMatchObject([{ service: 'post' }])
  expect((await get()).services[0]).toMatchObject({ service: 'jobs', isRemoved: true })
  await teams.apply({})
})
