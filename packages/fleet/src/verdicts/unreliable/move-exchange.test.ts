import fc from 'fast-check'
import { MoveExchange } from './move-exchange.ts'

const BACKOFF = { shed: 1, cost: 0.4, strikes: 1, until: 300_000 }
const MOVE = { serial: 2, from: 1, to: 0, at: 1000, isRecovery: false, backoffs: [BACKOFF], lost: '' }

function open(own = []) {
  const heard = []
  const published = []
  let options = undefined as never
  const share = (_, given) => {
    options = given
    return { of: () => ({}), publish: (body) => published.push(body) }
  }
  const records = { movesRevision: own.length, moves: () => own }
  const exchange = new MoveExchange({ share }, records, { hear: (moves) => heard.push(Object.fromEntries(moves)) })
  const sender = { key: 'b', body: { lived: 9000 }, receivedAt: 20_000, since: 0 }
  const receive = (body) => options.onReceived(options.read(body), sender)
  return { exchange, heard, published, receive, isReady: options.isReady }
}

test('a move keeps its age on the clock of another server, and is heard again when the endpoints change', () => {
  const { exchange, heard, receive } = open()
  const index = { endpoints: [] }
  exchange.step(index)
  receive({ place: MOVE })
  for (const endpointIndex of [index, { endpoints: [] }]) exchange.step(endpointIndex)
  expect(heard).toEqual(Array(2).fill({ place: { ...MOVE, at: 12_000, backoffs: [{ ...BACKOFF, until: 311_000 }] } }))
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
