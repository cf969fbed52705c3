import { TargetState } from '@windrose/health'
import { upgradeFleetState } from './fleet-state.ts'

/** It came up just now, and flaps for so long. */
const flapping = (ms, verdict = TargetState.up) => [verdict, 0, 2, 1000, ms, 0]

test('in a state of 0.3.0, a pool flaps for as long as all its endpoints do', () => {
  const times = { 'web/fra/a': 9000, 'web/fra/b': 2000, 'web/fra/c': 5000, 'web/iad/a': 9000, 'web/iad/b': 0 }
  const verdicts = { '': Object.fromEntries(Object.entries(times).map(([id, ms]) => [id, flapping(ms)])) }
  expect(upgradeFleetState({ verdicts }).pools).toEqual({ 'web/fra': { ipv4: flapping(2000), ipv6: flapping(2000) } })
})

test('the avoided pools and bad machines of 0.6.0 stay ejected, and failures that have followed become a backoff', () => {
  const open = flapping(0, TargetState.down)
  const over = flapping(0)
  const pools = {
    'web/fra ipv4': { memory: open, reaction: 'avoided', percent: 30 },
    'web/iad ipv4': { memory: open, reaction: 'followed', percent: 20 },
    'web/sin ipv4': { memory: over, reaction: 'avoided', percent: 30 },
  }
  const machines = { 'web/sin ipv4': { 'web/sin/192.0.2.3': { memory: flapping(5000), isOut: true } } }
  const first = { serial: 1, from: 0, to: 0, at: 0, isRecovery: false, backoffs: [], lost: '' }
  expect(upgradeFleetState({ unreliable: { pools, machines } }).unreliable).toEqual({
    pools,
    moves: {
      'web/fra ipv4': { ...first, to: 1 },
      'web/sin/192.0.2.3': { ...first, to: 1 },
      'web/iad ipv4': { ...first, backoffs: [{ shed: 1, cost: 0.2, strikes: 1, until: 3_600_000 }] },
    },
  })
})

test('a state of 0.7.0 stays as it is', () => {
  const pools = { 'web/fra ipv4': { memory: flapping(0, TargetState.down), reaction: 'avoided', percent: 30 } }
  const state = {
    verdicts: { '': { 'web/fra/a': flapping(9000) } },
    pools: {},
    unreliable: { pools, excused: {}, moves: {} },
    overrides: { made: [{ id: '7', action: 'drain' }], cleared: [] },
    roster: { any: 1 },
  }
  expect(upgradeFleetState(structuredClone(state))).toEqual(state)
})

test.each([null, 7, 'text', [null], { '': { a: null }, pools: { a: null }, machines: { a: [7] }, made: [null] }])(
  'sections that are %j do not keep the others from being read',
  (bad) => {
    expect(upgradeFleetState({ verdicts: bad, unreliable: bad, overrides: bad, currentAt: 5 }).currentAt).toBe(5)
  },
)
