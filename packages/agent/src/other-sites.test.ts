import { TargetState } from '@windrose/health'
import { OtherSites } from './other-sites.ts'
import { ERRING, REFUSED, SILENT, WELL, watchSites } from './testing/watched-site.ts'

test.each([
  ['all sites answer with errors', 'votes', 's0', [ERRING, ERRING, ERRING]],
  ['one other site responds', 'votes', 's0', [SILENT, SILENT, WELL]],
  ['two sites respond, and its vantage names none', 'votes', 'eu', [WELL, SILENT, WELL]],
  ['one site responds, which may be its own', 'is cut off', 'eu', [WELL, SILENT, SILENT]],
  ['only its own site responds', 'is cut off', 's0', [WELL, SILENT, SILENT]],
  ['its connections to all other sites are refused', 'is cut off', 's0', [WELL, REFUSED, REFUSED]],
])('if the control servers fall silent and %s, a prober %s', async (_, state, vantage, origins) => {
  const world = await watchSites([1, 1, 1], {}, { vantage })
  world.isControlBlocked = true
  world.origin = (number) => origins[number]
  await world.pass(15_000)
  const states = origins.map((origin) => (origin === WELL ? TargetState.up : TargetState.down))
  for (let round = 0; round < 12; round++) {
    await world.pass(5000)
    expect([world.prober.isCut ? 'is cut off' : 'votes', ...world.prober.states(world.list)]).toEqual([
      state,
      ...states,
    ])
  }
})

test('a prober waits for the other sites if its own firewall refuses the queries at once', async () => {
  const world = await watchSites([1, 1], {}, { vantage: 's0' })
  Object.assign(world, { isControlBlocked: true, isControlRefused: true })
  world.origin = (number) => [ERRING, { ...WELL, connects: false, afterMs: 300 }][number]
  await world.pass(15_000)
  expect([world.prober.isCut, ...world.prober.states(world.list)]).toEqual([false, TargetState.down, TargetState.up])
})

/** The positions of the targets that a process at fra probes. A later one has responded later. */
function probed(...written) {
  const targets = written.map((fields, id) => ({
    id,
    site: 'iad',
    address: '10.0.0.1',
    check: { type: 'tcp' },
    ...fields,
  }))
  const details = new Map(targets.map(({ id, kind }) => [id, { latest: { kind }, times: { passedAt: id } }]))
  const probe = jest.fn(async () => WELL)
  new OtherSites({ vantage: 'fra', targets, details, probe }).stop()
  return probe.mock.calls.map(([{ id }]) => id)
}

test('the connectivity test probes the endpoint that has responded last, at three sites at most', () => {
  expect(probed(...['a', 'b', 'c', 'd', 'd'].map((site) => ({ site })))).toEqual([4, 2, 1])
})

test.each([
  ['is at its own site', { site: 'fra' }],
  ['has no site', { site: undefined }],
  ['was silent at its last probe', { kind: 'silent' }],
  ['has a host name', { address: 'lb.internal', family: 'name' }],
  ['a command checks', { check: { type: 'command' } }],
  ['has a check_address', { connectTo: '10.0.0.2' }],
  ['has a check with max_rate', { check: { type: 'tcp', maxRate: 1 } }],
  ['has a check with max_concurrent', { check: { type: 'tcp', maxConcurrent: 1 } }],
])('the connectivity test does not probe an endpoint that %s', (_, target) => {
  expect(probed({}, target)).toEqual([0])
})

test('a private address does not count in the connectivity test if other targets need the Internet', () => {
  expect(probed({ address: '81.2.69.1' }, {})).toEqual([0])
})
