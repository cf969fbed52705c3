import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { utcDayOf } from '@windrose/history'
import { realCompression } from '@windrose/server/host/real-host'
import { realClock, realDisk, StateFile } from '@windrose/system'
import { DayFiles } from '../day-files.ts'
import { AvailabilityDays } from '../days.ts'
import { ShareRecorder } from '../share-recorder.ts'
import { sumServices } from '../sum-days.ts'
import { DAY_MS } from '../tally.ts'
import { DayExchange } from './day-exchange.ts'

const TODAY = Date.parse('2026-03-09')
let folder
let now
let requests
let events
/** The servers that run, by their keys. */
const fleet = new Map()

beforeEach(() => {
  ;[folder, now, requests, events] = [mkdtempSync(join(tmpdir(), 'windrose-days-')), TODAY + DAY_MS / 2, new Map(), []]
  fleet.clear()
})
afterEach(() => rmSync(folder, { recursive: true }))

const fileOf = (name, day) => join(folder, name, 'availability', `${utcDayOf(day)}.jsonl.gz`)

/** Writes a day without times. */
function writeDay(name, day, measuredMs, lostMs = 0) {
  mkdirSync(join(folder, name, 'availability'), { recursive: true })
  writeFileSync(fileOf(name, day), gzipSync(`["web",null,[${measuredMs},${lostMs},0,0],[],[]]\n`))
}

/** Starts a server that measures `web`. Its part reaches the others at once. */
function start(name, disk = realDisk) {
  const clock = { ...realClock, wallMs: () => now, monotonicMs: () => now }
  const log = { warn: ({ event }) => events.push(event) }
  const files = new DayFiles({ clock, disk, compression: realCompression }, join(folder, name))
  const around = { clock, incidents: { all: [] }, teamOf: () => undefined }
  const recorder = new ShareRecorder(new AvailabilityDays(files, log, clock), around)
  const member = { key: `server:${name}/ns`, recorder, failed: 0, body: undefined, respond: (body) => body }
  const share = (_, { read }) => ({
    of: (key) => fleet.get(key).body && read(fleet.get(key).body),
    publish: (body) => {
      member.body = member.respond(JSON.parse(JSON.stringify(body)))
      if (body.request) requests.set(body.request.id, body.request)
    },
  })
  const others = () => [...fleet.keys()].filter((key) => key !== member.key)
  member.exchange = new DayExchange(
    {
      ...{ id: `${name}/ns`, self: { vantage: name, name: 'ns' }, log, host: { clock } },
      lifecycle: { ownsState: { current: true }, stopping: new AbortController().signal },
      stateFile: (file) => new StateFile(disk, join(folder, name, file)),
      fleet: {
        parts: { share },
        get peers() {
          return others().map((key) => ({ key, isAlive: true, ageMs: 0, body: { time: now } }))
        },
      },
    },
    recorder,
  )
  member.report = async (from = 0, to = now) => {
    recorder.settle()
    const question = { from, to, present: new Set(['web']), isWanted: () => true, aliases: new Map() }
    return (await sumServices(recorder.days, clock, question)).services[0]
  }
  fleet.set(member.key, member)
  return member
}

async function stop({ key, recorder }) {
  fleet.delete(key)
  await recorder.save()
}

/** A server whose `failed` is undefined has no data. */
async function pass(seconds) {
  for (let i = 0; i < seconds; i += 2) {
    now += 2000
    for (const { recorder, exchange, failed: share } of fleet.values()) {
      const services = new Map(share === undefined ? [] : [['web', { share, lastResort: 0, sites: new Map() }]])
      recorder.step({ elapsedMs: 2000, services, changed: new Set(['web']) })
      await exchange.beat()
    }
  }
}

test('a replaced server gets the last 400 days from another, also those without times, and passes them on', async () => {
  for (const i of [...Array(67).keys(), 399, 400].slice(1)) writeDay('fra', TODAY - i * DAY_MS, 86_398_000, 1000)
  const fra = start('fra')
  const iad = start('iad')
  await pass(2)
  expect(iad.exchange.lacking).toHaveLength(67)
  await pass(40)
  await stop(fra)
  const sin = start('sin')
  await pass(60)
  expect(await sin.report()).toMatchObject({ lostSeconds: 67, measuredSeconds: 67 * 86_398 + 102 })
  expect(sin.exchange.lacking).toEqual([])
})

test('of a day without times, the server that has measured more counts, unless both have all but seconds', async () => {
  for (const [name, measuredMs, lostMs] of [
    ['fra', 86_400_000, 5000],
    ['iad', 86_396_000, 4000],
  ]) {
    writeDay(name, TODAY - DAY_MS, measuredMs, lostMs)
    writeDay(name, TODAY - 2 * DAY_MS, measuredMs - 3_600_000, 10 * lostMs)
  }
  const both = [start('fra'), start('iad')]
  await pass(20)
  expect((await Promise.all(both.map(({ report }) => report()))).map(({ lostSeconds }) => lostSeconds)).toEqual([
    55, 54,
  ])
})

test('on the day of the upgrade, a replaced server gets the morning and the time since', async () => {
  writeDay('fra', TODAY, 43_000_000, 60_000)
  start('fra').failed = 0.5
  await pass(100)
  const iad = start('iad')
  iad.failed = 0.5
  await pass(20)
  expect(await iad.report()).toMatchObject({ measuredSeconds: 43_120, lostSeconds: 120 })
})

