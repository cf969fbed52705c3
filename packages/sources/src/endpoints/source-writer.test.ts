import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { SOURCE_LIMITS } from './lists/source-list.ts'
import { findSourceProblems } from './source-problems.ts'

let clock: TestClock
let server: ServerFixture
beforeEach(async () => {
  clock = new TestClock()
  server = await openFixture(CONFIG, { clock })
})
afterEach(() => server.close())

const endpointsOf = (hosts) =>
  hosts.map((host) => (typeof host === 'number' ? { address: `198.51.100.${host}` } : host))
const list = (lists: Record<string, unknown[]>, more = {}) =>
  server.sources.replace({
    source: 'asg',
    site: 'fra',
    author: 'me',
    lists: new Map(Object.entries(lists).map(([service, hosts]) => [service, endpointsOf(hosts)])),
    ...more,
  })
const served = () =>
  server.served.current.compiled.configuration.endpoints
    .flatMap(({ endpoint: { source, id } }) => (source === undefined ? [] : id.replace('/fra/198.51.100.', ' ')))
    .sort()
const problems = () =>
  findSourceProblems(server)
    .get('source_failing')
    .map(({ message }) => message)

test('a source replaces its own list, and leaves those of other sources alone', async () => {
  await list({ plain: [1, 2] })
  await list({ plain: [9] }, { source: 'other' })
  expect(await list({ plain: [2, 3] })).toEqual({
    added: ['plain/fra/198.51.100.3'],
    removed: ['plain/fra/198.51.100.1'],
    held: [],
    refused: [],
  })
  expect(served()).toEqual(['plain 2', 'plain 3', 'plain 9'])
})

test('a list names the last version by another server that it follows', async () => {
  const other = {
    service: 'plain',
    site: 'fra',
    source: 'asg',
    endpoints: endpointsOf([1]),
    at: 7,
    writtenAt: 7,
    server: 'a/b',
  }
  server.sources.registry.merge([{ ...other, author: '', since: [5] }], 'received')
  for (const _repeat of [1, 2]) await list({ plain: [1] })
  expect(server.sources.registry.get('plain/fra/asg')).toMatchObject({ knewAt: 7, since: [5] })
})

const many = (count: number) => Array.from({ length: count }, (_, i) => ({ address: `10.0.${i >> 8}.${i & 255}` }))

test.each([
  [{ plain: [{ address: 'here' }] }, {}, 'invalid', 'expected an IP address'],
  [{ plain: [{ address: '169.254.0.1' }] }, {}, 'invalid', 'link-local'],
  [{ plain: [{ address: '::ffff:10.0.0.1' }] }, {}, 'invalid', 'mapped'],
  [{ plain: [{ address: '10.0.0.1', weight: 65_536 }] }, {}, 'invalid', 'invalid weight'],
  [{ plain: many(1001) }, {}, 'invalid', 'may have 1000'],
  [{ plain: [1] }, { source: 'a/b' }, 'invalid', 'invalid source'],
  [{ nobody: [1] }, {}, 'no_pool', 'no service "nobody"'],
  [{ plain: [1] }, { site: 'iad' }, 'no_pool', 'add "iad: []"'],
  [{}, { site: 'ams', isWhole: true }, 'no_pool', 'no site "ams"'],
])('wrong listing %# is refused, and the last list stays', async (lists, more, kind, problem) => {
  await list({ plain: [7] })
  expect(await list(lists, more)).toEqual({ kind, problem: expect.stringContaining(problem) })
  expect(served()).toEqual(['plain 7'])
})

test('a pool of CNAMEs or of another service takes no endpoints, but its old list can be emptied', async () => {
  await list({ plain: [7], web: [8] })
  server.writeConfig(
    CONFIG.replace('fra: [192.0.2.3]', 'fra: { service: web }')
      .replace('fra: [192.0.2.1, "2001:db8::1"]', 'fra: [{ cname: cdn.example.net }]')
      .replace('"@": web, ', ''),
  )
  expect(await server.reloader.reload('api')).toMatchObject({ reloaded: true })
  expect(served()).toEqual([])
  for (const service of ['plain', 'web']) {
    expect(await list({ [service]: [9] })).toMatchObject({ problem: `${service}/fra is not a pool of addresses` })
    expect(await list({ [service]: [] })).toMatchObject({ removed: [expect.any(String)] })
  }
})

