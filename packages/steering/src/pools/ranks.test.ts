import { decide } from '../decide.ts'
import { poolFailure, presentPoolState } from '../pool-health.ts'
import { fixture, placedAt, probabilities, served } from '../testing/fixtures.ts'

function decided(pools, changes = {}) {
  const { service, health } = fixture(pools, changes)
  return decide(service, 'ipv4', placedAt(), health)
}

test.each([
  ['a flapping endpoint that is up beats one that is down', { p: ['L'], q: ['F'] }, 'q1'],
  ['a drained endpoint that is up beats one that has never been', { p: ['N'], q: ['~F'] }, 'q1'],
  ['an endpoint that is not probed yet beats one that has failed every probe', { p: ['N', '?'] }, 'p2'],
  ['of the endpoints that have never been up, one that responds serves', { p: ['N'], q: ['N', 'N responds'] }, 'q2'],
  ['of these, a sign of life beats any other response', { p: ['N responds'], q: ['N', '? lives'] }, 'q2'],
  ['an endpoint that was up beats a sign of life', { p: ['? lives'], q: ['D'] }, 'q1'],
  ['addresses with only a sign of life do not fail a pool over', { p: ['U', '? lives', '? lives'], q: ['U'] }, 'p1'],
  ['an endpoint that was up beats one that has only ever responded', { p: ['N responds'], q: ['D'] }, 'q1'],
  ['addresses that respond wrongly do not fail a pool over', { p: ['U', 'N responds', 'N responds'], q: ['U'] }, 'p1'],
  [
    'an address that most outside vantages have never reached ranks below a flapping one',
    { p: ['U unreached'], q: ['F'] },
    'q1',
  ],
  [
    'unreached addresses are left out, and fail no pool over',
    { p: ['U', 'U unreached', 'U unreached'], q: ['U'] },
    'p1',
  ],
  ['an unreached address does not stand in for restarted ones', { p: ['U j unreached'], q: ['U'] }, 'q1'],
  ['an unreached address beats a dead or drained one', { p: ['D'], q: ['~U'], r: ['U unreached'] }, 'r1'],
  ['spare addresses do not fail a pool over', { p: ['U', 'N', 'N'], q: ['U'] }, 'p1'],
  ['serve_all leaves out addresses that have never been up', { p: ['D', 'L', 'N'], q: ['D', 'N'] }, 'p1 p2'],
  ['serve_all leaves out a site that was unreachable before', { p: ['X'], q: ['D'] }, 'q1'],
  ['unreachable addresses are answered if there are no others', { p: ['N'], q: ['X'], r: ['X'] }, 'q1'],
  ['an endpoint that is not ready ranks below one that has never been up', { p: ['R'], q: ['N'] }, 'q1'],
  ['endpoints that are not ready are answered if there are no others', { p: ['R'], q: ['R'] }, 'p1'],
  ['a restarted endpoint is left out while its pool can do without it', { p: ['F j', 'U', 'U'], q: ['U'] }, 'p2 p3'],
  ['a pool keeps its clients with endpoints that have restarted', { p: ['F j', 'L', 'U'], q: ['U'] }, 'p1 p3'],
  ['a pool keeps its clients when all its endpoints have restarted', { p: ['F j', 'F j'], q: ['U'] }, 'p1 p2'],
  ['a ramp after a rolling restart sends nobody to another site', { p: ['U r1 j', 'U r2 j', 'D'], q: ['U'] }, 'p1 p2'],
  ['a pool that keeps failing is avoided while it is up', { p: ['F', 'F', 'U'], q: ['U'] }, 'q1'],
  ['of the pools that manual failback holds, the last serves', { p: ['=U'], q: ['=F'], r: ['=D'] }, 'q1'],
  ['a held pool is still better than a dead one', { p: ['=U'], q: ['=D'] }, 'p1'],
  ['a drained pool serves before a held one', { p: ['=U'], q: ['~F'], r: ['=U'] }, 'q1'],
  ['clients stay at the last held pool when all checks fail', { p: ['=D'], q: ['=D'] }, 'q1'],
  ['of the pools that an operator has drained, the first serves', { p: ['~U'], q: ['~U'] }, 'p1'],
])('%s', (_, pools, labels) => {
  expect(served(decided(pools)).join(' ')).toBe(labels)
})

