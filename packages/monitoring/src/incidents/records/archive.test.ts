import { basename } from 'node:path'
import { at, recordAt } from '../../testing/incident-records.ts'
import { IncidentArchive, parseKeptRecord, RECORDS_MAX } from './archive.ts'
import { RecordExchange } from './record-exchange.ts'

async function open(files = new Map()) {
  const warnings = []
  const disk = {
    list: async () => [...files.keys()],
    read: async (path) => files.get(basename(path)),
    makePrivateFolder: async () => undefined,
    replace: async (path, text) => files.set(basename(path), text),
    remove: async (path) => files.delete(basename(path)),
  }
  const archive = new IncidentArchive({
    host: { disk },
    stateDir: '/state',
    damage: { report: (file) => warnings.push(file) },
    log: { warn: ({ event }) => warnings.push(event) },
  })
  await archive.load()
  return { archive, files, disk, warnings }
}

const idsOf = ({ all }) => all.map(({ id }) => id).sort()
const large = (left, length) => recordAt('ns1', { left, reason: 'x'.repeat(length) })

test('the latest copy of each record outlasts a restart, also beside a damaged file', async () => {
  const { archive, files } = await open()
  for (const saved of [10, 30, 20]) archive.put(recordAt('ns1', { saved }))
  await archive.flush()
  const next = await open(files.set('damaged.json', '{"format":1'))
  expect([next.archive.all.map(({ savedAt }) => savedAt), next.warnings]).toEqual([
    [at(30)],
    ['state_unreadable', '/state/incidents/damaged.json'],
  ])
})

test("a stored record is read in today's form, and keeps its text", async () => {
  const record = recordAt('ns1')
  const json = JSON.stringify({ ...record, incident: { ...record.incident, isRemoved: true } })
  const [kept] = (await open(new Map([['a.json', json]]))).archive.all
  expect([kept.json, parseKeptRecord(kept).incident.services[0].endedAs]).toEqual([json, 'removed'])
})

test('a record is written when a full disk has room again', async () => {
  const { archive, files, disk, warnings } = await open()
  jest.spyOn(disk, 'replace').mockRejectedValueOnce(new Error('no space'))
  archive.put(recordAt('ns1'))
  await archive.flush()
  expect([files.size, warnings]).toEqual([0, ['history_not_written']])
  await archive.flush()
  expect(files.size).toBe(1)
})

test.each([
  ['size', 33, 1_040_000],
  ['number', RECORDS_MAX + 1, 1],
])('the oldest record goes when the archive passes its %s', async (_, count, length) => {
  const { archive } = await open()
  for (let left = count; left > 0; left--) archive.put(large(left, length))
  archive.prune()
  expect([archive.all.length, archive.horizon, archive.isFull]).toEqual([count - 1, at(1), true])
})

/** Lets archives exchange records for 20 beats. Returns the bodies that each has published. */
function exchange(...archives) {
  const published = archives.map(() => [])
  const readers = []
  const shelves = []
  const fleets = archives.map((_, own) => {
    const publish = (body) => {
      published[own].push(body)
      shelves[own] = readers[own].read(JSON.parse(JSON.stringify(body)))
      for (const [other, { onReceived }] of readers.entries()) if (other !== own) onReceived(shelves[own])
    }
    const share = (_name, options) => readers.push(options) && { publish, of: (key) => shelves[key] }
    return {
      replication: { beats: 0 },
      parts: { share },
      peers: [...archives.keys()].flatMap((key) => (key === own ? [] : { key, isAlive: true })),
    }
  })
  const exchanges = archives.map((archive, i) => new RecordExchange(fleets[i], archive))
  for (let beat = 0; beat < 20; beat++) {
    for (const fleet of fleets) fleet.replication.beats = beat
    for (const exchange of exchanges) exchange.beat()
  }
  return published
}

test('a new server gets all records in pieces, and then the stores hold none', async () => {
  const { archive: old } = await open()
  const { archive: fresh } = await open()
  for (let left = 1; left <= 10; left++) old.put(large(left, 300_000))
  const [bodies] = exchange(old, fresh)
  expect(idsOf(fresh)).toEqual(idsOf(old))
  expect(bodies.map(({ offered }) => offered.length)).toEqual([0, 2, 2, 2, 2, 2, 0])
})

test('a server gets no record that is too old for it, too large, malformed or of a wrong clock, but all others', async () => {
  const { archive: old } = await open()
  const { archive: other } = await open()
  other.horizon = at(1)
  const refused = [
    large(1, 1),
    large(3, 9_000_000),
    { ...large(4, 600_000), format: 2 },
    { ...large(5, 1), isClockWrong: true },
  ]
  for (const record of [...refused, large(2, 1)]) old.put(record)
  exchange(old, other)
  expect(idsOf(other)).toEqual(['fra-2'])
})

test('a server knows whose records it cannot get, and which records are still written', async () => {
  const peer = (name, more = {}) => ({ key: name, kind: 'server', vantage: 'iad', name, isAlive: true, ...more })
  const peers = [peer('ns2'), peer('lost', { isAlive: false }), peer('old'), peer('probe', { kind: 'agent' })]
  const of = (key) => (['ns2', 'lost'].includes(key) ? { open: ['fra-4'] } : undefined)
  const exchange = new RecordExchange({ peers, parts: { share: () => ({ of }) } }, (await open()).archive)
  expect(exchange.unheard).toEqual(['iad/lost', 'iad/old'])
  const isWritten = (name, id = 'fra-4') => exchange.isWritten({ server: `iad/${name}`, id })
  expect([isWritten('ns2'), isWritten('ns2', 'fra-5'), isWritten('lost'), isWritten('old')]).toEqual([
    true,
    false,
    false,
    false,
  ])
})

test('what another server says of its archive is read as empty where it is malformed', async () => {
  const share = jest.fn()
  new RecordExchange({ parts: { share } }, (await open()).archive)
  const [[, { read }]] = share.mock.calls
  const empty = { has: new Set(), open: [], horizon: 0, offered: [] }
  expect(read({ has: 1, open: 'a', horizon: '1', offered: 'a' })).toEqual(empty)
  const body = { has: 'aaaaaaaabbbbbbbb', open: ['fra-4'], horizon: 7, offered: [1, '{}'] }
  expect(read(body)).toEqual({ ...body, has: new Set(['aaaaaaaa', 'bbbbbbbb']), offered: ['{}'] })
})

test('a disk that fails is logged once, and again after it has worked', async () => {
  const { archive, disk, warnings } = await open()
  const replace = jest.spyOn(disk, 'replace')
  for (const [saved, fails] of [true, true, false, true].entries()) {
    if (fails) replace.mockRejectedValueOnce(new Error('no space'))
    archive.put(recordAt('ns1', { saved }))
    await archive.flush()
  }
  expect(warnings).toHaveLength(2)
})

test('a record that changes while it is written is written again', async () => {
  const { archive, files, disk } = await open()
  jest.spyOn(disk, 'replace').mockImplementationOnce(async () => archive.put(recordAt('ns1', { saved: 30 })))
  archive.put(recordAt('ns1'))
  await archive.flush()
  expect([...files.values()].map((json) => JSON.parse(json).savedAt)).toEqual([at(30)])
})