describe('the limits that callers share', () => {
  /** Lists of another server for services that this one lacks: they count, but cost no time. */
  function receive(count, listOf) {
    const usual = { site: 'fra', source: 'asg', endpoints: many(1), at: 1, writtenAt: 1, server: 'a/b', author: 'me' }
    const lists = Array.from({ length: count }, (_, i) => ({ service: `gone${i}`, ...usual, ...listOf(i) }))
    server.sources.registry.merge(lists, 'received')
  }

  test.each([
    ['endpoints of sources', SOURCE_LIMITS.allEndpoints / 1000, () => ({ endpoints: many(1000) })],
    ['endpoints in plain/fra', 10, (i) => ({ service: 'plain', source: `file:${i}`, endpoints: many(1000) })],
    ['sources', SOURCE_LIMITS.sources, (i) => ({ source: `s${i}` })],
    ['octets in lists of endpoints', 100, () => ({ padding: 'a'.repeat(SOURCE_LIMITS.octets / 100) })],
  ])('a caller with too many %s can renew and shrink, but only another one can add', async (what, count, listOf) => {
    await list({ plain: [1, 2] })
    receive(count, listOf)
    expect(await list({ plain: [3] }, { source: 'new' })).toEqual({
      kind: 'limit',
      problem: expect.stringContaining(`too many ${what}: this caller would have`),
    })
    expect(await list({ plain: [1, 2] }, { forMs: 60_000 })).toMatchObject({ added: [] })
    expect(await list({ plain: [1] })).toMatchObject({ removed: ['plain/fra/198.51.100.2'] })
    expect(await list({ plain: [3] }, { source: 'new', author: 'other' })).toMatchObject({
      added: [expect.any(String)],
    })
    receive(count, (i) => ({ ...listOf(i), endpoints: [], at: 2 }))
    expect(await list({ plain: [4] }, { source: 'next' })).toMatchObject({ added: [expect.any(String)] })
  })

  test('a full pool stops neither the other lists of a site nor a source of the configuration', async () => {
    receive(10, (i) => ({ service: 'plain', source: `file:${i}`, endpoints: many(1000) }))
    expect(await list({ plain: [1], web: [2] }, { isWhole: true })).toMatchObject({
      added: ['web/fra/198.51.100.2'],
      refused: [{ service: 'plain' }],
    })
    expect(await list({ plain: [1] }, { isDeclared: true })).toMatchObject({ added: ['plain/fra/198.51.100.1'] })
  })

  test('the failures of one caller hide no failure of another', () => {
    const fail = (source, author) =>
      server.sources.failures.set({ service: 'plain', site: 'fra', source }, 'garbage', { author })
    for (let i = 0; i < 5000; i++) fail(i === 3000 ? 'real' : `s${i}`, i === 3000 ? 'quiet' : 'noisy')
    expect(server.sources.failures.all.size).toBeLessThanOrEqual(2000)
    expect(problems()).toHaveLength(100)
    expect(problems()).toContainEqual(expect.stringContaining('source real of'))
  })

  test('the search for problems reads no source that has ended', () => {
    receive(5000, (i) => ({ service: '*', source: `s${i}`, endpoints: [], at: clock.wallMs(), staleAt: 1 }))
    const reads = [jest.spyOn(server.sources.registry, 'lists', 'get'), jest.spyOn(server.sources.registry, 'stateOf')]
    expect(problems()).toEqual([])
    for (const read of reads) expect(read).not.toHaveBeenCalled()
  })
})

describe('a source that suddenly lists less than half', () => {
  beforeEach(async () => {
    await list({ web: [1, 2, 3, 4] })
    for (const host of [1, 2, 3]) await server.report(`198.51.100.${host}`, Verdict.up)
    await server.report('198.51.100.4', Verdict.down)
  })

  test('healthy endpoints stay for one grace period, however often the source repeats itself', async () => {
    const { held } = await list({ web: [1] })
    expect(served()).toEqual(['web 1', 'web 2', 'web 3'])
    expect(problems()).toEqual([
      expect.stringMatching(/^source asg of web\/fra suddenly lists less .* keeping 2 healthy/),
    ])
    expect(await list({ web: [1] })).toMatchObject({ held, removed: [] })
    await clock.advance(held[0].until - clock.wallMs() + 1000)
    await server.served.joined()
    expect(served()).toEqual(['web 1'])
    expect(problems()).toEqual([])
  })

  test('the grace period ends when the source recovers', async () => {
    await list({ web: [] })
    expect(served()).toHaveLength(3)
    await list({ web: [1, 5] })
    expect(served()).toEqual(['web 1', 'web 5'])
  })

  test('half of a list goes at once, and so does a forced change', async () => {
    await list({ web: [1, 2] })
    expect(served()).toEqual(['web 1', 'web 2'])
    await list({ web: [] }, { isForced: true })
    expect(served()).toEqual([])
  })

  test('of a source with all lists of a site, all endpoints count together', async () => {
    await list({ web: [1, 2, 3, 4], plain: [5] }, { isWhole: true })
    await list({ web: [1, 2, 3, 4] }, { isWhole: true })
    expect(served()).toEqual(['web 1', 'web 2', 'web 3', 'web 4'])
    await list({}, { isWhole: true })
    expect(served()).toEqual(['web 1', 'web 2', 'web 3'])
  })
})

