import { createTargetList, TargetState } from '@windrose/health'
import type { IndexedEndpoint } from '../../../fleet/src/table/endpoint-index.ts'
import { BeatLog } from './beat-log.ts'

const rule = { kind: 'check', check: 'tcp', target: 'a', critical: false, observe: false } as const
const endpoint = { rule, positions: new Map([['a', 0]]) } as unknown as IndexedEndpoint

test('the beat log has the last forty results of each process, and starts again when the targets change', () => {
  const states = new Uint8Array(1)
  let list = createTargetList(['a'])
  const log = new BeatLog({
    voters: () => [{ vantage: 'fra', name: 'ns1', passive: new Set(), key: undefined, states }],
    get endpointIndex() {
      return { list, common: list } as never
    },
  })
  for (const state of [TargetState.none, TargetState.up, TargetState.failing, TargetState.down, TargetState.up]) {
    states[0] = state
    log.take()
  }
  expect(log.of('fra', 'ns1', endpoint)).toBe('.+--+')
  expect(log.of('iad', 'ns2', endpoint)).toBe('.....')
  for (let i = 0; i < 40; i++) log.take()
  expect(log.of('fra', 'ns1', endpoint)).toBe('+'.repeat(40))
  list = createTargetList(['a', 'b'])
  log.take()
  expect(log.of('fra', 'ns1', endpoint)).toBe(`${'.'.repeat(39)}+`)
})

test('the beat log follows a target of a source that comes and moves', () => {
  const now = { states: Uint8Array.of(TargetState.up), list: { ids: ['b'] }, common: createTargetList([]) }
  const log = new BeatLog({
    voters: () => [{ vantage: 'fra', name: 'ns1', passive: new Set(), states: now.states }],
    endpointIndex: now,
  })
  log.take()
  Object.assign(now, { states: Uint8Array.of(TargetState.up, TargetState.down), list: { ids: ['b', 'a'] } })
  log.take()
  Object.assign(now, { states: Uint8Array.of(TargetState.up), list: { ids: ['a'] } })
  log.take()
  expect(log.of('fra', 'ns1', endpoint)).toBe('.-+')
})

test.each([
  ['a counted probe that failed', { counted: { failed: ['a'] } }, '+!+'],
  ['a failed probe of a release that counts none', { states: Uint8Array.of(TargetState.failing) }, '+!+'],
  ['a short outage', { states: Uint8Array.of(TargetState.down) }, '+!+'],
  ['nothing of another target', { counted: { failed: ['b'] } }, '+++'],
])('between two good moments, the beat log shows %s', (_, failure, bars) => {
  const list = createTargetList(['a'])
  const healthy = { vantage: 'fra', name: 'ns1', passive: new Set(), states: Uint8Array.of(TargetState.up) }
  let voter = healthy
  const log = new BeatLog({ voters: () => [voter, { ...healthy, name: 'ns2' }], endpointIndex: { list, common: list } })
  for (const between of [{}, failure, {}]) {
    voter = { ...healthy, ...between }
    log.watch()
    voter = healthy
    log.take()
  }
  expect(['ns1', 'ns2'].map((name) => log.of('fra', name, endpoint))).toEqual([bars, '+++'])
})
