import fc from 'fast-check'
import { MoveExchange } from './move-exchange.ts'
import { Overloads } from './overloads.ts'

const BACKOFF = { shed: 1, cost: 0.4, strikes: 1, until: 300_000 }
const MOVE = { serial: 2, from: 1, to: 0, at: 1000, isRecovery: false, backoffs: [BACKOFF], lost: '' }

function open(own = [], overloads = new Overloads({}, 0)) {
  const heard = []
  const published = []
  const parts = []
  let options = undefined as never
  const share = (_, given) => {
    options = given
    return { of: () => ({}), all: () => parts, publish: (body) => published.push(body) }
  }
  const records = { movesRevision: own.length, moves: () => own }
  const exchange = new MoveExchange({ share }, records, {
    hear: (moves) => heard.push(Object.fromEntries(moves)),
    hearOverloads: (all) => {
      for (const [service, overload] of all) overloads.set(service, overload, overload.serial)
    },
    overloadsRevision: overloads.revision,
    saveOverloads: (now) => overloads.save(now),
  })
  const sender = { key: 'b', body: { lived: 9000 }, receivedAt: 20_000, since: 0, parts: new Map([['moves', {}]]) }
  const receive = (body) => {
    parts[0] = { server: sender, body: options.read(body) }
    options.onReceived(parts[0].body, sender)
  }
  return { exchange, sender, heard, published, receive, isReady: options.isReady }
}

test('a move keeps its age on the clock of another server, and is heard again when the endpoints change', () => {
  const { exchange, heard, receive } = open()
  const index = { endpoints: [] }
  exchange.step(index)
  receive({ place: MOVE })
  for (const endpointIndex of [index, { endpoints: [] }]) exchange.step(endpointIndex)
  expect(heard).toEqual(Array(2).fill({ place: { ...MOVE, at: 12_000, backoffs: [{ ...BACKOFF, until: 311_000 }] } }))
})

const SHARING = { taker: 'web/b', left: 'web/a', family: 'ipv4', isLasting: false, pools: ['web/a', 'web/b'], since: 0 }

function openReceiver(ageMs) {
  const sender = open([], new Overloads({ web: { ...SHARING, serial: 2, since: ageMs } }, 9000))
  sender.exchange.step({}, 9000)
  const overloads = new Overloads({}, 0)
  const receiver = open([], overloads)
  receiver.receive(JSON.parse(JSON.stringify(sender.published[0])))
  return { ...receiver, overloads }
}

test.each([
  ['keeps its age', 1000, 1000],
  ['does not begin in the future', -1e300, 0],
])('an overload %s on the clock of another server', (_, sentMs, ageMs) => {
  const { exchange, overloads } = openReceiver(sentMs)
  exchange.step({}, 20_000)
  expect(overloads.save(20_000)).toEqual({ web: { ...SHARING, serial: 2, since: ageMs } })
})

test('an overload is taken once its server is seen to run, and again when the endpoints change', () => {
  const { exchange, sender, overloads } = openReceiver(1000)
  const index = { endpoints: [] }
  const takenAfter = (receivedAt, endpointIndex) => {
    sender.receivedAt = receivedAt
    exchange.step(endpointIndex, 20_000)
    return overloads.revision
  }
  expect([Number.NEGATIVE_INFINITY, 1000, 20_000, 20_000].map((at) => takenAfter(at, index))).toEqual([0, 0, 1, 1])
  expect(takenAfter(20_000, { endpoints: [] })).toBe(2)
})

test('an overload that has outlived its longest sharing is no news', () => {
  expect([29, 30].map((minutes) => new Overloads({}, 0).isNews('web', SHARING, minutes * 60_000))).toEqual([
    true,
    false,
  ])
})

test.each([
  ['the later one', { ...SHARING, serial: 3, pools: [] }, { ...SHARING, serial: 2 }],
  ['of two at once, the one in which pools share', { ...SHARING, serial: 2 }, { ...SHARING, serial: 2, pools: [] }],
])('two servers with different overloads both take %s', (_, winner, loser) => {
  const takes = (own, heard) => new Overloads({ web: own }, 0).isNews('web', heard, 0)
  expect([takes(loser, winner), takes(winner, loser)]).toEqual([true, false])
})

test('the moves of an earlier process are not read with the clock of a later one', () => {
  expect([1, 2].map((incarnation) => open().isReady({ incarnation: 2 }, { incarnation }))).toEqual([false, true])
})

test('a server sends nothing before its first move, and then at most 5,000 moves, the ejections first', () => {
  const many = Array.from({ length: 5001 }, (_, i) => [`p${i}`, { ...MOVE, to: Number(i === 5000) }])
  const idle = open()
  const busy = open(many)
  for (const { exchange } of [idle, busy, busy]) exchange.step({})
  expect([idle.published, busy.published.map((part) => Object.keys(part).length)]).toEqual([[], [5000]])
  expect(busy.published[0].p5000.to).toBe(1)
})

test('a malformed move is dropped, and the others count', async () => {
  const field = fc.constantFrom('serial', 'from', 'to', 'at', 'backoffs')
  await fc.assert(
    fc.property(field, fc.jsonValue(), (name, value) => {
      const { heard, receive } = open()
      receive({ good: MOVE, other: { ...MOVE, [name]: value }, value })
      expect(heard[0].good.serial).toBe(2)
      for (const { serial, from, to, at, backoffs } of Object.values(heard[0])) {
        // JSON can spell -0, which Jest would not take for 0.
        expect([from, to].filter((share) => ![0, 0.25, 0.5, 1].includes(share))).toEqual([])
        expect([serial, at, ...backoffs.map(({ until }) => until)].every(Number.isInteger)).toBe(true)
      }
    }),
  )
})
