import fc from 'fast-check'
import { SOURCE_LIMITS } from './source-list.ts'
import { SourceRegistry } from './source-registry.ts'
import { SteadyClock } from './steady-clock.ts'

const EPOCH = 1_700_000_000_000
const DAY = 86_400_000
const listOf = (source: string, at: number, hosts: number[], more = {}) => {
  const endpoints = hosts.map((host) => ({ address: `192.0.2.${host}` }))
  return {
    service: 'web',
    site: 'fra',
    source,
    endpoints,
    at: EPOCH + at,
    writtenAt: EPOCH + at,
    server: 'a/a',
    author: 'me',
    ...more,
  }
}
const clock = { wallMs: () => EPOCH + passedMs, monotonicMs: () => passedMs }
let passedMs = 0
beforeEach(() => {
  passedMs = 0
})
const open = () => new SourceRegistry(new SteadyClock(clock))
/** Lets time pass until `ms` after EPOCH, with all servers heard. */
function passTo(ms: number, registry: SourceRegistry) {
  passedMs = ms
  registry.review(EPOCH + ms, false)
  registry.forgetOld(EPOCH + ms)
}
const shown = ({ current }: SourceRegistry) => current.map(({ source, address }) => `${source} ${address}`).sort()

test('registries that get the same lists in any order are equal', async () => {
  const version = fc.record({ source: fc.constantFrom('a', 'b'), at: fc.nat(3), server: fc.constantFrom('x/1', 'y/1') })
  const versions = fc.uniqueArray(version, { selector: (drawn) => JSON.stringify(drawn) })
  await fc.assert(
    fc.property(versions, (made) => {
      const lists = made.map(({ source, at, server }, i) => listOf(source, at, i % 3 === 0 ? [] : [i], { server }))
      const first = open()
      const other = open()
      first.merge(lists, 'received')
      for (const list of lists.toReversed()) other.merge([list, list], 'received')
      expect(shown(first)).toEqual(shown(other))
      expect(first.endpointCount).toBe(first.current.length)
    }),
    { numRuns: 200 },
  )
})

test('a list with any wrong field is skipped or well-formed, and the others count', async () => {
  const field = fc.constantFrom(
    ...Object.keys(listOf('a', 0, [])),
    'expiresAt',
    'staleAt',
    'since',
    'writtenAt',
    'hasLapsed',
    'forcedAt',
    'edits',
  )
  const value = fc.oneof(fc.jsonValue(), fc.array(fc.record({ address: fc.jsonValue(), weight: fc.jsonValue() })))
  await fc.assert(
    fc.property(field, value, (key, wrong) => {
      const registry = open()
      registry.merge(
        [listOf('a', 0, [1]), listOf('a', 1, [1], { [key]: wrong }), wrong, listOf('z', 0, [9])],
        'received',
      )
      expect(shown(registry)).toContain('z 192.0.2.9')
      expect(registry.current.filter(({ address }) => !/^192\.0\.2\.\d$/.test(address))).toEqual([])
    }),
    { numRuns: 200 },
  )
})

test('a list expires, held endpoints go at their time, and a renewal changes no endpoint', () => {
  const registry = open()
  const held = [{ address: '192.0.2.2' }, { address: '192.0.2.3', heldUntil: EPOCH + 5 }]
  registry.merge([listOf('a', 0, [1], { expiresAt: EPOCH + 10 }), listOf('b', 0, [], { endpoints: held })], 'taken')
  const before = registry.current
  registry.merge([listOf('a', 1, [1], { writtenAt: EPOCH, expiresAt: EPOCH + 20 })], 'taken')
  expect(registry.current).toBe(before)
  passTo(19, registry)
  expect(shown(registry)).toEqual(['a 192.0.2.1', 'b 192.0.2.2'])
  passTo(20, registry)
  expect(shown(registry)).toEqual(['b 192.0.2.2'])
})

test('an emptied list keeps an older one out for 30 days, and is then forgotten', () => {
  const registry = open()
  registry.merge([listOf('a', 1, [])], 'taken')
  passTo(30 * DAY, registry)
  registry.merge([listOf('a', 0, [1])], 'received')
  expect(shown(registry)).toEqual([])
  passTo(32 * DAY, registry)
  registry.merge([listOf('a', 1, [])], 'received')
  expect(registry.lists).toEqual([])
})