test('the last machine of a deploy does not get all clients, even without a panic threshold', () => {
  expect(probabilities(decided({ p: ['F j', 'F j', 'F j', 'U'] }, { panic: 0 }), 'first').p4).toBeCloseTo(0.25)
})

test.each([
  ['applies beside a spare address', ['D', 'N'], []],
  ['applies to unreachable endpoints', ['X'], []],
  ['applies to flapping endpoints that are down', ['L'], []],
  ['does not apply while no check has ever passed', ['N'], ['p1']],
])('on_all_down %s', (_, p, labels) => {
  expect(served(decided({ p }, { onAllDown: 'servfail' }))).toEqual(labels)
})

test.each([
  ['has failed if all but a spare address is down', ['D', 'N'], 1, 'down'],
  ['has failed if it is down while it flaps', ['L'], 1, 'down'],
  ['has failed if it is drained and down', ['=D'], 1, 'down'],
  ['is too small if a spare address would have to replace a dead one', ['U', 'D', 'N'], 2, 'small'],
  ['has not failed while it is up and flaps', ['F', 'F', 'L'], 2, undefined],
  ['has not failed if machines were drained before they stopped', ['~D', '~D', 'U'], 2, undefined],
  ['has not failed while its machines start', ['U', 'N'], 2, undefined],
])('a pool %s', (_, p, minHealthy, failure) => {
  const { service, health } = fixture({ p })
  const pool = { ...service.pools[0], minHealthy }
  const state = presentPoolState({ service: { ...service, pools: [pool] }, family: 'ipv4', view: 0, health }, 0)
  expect(poolFailure(pool, [state])).toBe(failure)
})

test.each([
  [{ p: ['F j'] }, 'p: p1 kept because its pool needs it: flapping (up now)'],
  [{ p: ['N', 'U'] }, 'p: p1 dropped: unknown (has failed every probe)'],
  [{ p: ['X', 'U'] }, 'p: p1 dropped: down (unreachable)'],
  [{ p: ['=U'], q: ['=U'] }, expect.stringMatching(/^tier 2 \(q\) serves: .* manual failback/)],
])('the trace of %j names the rank', (pools, line) => {
  expect(decided(pools).trace.map(({ text }) => text)).toContainEqual(line)
})

test.each([
  ['keeps its clients from a later tier', { p: ['D k'], q: ['U'] }, {}, 'p1'],
  ['serves what is left of it', { p: ['D k', 'D k', 'U'], q: ['U'] }, {}, 'p3'],
  ['takes no clients from an earlier tier', { p: ['U'], q: ['D k'], r: ['U'] }, {}, 'p1'],
  ['sends no clients back to a held pool', { p: ['=U'], q: ['D k'], r: ['U'] }, {}, 'q1'],
  ['is no case for on_all_down while a later tier is up', { p: ['D k'], q: ['U'] }, { onAllDown: 'nodata' }, 'p1'],
  ['follows on_all_down when all is down', { p: ['D k'], q: ['D'] }, { onAllDown: 'nodata' }, ''],
  [
    'keeps IPv4 if only its IPv6 is down',
    { p: ['U', 'D v6 k'], q: ['U', 'U v6'] },
    { missingFamily: 'same_site' },
    'p1',
  ],
])('a pool whose failover is pending %s', (_, pools, changes, labels) => {
  expect(served(decided(pools, changes)).join(' ')).toBe(labels)
})

test('the explanation says why a healthy tier does not serve yet', () => {
  const { trace, leftOut } = decided({ p: ['D k'], q: ['U'] })
  expect(trace.map(({ text }) => text).join()).toContain('keeps its clients until probes show that it fails alone')
  expect(leftOut).toMatchObject([{ reason: 'it is in a later tier, and the failover is pending' }])
})
