import fc from 'fast-check'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { EPOCH, passTogether, TestServer } from '../testing/fleet.ts'
import { SOURCE_LIMITS } from './source-list.ts'
import { SourceRegistry } from './source-registry.ts'

const DAY = 86_400_000
const listOf = (source: string, at: number, hosts: number[], more = {}) => {
  const endpoints = hosts.map((host) => ({ address: `192.0.2.${host}` }))
  return { service: 'web', site: 'fra', source, endpoints, at: EPOCH + at, server: 'a/a', author: 'me', ...more }
}
const shown = ({ current }: SourceRegistry) => current.map(({ source, address }) => `${source} ${address}`).sort()

test('books that get the same lists in any order are equal', () => {
  const version = fc.record({ source: fc.constantFrom('a', 'b'), at: fc.nat(3), server: fc.constantFrom('x/1', 'y/1') })
  const versions = fc.uniqueArray(version, { selector: (one) => JSON.stringify(one) })
  fc.assert(
    fc.property(versions, (made) => {
      const lists = made.map(({ source, at, server }, i) => listOf(source, at, i % 3 === 0 ? [] : [i], { server }))
      const [one, other] = [new SourceRegistry(), new SourceRegistry()]
      one.merge(lists, 'received', EPOCH)
      for (const list of lists.toReversed()) other.merge([list, list], 'received', EPOCH)
      expect(shown(one)).toEqual(shown(other))
      expect(one.endpointCount).toBe(one.current.length)
    }),
    { numRuns: 200 },
  )
})

test('a list with any wrong field is skipped or well-formed, and the others count', () => {
  const field = fc.constantFrom(...Object.keys(listOf('a', 0, [])), 'expiresAt', 'staleAt', 'since')
  const value = fc.oneof(fc.jsonValue(), fc.array(fc.record({ address: fc.jsonValue(), weight: fc.jsonValue() })))
  fc.assert(
    fc.property(field, value, (key, wrong) => {
      const book = new SourceRegistry()
      book.merge(
        [listOf('a', 0, [1]), listOf('a', 1, [1], { [key]: wrong }), wrong, listOf('z', 0, [9])],
        'received',
        EPOCH,
      )
      expect(shown(book)).toContain('z 192.0.2.9')
      expect(book.current.filter(({ address }) => !/^192\.0\.2\.\d$/.test(address))).toEqual([])
    }),
    { numRuns: 200 },
  )
})

test('a list expires, held endpoints go at their time, and a renewal changes no endpoint', () => {
  const book = new SourceRegistry()
  const held = [{ address: '192.0.2.2' }, { address: '192.0.2.3', heldUntil: EPOCH + 5 }]
  book.merge([listOf('a', 0, [1], { expiresAt: EPOCH + 10 }), listOf('b', 0, [], { endpoints: held })], 'taken', EPOCH)
  const before = book.current
  book.merge([listOf('a', 1, [1], { expiresAt: EPOCH + 20 })], 'taken', EPOCH)
  expect(book.current).toBe(before)
  book.passTime(EPOCH + 19)
  expect(shown(book)).toEqual(['a 192.0.2.1', 'b 192.0.2.2'])
  book.passTime(EPOCH + 20)
  expect(shown(book)).toEqual(['b 192.0.2.2'])
})

test('an emptied list keeps an older one out for 30 days, and is then forgotten', () => {
  const book = new SourceRegistry()
  book.merge([listOf('a', 1, [])], 'taken', EPOCH)
  book.passTime(EPOCH + 30 * DAY)
  book.merge([listOf('a', 0, [1])], 'received', EPOCH + 30 * DAY)
  expect(shown(book)).toEqual([])
  book.passTime(EPOCH + 32 * DAY)
  book.merge([listOf('a', 1, [])], 'received', EPOCH + 32 * DAY)
  expect(book.lists).toEqual([])
})

