import { Rcode, Rtype, readName } from '@windrose/dns'
import { seededRandom } from '../../../../test/support/mutations.ts'
import { DIFF_ANSWERS } from '../verbs/inspect.ts'
import { compareAnswers } from './compare-servers.ts'
import { formatDiff } from './diff-text.ts'

const QUERY = { qname: readName('www.example.'), qtype: Rtype.A }
const LOST = undefined
const NO_DIFFERENCE = { lost: 0, rcode: 0, answers: 0, scope: 0, ttl: 0 }

/** A server that answers with the address in 192.0.2.0/24 that `nextHost` chooses. */
const answering = (nextHost, rcode = Rcode.NOERROR) => ({
  ask: async () => {
    const host = nextHost()
    if (host === LOST) return undefined
    return { rcode, answers: [{ owner: QUERY.qname, rtype: Rtype.A, ttl: 30, rdata: Uint8Array.of(192, 0, 2, host) }] }
  },
})

/** It repeats the last host. */
const inTurn = (...hosts) => answering(() => (hosts.length > 1 ? hosts.shift() : hosts[0]))

function weighted(weights, seed) {
  const random = seededRandom(seed)
  const hosts = weights.flatMap((weight, host) => Array(weight).fill(host))
  return answering(() => hosts[Math.floor(random() * hosts.length)])
}

function compare(server, against, { queries = 1, asks = DIFF_ANSWERS.options['--asks <count>'].default } = {}) {
  const manner = { concurrency: 1, rate: Number.POSITIVE_INFINITY, asks, ignored: new Set(), examples: 1 }
  return compareAnswers(Array(queries).fill(QUERY), { server, against }, manner)
}

test.each([
  ['3 to 1', [3, 1]],
  ['8 to 1 to 1', [8, 1, 1]],
  ['one of ten', Array(10).fill(1)],
])('two servers that both choose %s at random do not differ for any of 1,000 clients', async (_, weights) => {
  const { byKind } = await compare(weighted(weights, 1), weighted(weights, 2), { queries: 1000 })
  expect(byKind).toEqual(NO_DIFFERENCE)
})

test.each([
  ['an address with a quarter of the answers', [3, 1], [3, 0], 150],
  ['an address with a tenth of the answers', [9, 1], [9, 0], 20],
])('a server that lacks %s differs', async (_, all, fewer, atLeast) => {
  for (const [server, against] of [
    [all, fewer],
    [fewer, all],
  ]) {
    const { byKind } = await compare(weighted(server, 1), weighted(against, 2), { queries: 1000 })
    expect(byKind.answers).toBeGreaterThan(atLeast)
  }
})

test.each([10, 30, 100])(
  'a pool of %i differs for every client from another pool, and from one address',
  async (size) => {
    const pool = Array(size).fill(1)
    for (const other of [weighted([...Array(size).fill(0), ...pool], 2), inTurn(255)]) {
      expect((await compare(weighted(pool, 1), other, { queries: 20 })).byKind.answers).toBe(20)
    }
  },
)

test.each([undefined, 10_000])('with --asks %s, a further address is a difference after 30 answers', async (asks) => {
  expect(await compare(inTurn(2, 1, 2), inTurn(1), { asks })).toMatchObject({ different: 1, asked: 2 * 31 })
})

test('an address is not given up because it was rare in the first tries', async () => {
  const { different } = await compare(inTurn(2, ...Array(30).fill(1), 2), inTurn(1), { asks: 40 })
  expect(different).toBe(1)
})

test('a query that stays undecided is sent as often as --asks allows', async () => {
  expect(await compare(inTurn(2, 1), inTurn(1), { asks: 20 })).toMatchObject({ different: 0, asked: 40 })
})

test('twelve different answers in a row can be chance', async () => {
  const report = await compare(inTurn(...Array(12).fill(1), 2), inTurn(...Array(12).fill(2), 1))
  expect(report).toMatchObject({ different: 0, asked: 26 })
})

test('a query is sent once to each server if the answers agree', async () => {
  expect(await compare(inTurn(1), inTurn(1))).toMatchObject({ different: 0, asked: 2 })
})

test('a query is not repeated to the limit for addresses that are too rare to compare', async () => {
  const weights = Array(200).fill(1)
  const { different, asked } = await compare(weighted(weights, 1), weighted(weights, 2), { queries: 100 })
  expect(different).toBe(0)
  expect(asked).toBeLessThan(100 * 2 * 60)
})

test.each([
  [0, 1],
  [1, 1],
  [5, 5],
  [40, 8],
  [100, 8],
  [200, 15],
  [undefined, 16],
])('with --asks %s, a steady difference is reported after %i tries', async (asks, tries) => {
  expect(await compare(inTurn(1), inTurn(2), { asks })).toMatchObject({
    asked: 2 * tries,
    byKind: { ...NO_DIFFERENCE, answers: 1 },
    examples: [{ server: { answers: ['192.0.2.1'] }, against: { answers: ['192.0.2.2'] } }],
  })
})

test('another response code is a difference', async () => {
  const failing = answering(() => 1, Rcode.SERVFAIL)
  expect((await compare(inTurn(1), failing)).byKind).toEqual({ ...NO_DIFFERENCE, rcode: 1 })
})

test.each([
  ['the first try', [1], [LOST], /no answer +NOERROR/],
  ['a repetition', [1], [2, LOST], /no answer +NOERROR/],
  ['a query at both servers', [LOST], [LOST], /no answer +no answer/],
])('the loss of %s is reported as a loss, and not as different answers', async (_, ours, theirs, row) => {
  const report = await compare(inTurn(...ours), inTurn(...theirs))
  expect(report.byKind).toEqual({ ...NO_DIFFERENCE, lost: 1 })
  expect(formatDiff(report, new Set())).toMatch(row)
})
