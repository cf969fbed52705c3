import { TargetState } from '@windrose/health'
import { ProbeLatencies } from './probe-latencies.ts'

const { up, down, none } = TargetState

/** This server measures 10, 20 and 30 ms, and an agent ten times as much. */
function openLatencies() {
  const own = new Uint8Array(3)
  const endpoints = ['web/fra/a', 'web/fra/b', 'web/iad/c'].map((id, i) => ({ id, counting: [i] }))
  const fleet = {
    endpointIndex: { endpoints },
    voters: () => [{ states: own }, { key: 'agent', states: Uint8Array.of(up, up, up) }],
    details: (key?: string) => (position: number) => ({ latencyMs: (position + 1) * (key ? 100 : 10) }),
  }
  const latencies = new ProbeLatencies(fleet)
  const take = (...states: number[]): void => {
    own.set(states)
    latencies.take()
  }
  return { fleet, latencies, take }
}

test('a pool has the mean latency of its endpoints that are up, and none while all are down', () => {
  const { latencies, take } = openLatencies()
  take(up, up, up)
  take(down, up, up)
  take(down, down, up)
  expect(latencies.of('web', 'fra')).toEqual([15, 20, null])
  for (let i = 0; i < 58; i++) take(up, down, up)
  expect(latencies.of('web', 'fra')).toEqual([20, null, ...new Array(58).fill(10)])
})

test('a target that this server does not probe has the latency of another vantage', () => {
  const { latencies, take } = openLatencies()
  take(up, up, none)
  expect(latencies.of('web', 'iad')).toEqual([300])
})

test('a reload keeps the latencies of the pools that stay, and forgets the others', () => {
  const { fleet, latencies, take } = openLatencies()
  take(up, up, up)
  fleet.endpointIndex = { endpoints: [{ id: 'web/iad/c', counting: [0] }] }
  take(up)
  expect(latencies.of('web', 'iad')).toEqual([30, 10])
  expect(latencies.of('web', 'fra')).toEqual([null, null])
})
