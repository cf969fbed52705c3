import { appendFileSync, mkdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { realMachine, replaceFileSync } from '@windrose/system'
import { until } from '../../../../store/src/testing/until.ts'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { readSavedEndpoints, SourceJournal } from './source-journal.ts'
import { SourceRegistry } from './source-registry.ts'
import { SteadyClock } from './steady-clock.ts'

let clock: TestClock
let server: ServerFixture
/** Fails like a full disk, and counts the octets that it is offered. */
let full: { octets: number } | undefined
/** Called before each piece of a repair is written. */
let onPiece: () => void

beforeEach(async () => {
  clock = new TestClock()
  full = undefined
  onPiece = () => undefined
  const offer = (path: string, content: string): void => {
    if (full === undefined || !path.endsWith('sources.jsonl')) return
    full.octets += content.length
    throw new Error('ENOSPC: no space left on device')
  }
  const real = realMachine.disk
  const disk = {
    ...real,
    append: async (path, text) => offer(path, text) ?? appendFileSync(path, text),
    replace: async (path, write, mode, signal) => {
      if (path !== file()) return real.replace(path, write, mode)
      const pieces = []
      await write({ writeFile: async (piece) => onPiece() ?? offer(path, piece) ?? pieces.push(piece) })
      signal.throwIfAborted()
      replaceFileSync(path, pieces.join(''), { mode })
    },
  }
  server = await openFixture(CONFIG, { clock, host: { disk } })
})
afterEach(() => server.close())

const file = () => join(server.stateDir, 'sources.jsonl')
const list = (addresses: string[]) => {
  const lists = new Map([['plain', addresses.map((address) => ({ address }))]])
  return server.sources.replace({ source: 'asg', site: 'fra', author: 'me', lists })
}
const listOf = (source: string) => {
  return {
    service: 'a',
    site: 'b',
    source,
    endpoints: [{ address: '::1' }],
    since: [0],
    at: 1,
    writtenAt: 1,
    server: '',
    author: '',
  }
}
const receive = (lists) => server.sources.registry.merge(lists, 'received')
const saved = () => readSavedEndpoints(realMachine, server.stateDir, server.log)
const isReported = () => server.fleet.problems.all.some(({ kind }) => kind === 'sources_not_saved')
function reopen() {
  const registry = new SourceRegistry(new SteadyClock(clock))
  return { registry, journal: new SourceJournal({ ...server, host: realMachine }, registry, server.damage.report) }
}

test('the next process finds every answered change, also behind a line that a crash cut short', async () => {
  await list(['192.0.2.11', '192.0.2.12'])
  await list(['192.0.2.12', '192.0.2.13'])
  appendFileSync(file(), '{"service":"pl')
  expect(saved().map(({ address }) => address)).toEqual(['192.0.2.12', '192.0.2.13'])
  reopen()
  expect(server.damage.problems.current).toEqual([])
})

test('a damaged line before the last one is a problem, and the other lines still count', async () => {
  await list(['192.0.2.11'])
  appendFileSync(file(), '{"service":"pl\n')
  expect(reopen().registry.endpointCount).toBe(1)
  expect(server.fleet.problems.all).toContainEqual(
    expect.objectContaining({ kind: 'state_damaged', message: expect.stringContaining('(invalid lines: 1)') }),
  )
})

test('a process that takes over finds what the old one took meanwhile', async () => {
  const { registry, journal } = reopen()
  await list(['192.0.2.11'])
  journal.own()
  expect(registry.endpointCount).toBe(1)
  await journal.leave()
})

test('the file does not grow without end', async () => {
  const many = Array.from({ length: 1000 }, (_, i) => `10.0.${i >> 8}.${i & 255}`)
  for (let i = 0; i < 100; i++) await list(many)
  expect(statSync(file()).size).toBeLessThan(1_200_000)
})

test('a file that cannot be written is a failure until it is repaired', async () => {
  const { registry, journal } = reopen()
  journal.own()
  mkdirSync(file())
  registry.merge([listOf('c')], 'taken')
  await journal.flush()
  expect(journal.failure.current).toContain('not written')
  rmSync(file(), { recursive: true })
  await journal.repair()
  expect([journal.failure.current, reopen().registry.lists]).toEqual([undefined, [listOf('c')]])
})

test('while the disk is full, each attempt prints only one piece of the lists, and a repair misses no change', async () => {
  full = { octets: 0 }
  receive(Array.from({ length: 5000 }, (_, i) => listOf(`s${i}`)))
  const whole = JSON.stringify(server.sources.registry.lists).length
  await clock.advance(0)
  full.octets = 0
  await clock.advance(3000)
  expect(isReported()).toBe(true)
  expect(full.octets).toBeGreaterThan(0)
  expect(full.octets).toBeLessThan(whole / 3)
  full = undefined
  onPiece = () => void receive([listOf('late')])
  await clock.advance(1000)
  await until(() => !isReported())
  expect(saved()).toHaveLength(5001)
})

test('a process that leaves writes what it has taken until then, and nothing later', async () => {
  receive([listOf('before')])
  await server.lifecycle.leave()
  expect(saved()).toMatchObject([{ source: 'before' }])
  receive([listOf('after')])
  await clock.advance(1000)
  expect(saved()).toHaveLength(1)
})

test('the next process finds the time that a lease has gained while a server was not heard', async () => {
  const { registry } = server.sources
  receive([{ ...listOf('leased'), writtenAt: 1, expiresAt: 20_001 }])
  await clock.advance(15_000)
  registry.extendLeases(15_000)
  await server.lifecycle.leave()
  const next = reopen()
  expect(next.registry.inForce[0].lease.endsAt - next.registry.clock.now()).toBeGreaterThanOrEqual(15_000)
})
