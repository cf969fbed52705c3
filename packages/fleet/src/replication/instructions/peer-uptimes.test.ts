import { Countdowns } from './countdowns.ts'
import { PeerUptimes } from './peer-uptimes.ts'

const EPOCH = 1_800_000_000_000

function open() {
  let now = 0
  const uptimes = new PeerUptimes({ monotonicMs: () => now, wallMs: () => EPOCH + now })
  const hear = (at, uptime, { start = 1, time = EPOCH + at } = {}) => {
    now = at
    uptimes.measure(new Map([['ns2', { start, body: { uptime, time } }]]))
    return uptimes.leadOf('ns2')?.ms
  }
  return { uptimes, hear }
}

test('the lead of a server is known when its beats have agreed for four seconds, and until they jump or it restarts', () => {
  const { hear } = open()
  expect([0, 2000, 4000].map((at) => hear(at, at + 50_000))).toEqual([undefined, undefined, 50_000])
  expect([6000, 10_000].map((at) => hear(at, at + 90_000))).toEqual([undefined, 90_000])
  expect(hear(12_000, 102_000, { start: 2 })).toBeUndefined()
})

test('a beat that lies in a store gives no lead, and neither does one without an uptime', () => {
  const { hear } = open()
  expect([hear(0, 500), hear(5000, 500), hear(6000), hear(12_000)]).toEqual([
    undefined,
    undefined,
    undefined,
    undefined,
  ])
})

test('clocks agree only while another server is heard that shows the same time', () => {
  const { uptimes, hear } = open()
  const agree = (...heard) => {
    hear(...heard)
    return uptimes.doClocksAgree
  }
  expect([agree(0, 0), agree(4000, 4000), agree(6000, 6000, { time: EPOCH + 60_000 })]).toEqual([false, true, false])
  expect([agree(8000, 8000), agree(13_000, 8000)]).toEqual([true, false])
})

test('an end that servers pass round gets no earlier after one of their clocks has lost three seconds', () => {
  const set = { made: new Map([['a', {}]]), cleared: new Map() }
  const at = 100_000
  const { uptimes, hear } = open()
  for (const now of [0, 4000]) hear(now, now)
  hear(8000, 5000)
  // The other server has started to hear this one only now, through a third.
  const leadThere = { start: 1, ms: 3000 }
  const here = new Countdowns(() => 8000)
  const there = new Countdowns(() => 5000)
  here.start({ id: 'a', expiresAt: at }, 8000)
  for (let i = 0; i < 10; i++) {
    there.learn(here.published(1), leadThere, set)
    here.learn(there.published(1), uptimes.leadOf('ns2'), set)
  }
  expect(here.published(1).at).toEqual({ a: at })
})
