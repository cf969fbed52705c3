import assert from 'node:assert'
import { EdnsOption, type Message, parseMessage, Rcode } from '@windrose/dns'
import { Counter, dataViewOf, respond } from '@windrose/nameserver'
import { composeQuery, exchangeOf, Fixture, makeKey } from '../../../nameserver/src/testing/fixture.ts'
import type { ThreadEvent } from '../answering-event.ts'
import { ExceptionBarrier } from './exception-barrier.ts'

// Ed25519 gives the same signature each time.
const KEY = makeKey('ed25519')
const PARTS = { dnssecOk: true, ecs: '81.2.69.0/24', options: [{ code: EdnsOption.COOKIE, data: new Uint8Array(8) }] }

function setUp() {
  const fixture = new Fixture({
    zones: { 'example.org.': 'www CNAME web\n' },
    steer: { 'web.example.org.': 'web', 'flat.example.org.': 'flat' },
    services: { web: { pools: { fra: ['192.0.2.1'] } }, flat: { pools: { fra: ['web.example.org. alias'] } } },
    signed: { 'example.org.': KEY },
  })
  fixture.now = 1_800_000_000
  const events: ThreadEvent[] = []
  return { fixture, events, barrier: new ExceptionBarrier(fixture.runtime, (event) => events.push(event)) }
}

/** The rcode of each response that has been counted, in ascending order. */
function countedRcodes({ runtime }: Fixture): number[] {
  const counts = [...runtime.counters.subarray(Counter.rcodes, Counter.badvers)]
  return counts.flatMap((count, rcode) => Array(count).fill(rcode))
}

function bug(): never {
  throw new Error('a bug')
}

/** Runs `work`, in which the nth of all calls that write a word or copy octets throws. */
function withBugAt<Result>(nth: number, work: () => Result): Result {
  let calls = 0
  const writers = [
    [DataView.prototype, 'setInt32'],
    [DataView.prototype, 'setUint16'],
    [Object.getPrototypeOf(Uint8Array.prototype), 'set'],
  ] as const
  const undo = writers.map(([prototype, name]) => {
    const write = prototype[name]
    prototype[name] = function (...args: unknown[]) {
      return ++calls === nth ? bug() : write.apply(this, args)
    }
    return () => Object.assign(prototype, { [name]: write })
  })
  try {
    return work()
  } finally {
    for (const restore of undo) restore()
  }
}

afterEach(() => jest.restoreAllMocks())

test.each(['web', 'www', 'flat', 'missing'])(
  'wherever the answer for %s throws, the query gets SERVFAIL and the next one gets the right answer',
  (label) => {
    const query = composeQuery(`${label}.example.org. A`, PARTS)
    const right = setUp().fixture.send(query)
    const { id, questions } = parseMessage(query) as Message
    let nth = 1
    for (; ; nth++) {
      const { fixture, barrier } = setUp()
      const exchange = exchangeOf(query, {})
      const slot = new Uint8Array(1232)
      slot.set(query)
      exchange.takeInPlace(slot, dataViewOf(slot), query.length)
      const length = barrier.around(() => withBugAt(nth, () => respond(exchange, fixture.runtime)))(exchange)
      if (fixture.count('exceptions') === 0) break
      const failure = { id, questions, rcode: Rcode.SERVFAIL, answers: [], authorities: [], edns: { dnssecOk: true } }
      expect(parseMessage(slot.slice(0, length))).toMatchObject(failure)
      expect(countedRcodes(fixture)).toEqual([Rcode.SERVFAIL])
      assert.deepStrictEqual(fixture.send(query), right, `after write ${nth}`)
      assert.strictEqual(fixture.runtime.aliasDepth, 0)
    }
    expect(nth).toBeGreaterThan(30)
  },
)

test('an exception in the parser leaves the response before it counted', () => {
  const { fixture, barrier } = setUp()
  const exchange = exchangeOf(composeQuery('web.example.org. A'), {})
  const answer = barrier.around(() => respond(exchange, fixture.runtime))
  answer(exchange)
  jest.spyOn(exchange.packetView, 'getUint16').mockImplementationOnce(bug)
  answer(exchange)
  expect(countedRcodes(fixture)).toEqual([Rcode.NOERROR, Rcode.SERVFAIL])
})

test('every exception is counted, and one in ten seconds is logged with its query', () => {
  const { fixture, barrier, events } = setUp()
  const query = composeQuery('web.example.org. ANY', PARTS)
  const answer = barrier.around((exchange) => respond(exchange, fixture.runtime) && bug())
  const logged = [0, 1, 9999, 10_000].map((now) => {
    jest.spyOn(performance, 'now').mockReturnValue(now)
    answer(exchangeOf(query, { tcp: true }))
    return events.length
  })
  expect([fixture.count('exceptions'), logged]).toEqual([4, [1, 1, 1, 2]])
  expect(events[0]).toEqual({
    kind: 'answer_failed',
    packet: Buffer.from(query).toString('hex'),
    message: expect.stringContaining(
      'web.example.org. ANY +tcp +bufsize=1232 +dnssec +cookie +subnet=81.2.69.0/24 from 198.51.100.53: Error: a bug',
    ),
  })
})

test('the log has only the start of a long packet', () => {
  const { barrier, events } = setUp()
  barrier.around(bug)(exchangeOf(new Uint8Array(60_000), { tcp: true }))
  expect(events).toMatchObject([{ packet: '00'.repeat(1024), message: expect.stringContaining('a packet +tcp') }])
})

test('a transfer that throws after its first message ends with SERVFAIL', () => {
  const query = composeQuery('example.org. AXFR')
  const first = Uint8Array.of(1)
  const begin = setUp().barrier.aroundTransfer(function* () {
    yield first
    return bug()
  })
  const messages = begin(exchangeOf(query, { tcp: true }))!
  expect(messages.next().value).toBe(first)
  expect(parseMessage(messages.next().value!)).toEqual({ ...parseMessage(query), qr: true, rcode: Rcode.SERVFAIL })
  expect(messages.next().done).toBe(true)
})