test('a server that cannot measure a service follows the one that can, with ever fewer requests', async () => {
  const fra = start('fra')
  const iad = start('iad')
  ;[fra.failed, iad.failed] = [1, undefined]
  await pass(3000)
  expect((await iad.report()).lostSeconds).toBeGreaterThan(2700)
  expect(requests.size).toBeLessThan(50)
  iad.failed = 1
  await pass(30)
  expect((await iad.report()).lostSeconds).toBe(3030)
})

test('two servers that have missed equally much at different times fill both gaps, and then request nothing', async () => {
  for (const name of ['fra', 'iad']) {
    const alone = start(name)
    await pass(60)
    await stop(alone)
  }
  now += DAY_MS
  const both = [start('fra'), start('iad')]
  await pass(20)
  requests.clear()
  await pass(600)
  for (const { report } of both) expect(await report()).toMatchObject({ measuredSeconds: 740 })
  expect(requests.size).toBe(0)
})

test('a day that a report finds damaged is fetched again', async () => {
  for (const name of ['fra', 'iad']) writeDay(name, TODAY - DAY_MS, 5000)
  start('fra')
  const iad = start('iad')
  await pass(4)
  writeFileSync(fileOf('iad', TODAY - DAY_MS), 'damaged')
  expect(await iad.report(0, TODAY)).toMatchObject({ measuredSeconds: 0 })
  await pass(20)
  expect(await iad.report(0, TODAY)).toMatchObject({ measuredSeconds: 5 })
})

const sending = (file) => (body) => ({
  ...body,
  responses: body.responses.map(({ id }) => ({ id, files: [file.toString('base64')] })),
})

test.each([
  ['never responds', (body) => ({ ...body, responses: [] }), []],
  ['sends a damaged file', sending(gzipSync('["web",7]\n')), ['entry_refused']],
  [
    'sends more than 64 MiB',
    sending(gzipSync(`["web",null,[9000,0,0,0],[],[]]${' '.repeat(64 << 20)}`)),
    ['entry_refused'],
  ],
])('a server that %s holds up no other', async (_, respond, logged) => {
  writeDay('fra', TODAY - DAY_MS, 9000)
  writeDay('iad', TODAY - DAY_MS, 5000)
  start('fra').respond = respond
  start('iad')
  const sin = start('sin')
  await pass(40)
  expect(await sin.report(0, TODAY)).toMatchObject({ measuredSeconds: 5 })
  expect([...new Set(events)]).toEqual(logged)
})

test('a server whose disk was full gets the days when it has room again', async () => {
  writeDay('fra', TODAY - DAY_MS, 5000)
  const disk = { ...realDisk, replace: () => Promise.reject(Object.assign(new Error('full'), { code: 'ENOSPC' })) }
  start('fra')
  const iad = start('iad', disk)
  await pass(20)
  expect(iad.exchange.lacking).toEqual([TODAY - DAY_MS])
  Object.assign(disk, realDisk)
  await pass(20)
  expect(await iad.report(0, TODAY)).toMatchObject({ measuredSeconds: 5 })
})

test('a day with a gap loses its blocks after a week, and a later start does not read it', async () => {
  const first = start('fra')
  await pass(70)
  await stop(first)
  const hasBlocksAfter = async (days, disk) => {
    now += days * DAY_MS
    const first = start('fra', disk)
    await pass(20)
    await stop(first)
    return gunzipSync(readFileSync(fileOf('fra', TODAY))).includes('\t')
  }
  expect([await hasBlocksAfter(7), await hasBlocksAfter(1)]).toEqual([true, false])
  const disk = { ...realDisk, read: jest.fn(realDisk.read) }
  await hasBlocksAfter(0, disk)
  expect(new Set(disk.read.mock.calls.flat())).toEqual(new Set([fileOf('fra', now - DAY_MS), fileOf('fra', now)]))
  expect(await start('fra').report(0, TODAY + DAY_MS)).toMatchObject({ measuredSeconds: 70 })
})

test('a server that is killed just after midnight gets the end of the day from another', async () => {
  now = TODAY + DAY_MS - 120_000
  const fra = start('fra')
  const killed = start('iad')
  await pass(80)
  await killed.recorder.save()
  fra.failed = killed.failed = 1
  await pass(46)
  fleet.delete(killed.key)
  fra.failed = 0
  const iad = start('iad')
  await pass(120)
  expect((await iad.report(TODAY, TODAY + DAY_MS)).lostSeconds).toBe(40)
})

test('a server stops offering a day whose file has been damaged', async () => {
  writeDay('fra', TODAY - DAY_MS, DAY_MS, 9000)
  start('fra')
  await pass(20)
  writeFileSync(fileOf('fra', TODAY - DAY_MS), 'damaged')
  const iad = start('iad')
  await pass(120)
  expect([iad.exchange.lacking, new Set(events)]).toEqual([[], new Set(['state_unreadable'])])
})

test('a service whose data comes and goes causes ever fewer requests', async () => {
  const fra = start('fra')
  const iad = start('iad')
  for (let minute = 0; minute < 30; minute++) {
    for (const [server, failed, seconds] of [
      [fra, 0, 2],
      [iad, 0, 36],
      [fra, undefined, 2],
      [iad, undefined, 20],
    ]) {
      server.failed = failed
      await pass(seconds)
    }
  }
  expect(requests.size).toBeLessThan(50)
})

test('a service that has had only its last resort comes first in a report', async () => {
  mkdirSync(join(folder, 'fra', 'availability'), { recursive: true })
  const lines = '["api",null,[5000,4000,0,0],[],[]]\n["web",null,[0,0,0,0,9000],[],[]]\n'
  writeFileSync(fileOf('fra', TODAY - DAY_MS), gzipSync(lines))
  expect(await start('fra').report()).toMatchObject({ service: 'web', lastResortSeconds: 9 })
})
