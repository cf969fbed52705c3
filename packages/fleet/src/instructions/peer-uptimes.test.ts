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