test('past the limit of ended lists, the oldest ones of the author that has the most are forgotten', () => {
  const book = new SourceRegistry()
  const hosts = Array.from({ length: 200 }, (_, i) => i)
  const expired = Array.from({ length: 2500 }, (_, i) => listOf(`gone${i}`, i, hosts, { expiresAt: EPOCH }))
  book.merge([listOf('a', 0, [1]), listOf('b', -1, [], { author: 'other' }), ...expired], 'received', EPOCH)
  expect(JSON.stringify(book.lists).length).toBeLessThanOrEqual(SOURCE_LIMITS.endedOctets)
  const kept = (source) => book.get(`web/fra/${source}`) !== undefined
  expect(['b', 'gone0', 'gone2499'].map(kept)).toEqual([true, false, true])
  expect(shown(book)).toEqual(['a 192.0.2.1'])
  expect(book.inForce).toHaveLength(1)
})

test('a new address is later than all known ones, also if their clocks were ahead, and a listed one keeps its time', () => {
  const book = new SourceRegistry()
  book.merge([listOf('a', 0, [1], { since: [EPOCH + DAY] }), listOf('old', 0, [2])], 'received', EPOCH)
  const { endpoints } = listOf('a', 0, [1, 2])
  expect(book.sinceOf('web/fra/a', endpoints, EPOCH)).toEqual([EPOCH + DAY, EPOCH + DAY + 1])
  expect(book.sinceOf('web/fra/old', endpoints, EPOCH + 2 * DAY)).toEqual([EPOCH + 2 * DAY, 0])
})

describe('the time since which a source has had an address', () => {
  const first = listOf('a', 10, [1], { since: [10] })
  function sinceAfter(...lists) {
    const book = new SourceRegistry()
    for (const list of lists) book.merge([list], 'received', EPOCH)
    return [book.current.map(({ since }) => since), book.lists[0]]
  }

  test('it survives a repeat at a server that had not heard of the list, and that server learns it', () => {
    const repeated = listOf('a', 30, [1, 2], { since: [30, 30], server: 'b/b' })
    const [since, passedOn] = sinceAfter(first, repeated, repeated)
    expect(since).toEqual([10, 30])
    expect(sinceAfter(repeated, passedOn, repeated)[0]).toEqual([10, 30])
  })

  test('it survives repeats at a server of release 3ca5e60c', () => {
    const repeats = [20, 30].map((at) => listOf('a', at, [1], { server: 'old/old' }))
    const [since, passedOn] = sinceAfter(first, ...repeats)
    expect([since, sinceAfter(repeats[1], passedOn)[0]]).toEqual([[10], [10]])
  })

  test('a server that was away does not restore it after the source has given the address up', () => {
    for (const more of [{}, { server: 'b/b', knewAt: first.at }]) {
      expect(sinceAfter(first, listOf('a', 30, [1], { since: [30], ...more }))[0]).toEqual([30])
    }
  })
})

test('a list outlives the server that took it and the store that it was written to', async () => {
  const [first, second] = [new SharedMemory(), new SharedMemory()]
  const [a, b] = [new TestServer('a', [first]), new TestServer('b', [first, second])]
  await passTogether(10, a, b)
  a.fleet.sources.merge([listOf('asg', 0, [7])], 'taken', EPOCH)
  await passTogether(6, a, b)
  const late = new TestServer('c', [second])
  await late.pass(6)
  expect(shown(late.fleet.sources)).toEqual(['asg 192.0.2.7'])
})

test('a single server that has lost its disk finds its lists in the store', async () => {
  const memory = new SharedMemory()
  const before = new TestServer('a', [memory])
  await before.pass(4)
  const hosts = Array.from({ length: 200 }, (_, i) => i)
  before.fleet.sources.merge([listOf('large', 0, hosts)], 'taken', EPOCH)
  before.fleet.sources.merge([listOf('small', 0, [201])], 'taken', EPOCH)
  await before.pass(2)
  const after = new TestServer('a', [memory])
  await after.pass(10)
  expect(after.fleet.sources.endpointCount).toBe(201)
})

test('after a split, both sides have the later list of each source', async () => {
  const memory = new SharedMemory()
  const [a, b] = [new TestServer('a', [memory]), new TestServer('b', [memory])]
  a.fleet.sources.merge([listOf('x', 2, []), listOf('y', 1, [1])], 'taken', EPOCH)
  b.fleet.sources.merge([listOf('x', 1, [2]), listOf('y', 2, [3])], 'taken', EPOCH)
  await passTogether(10, a, b)
  expect([shown(a.fleet.sources), shown(b.fleet.sources)]).toEqual([['y 192.0.2.3'], ['y 192.0.2.3']])
})