test('past the limit of ended lists, the oldest ones of the author that has the most are forgotten', () => {
  const registry = open()
  const hosts = Array.from({ length: 200 }, (_, i) => i)
  const expired = Array.from({ length: 2500 }, (_, i) => listOf(`gone${i}`, i, hosts, { expiresAt: EPOCH }))
  registry.merge([listOf('a', 0, [1]), listOf('b', -1, [], { author: 'other' }), ...expired], 'received')
  expect(JSON.stringify(registry.lists).length).toBeLessThanOrEqual(SOURCE_LIMITS.tombstoneOctets)
  const kept = (source) => registry.get(`web/fra/${source}`) !== undefined
  expect(['b', 'gone0', 'gone2499'].map(kept)).toEqual([true, false, true])
  expect(shown(registry)).toEqual(['a 192.0.2.1'])
  expect(registry.inForce).toHaveLength(1)
})

test('a new address is later than all known ones, also if their clocks were ahead, and a listed one keeps its time', () => {
  const registry = open()
  registry.merge([listOf('a', 0, [1], { since: [EPOCH + DAY] }), listOf('old', 0, [2])], 'received')
  const { endpoints } = listOf('a', 0, [1, 2])
  expect(registry.sinceOf('web/fra/a', endpoints)).toEqual([EPOCH + DAY, EPOCH + DAY + 1])
  passedMs = 2 * DAY
  expect(registry.sinceOf('web/fra/old', endpoints)).toEqual([EPOCH + 2 * DAY, 0])
})

describe('the time since which a source has had an address', () => {
  const first = listOf('a', 10, [1], { since: [10] })
  function sinceAfter(...lists) {
    const registry = open()
    for (const list of lists) registry.merge([list], 'received')
    return [registry.current.map(({ since }) => since), registry.lists[0]]
  }

  test('it survives a repeat at a server that did not know the list, and that server learns it', () => {
    const repeated = listOf('a', 30, [1, 2], { since: [30, 30], server: 'b/b' })
    const [since, passedOn] = sinceAfter(first, repeated, repeated)
    expect(since).toEqual([10, 30])
    expect(sinceAfter(repeated, passedOn, repeated)[0]).toEqual([10, 30])
  })

  test('a server that was away does not restore it after the source has given the address up', () => {
    for (const more of [{}, { server: 'b/b', knewAt: first.at }]) {
      expect(sinceAfter(first, listOf('a', 30, [1], { since: [30], ...more }))[0]).toEqual([30])
    }
  })
})

test('a lease ends when all servers were heard after it, and a day after its end however often it is extended', () => {
  const heard = open()
  const slow = open()
  for (const registry of [heard, slow])
    registry.merge([listOf('a', 0, [1], { writtenAt: EPOCH, expiresAt: EPOCH + 30_000 })], 'taken')
  const after = (ms: number, heardMs: number, registry: SourceRegistry) => {
    passedMs = ms
    if (registry === slow) slow.extendLeases(6000)
    registry.review(EPOCH + heardMs, false)
    return registry.endpointCount
  }
  expect([after(40_000, 29_000, heard), after(41_000, 30_000, heard)]).toEqual([1, 0])
  expect([after(DAY, DAY, slow), after(DAY + 30_000, DAY + 30_000, slow)]).toEqual([1, 0])
})

test('past the limit of lapsed endpoints, the oldest lists of the author that has the most are no last resort', () => {
  const registry = open()
  const hosts = Array.from({ length: 250 }, (_, i) => i)
  const held = [{ address: '192.0.2.1', hold: 'reserve', until: EPOCH + DAY }]
  const lapsed = (source, seenAt, author) => ({
    list: listOf(source, 0, hosts, { hasLapsed: true, author }),
    seenAt,
    lease: { phase: 'lapsed' },
    listed: [],
    held,
  })
  registry.restore([lapsed('quiet', 0, 'other'), ...Array.from({ length: 50 }, (_, i) => lapsed(`s${i}`, i + 1, 'me'))])
  registry.review(EPOCH, true)
  expect(['quiet', 's0', 's49'].map((source) => registry.stateOf(`web/fra/${source}`).held.length)).toEqual([1, 0, 1])
})

test('an overdue lease whose endpoints have all gone down is still marked when it ends', () => {
  const registry = open()
  const list = listOf('a', 0, [1], { writtenAt: EPOCH, expiresAt: EPOCH + 10 })
  registry.restore([{ list, seenAt: EPOCH, lease: { phase: 'running', endsAt: EPOCH + 10 }, listed: [], held: [] }])
  passTo(20, registry)
  expect([registry.lists, registry.inForce]).toEqual([[{ ...list, hasLapsed: true }], []])
})