test('a whole listing writes only what has changed, and one wrong list keeps its last endpoints', async () => {
  await list({ web: [1], plain: [2] }, { isWhole: true })
  const before = server.sources.registry.get('web/fra/asg')
  const effect = await list({ web: [1], plain: [{ address: 'x' }], nobody: [3] }, { isWhole: true })
  expect(effect.refused.map(({ service }) => service)).toEqual(['plain', 'nobody'])
  expect(server.sources.registry.get('web/fra/asg')).toBe(before)
  expect(served()).toEqual(['plain 2', 'web 1'])
})

test('a forced whole listing writes an unchanged list once, because another server may hold what it dropped', async () => {
  const forcedAt = async (isForced) => {
    await list({ plain: [1] }, { isWhole: true, isForced })
    return server.sources.registry.get('plain/fra/asg').forcedAt
  }
  const times = [await forcedAt(false), await forcedAt(true), await forcedAt(true)]
  expect(times).toEqual([undefined, expect.any(Number), times[1]])
})

test('a silent or failing source keeps its list, with its age as a problem', async () => {
  await list({ plain: [1] }, { isWhole: true, staleAfterMs: 180_000 })
  expect(problems()).toEqual([])
  await clock.advance(600_000)
  expect(problems()).toEqual([
    expect.stringMatching(/^source asg at fra has stopped reporting; keeping its list of 1\d min ago/),
  ])
  await list({ plain: [1] }, { isWhole: true })
  server.sources.failures.set({ service: 'plain', site: 'fra', source: 'asg' }, 'line 3 is wrong')
  expect(problems()).toEqual([expect.stringContaining('of plain/fra failed: line 3 is wrong; keeping its list of')])
  expect(served()).toEqual(['plain 1'])
  await list({ plain: [1] })
  expect(problems()).toEqual([])
})

test('a lease ends by the clock of the server, and is logged', async () => {
  await list({ plain: [1] }, { forMs: 10_000 })
  await clock.advance(9000)
  expect(served()).toEqual(['plain 1'])
  await clock.advance(2000)
  await server.served.joined()
  expect(served()).toEqual([])
  expect(server.lines.map(({ msg }) => msg)).toContain('source asg of plain/fra removed 198.51.100.1 (expired)')
})

/** Lets the registry follow the verdicts, and the answers the registry. */
async function report(hosts: number[], verdict: Verdict) {
  for (const host of hosts) await server.report(`198.51.100.${host}`, verdict)
  await clock.advance(1000)
}

describe('a source that replaces its healthy endpoints', () => {
  beforeEach(async () => {
    await list({ web: [1, 2] })
    await report([1, 2], Verdict.up)
  })

  test('they stay until a new one is up', async () => {
    expect((await list({ web: [3, 4] })).held).toHaveLength(2)
    expect(problems()).toEqual([
      expect.stringContaining('none in their place is up; keeping 2 healthy endpoints for 5 min'),
    ])
    await report([1], Verdict.down)
    expect(served()).toEqual(['web 1', 'web 2', 'web 3', 'web 4'])
    await report([4], Verdict.up)
    expect([served(), problems()]).toEqual([['web 3', 'web 4'], []])
  })

  test('they go after the grace period, however often the source repeats itself', async () => {
    for (const ms of [200_000, 101_000]) {
      await list({ web: [3, 4] })
      await clock.advance(ms)
    }
    expect(served()).toEqual(['web 3', 'web 4'])
  })

  test('they go at once with force', async () => {
    await list({ web: [3, 4] })
    await list({ web: [3, 4] }, { isForced: true })
    expect(served()).toEqual(['web 3', 'web 4'])
  })

  test('a server that knew nothing of them takes none away, unless a version in between was forced', async () => {
    const empty = { service: 'web', site: 'fra', source: 'asg', endpoints: [], server: 'a/b', author: '', writtenAt: 1 }
    for (const [more, left] of [
      [{ at: clock.wallMs() + 1 }, ['web 1', 'web 2']],
      [{ at: clock.wallMs() + 3, forcedAt: clock.wallMs() + 2 }, []],
    ]) {
      server.sources.registry.merge([{ ...empty, ...more }], 'received')
      await clock.advance(1000)
      expect(served()).toEqual(left)
    }
  })
})

