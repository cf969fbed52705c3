import { CHECK_DEFAULTS } from '../checks/check.ts'
import { findPredecessors } from './patience.ts'
import { makeProbeTarget } from './probe-target.ts'

const CHECK = { ...CHECK_DEFAULTS, name: 'web', type: 'tcp', port: 80, timeoutMs: 2000 }
const targetOf = ({ address = '192.0.2.1', connectTo, ...keys }) =>
  makeProbeTarget(address, 'ipv4', { ...CHECK, ...keys }, connectTo)

test.each([
  [{ downAfterMs: 2000 }, { downAfterMs: 30_000 }],
  [{}, { downAfterMs: 30_000 }],
  [{ downAfterMs: 2000 }, { fall: 9 }],
  [{}, { fall: 4, rise: 1 }],
  [{}, { timeoutMs: 3000, intervalMs: 20_000 }],
  [{ tolerant: 3, fastIntervalMs: 1000 }, {}],
])('a check that changes from %j to %j continues the earlier target', (from, to) => {
  const before = targetOf(from)
  const after = targetOf(to)
  expect([...findPredecessors([before], [before, after])]).toEqual([[after.id, before.id]])
})

test.each([
  [{ downAfterMs: 30_000 }, { downAfterMs: 2000 }],
  [{ downAfterMs: 60_000 }, {}],
  [{}, { downAfterMs: 2000 }],
  [{}, { fall: 2 }],
  [{}, { tolerant: 2 }],
  [{}, { fastIntervalMs: 1000 }],
  [{ fastIntervalMs: 1000 }, { fastIntervalMs: 1000, intervalMs: 5000 }],
  [{}, { fall: 4, timeoutMs: 1000 }],
  [{}, { fall: 4, port: 81 }],
  [{}, { fall: 4, address: '192.0.2.2' }],
  [{}, { fall: 4, connectTo: '192.0.2.2' }],
])('a check that changes from %j to %j has no predecessor', (from, to) => {
  expect(findPredecessors([targetOf(from)], [targetOf(to)]).size).toBe(0)
})