describe('endpoints whose lease has ended', () => {
  const lastResort = () => server.fleet.problems.all.filter(({ kind }) => kind === 'lapsed_endpoints_answered')
  beforeEach(async () => {
    for (const host of [1, 2, 3]) await list({ web: [host] }, { source: `s${host}`, forMs: 10_000 * host })
    await report([1, 3], Verdict.up)
    await clock.advance(25_000)
  })

  test('those that were healthy return when the last one ends, until a listed one is up', async () => {
    expect([served(), lastResort()]).toEqual([['web 3'], []])
    await clock.advance(7000)
    expect([served(), lastResort()]).toEqual([
      ['web 1', 'web 3'],
      [expect.objectContaining({ level: 'error', subject: 'web' })],
    ])
    await list({ web: [4] })
    await report([4], Verdict.up)
    await clock.advance(1000)
    expect([served(), lastResort()]).toEqual([['web 4'], []])
  })

  test('one that is called in and never passes its check goes after five minutes', async () => {
    await report([1], Verdict.unknown)
    await clock.advance(7000)
    expect(served()).toEqual(['web 1', 'web 3'])
    await clock.advance(301_000)
    expect(served()).toEqual(['web 3'])
  })

  test('they outlast a short failure, and go at once when they are removed by name', async () => {
    await clock.advance(7000)
    await report([1], Verdict.down)
    await list({ web: [] }, { source: 's3', isForced: true })
    expect(served()).toEqual(['web 1'])
  })

  test('a server that joins later has the same last resort', async () => {
    await clock.advance(7000)
    const late = await openFixture(CONFIG, { clock, name: 'ns2' })
    late.sources.registry.merge(server.sources.registry.lists, 'received')
    const addresses = late.sources.registry.current.map(({ address }) => address)
    await late.close()
    expect(addresses.sort()).toEqual(['198.51.100.1', '198.51.100.3'])
  })
})

test('a step of the clock ends no lease, and extends none', async () => {
  await list({ plain: [1] }, { forMs: 10_000 })
  for (const [days, ms, left] of [
    [2, 5000, ['plain 1']],
    [-4, 7000, []],
  ]) {
    clock.setWall(clock.wallMs() + days * 86_400_000)
    await clock.advance(ms)
    expect(served()).toEqual(left)
  }
})

test.each([
  ['is taken again', true, ['plain 1']],
  ['is not taken again if its token may not touch that list', false, ['plain 2', 'web 3']],
])('when an earlier change arrives after a listing of a site, the listing %s', async (_, isAllowed, left) => {
  await list({ plain: [1] }, { isWhole: true })
  await clock.advance(20_000)
  await list({ plain: [1] }, { isWhole: true, isAllowed: () => isAllowed })
  const earlier = {
    site: 'fra',
    source: 'asg',
    at: clock.wallMs() - 1000,
    writtenAt: clock.wallMs() - 1000,
    server: 'a/b',
    author: '',
  }
  server.sources.registry.merge(
    [
      { ...earlier, service: 'plain', endpoints: endpointsOf([2]) },
      { ...earlier, service: 'web', endpoints: endpointsOf([3]) },
    ],
    'received',
  )
  await clock.advance(3000)
  expect(served()).toEqual(left)
})

test('while the server is not sure to hear all others, an overdue endpoint outlasts a short failure, and not a long one', async () => {
  jest.spyOn(server.fleet.replication, 'hasHeard', 'get').mockReturnValue(false)
  await list({ web: [1, 2] }, { forMs: 10_000 })
  await report([1, 2], Verdict.up)
  await clock.advance(20_000)
  await report([1, 2], Verdict.down)
  await report([1], Verdict.up)
  expect(served()).toEqual(['web 1', 'web 2'])
  await clock.advance(301_000)
  expect(served()).toEqual(['web 1'])
})

test('each overdue endpoint has five minutes from its own failure', async () => {
  jest.spyOn(server.fleet.replication, 'hasHeard', 'get').mockReturnValue(false)
  await list({ web: [1, 2, 3] }, { forMs: 10_000 })
  await report([1, 2, 3], Verdict.up)
  await clock.advance(20_000)
  await report([2], Verdict.down)
  await clock.advance(290_000)
  await report([3], Verdict.down)
  await clock.advance(20_000)
  expect(served()).toEqual(['web 1', 'web 3'])
  await clock.advance(281_000)
  expect(served()).toEqual(['web 1'])
})

test('a list that was written before a refusal and arrives after it does not end the failure, but the next one does', async () => {
  const named = { service: 'plain', site: 'fra', source: 'asg' }
  const earlier = clock.wallMs() - 5000
  server.sources.failures.set(named, 'garbage', { author: 'me' })
  for (const [at, failures] of [
    [earlier, 1],
    [earlier + 1, 0],
  ]) {
    await clock.advance(1000)
    server.sources.registry.merge(
      [{ ...named, endpoints: endpointsOf([1]), at, writtenAt: at, server: 'a/b', author: '' }],
      'received',
    )
    expect(server.sources.failures.all.size).toBe(failures)
  }
})
