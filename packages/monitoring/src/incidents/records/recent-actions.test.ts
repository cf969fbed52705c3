import { EMPTY_SET } from '@windrose/store'
import { at, recordAt } from '../../testing/incident-records.ts'
import { joinActions, RecentActions } from './recent-actions.ts'
import { EVENTS_MAX } from './record.ts'

/** The actions that an incident from 1,000 s to 2,000 s gets from these lines of the history. */
function actionsOf({ configuration = [], source = [], targets = [] }) {
  const lines = { configuration, source }
  const files = { follow: (kind, add) => lines[kind].forEach(add) }
  const drain = { action: 'drain', author: 'ann', reason: 'work', createdAt: at(1000) }
  const made = new Map(targets.map((target, i) => [`${i}`, { ...drain, id: `${i}`, target }]))
  const services = [{ name: 'web' }, { name: 'shop' }]
  const endpoints = ['web/iad/192.0.2.1', 'shop/sin/192.0.2.2'].map((id, i) => ({ endpoint: { id }, servedBy: [i] }))
  const fleet = {
    endpointIndex: { configuration: { services, endpoints } },
    overrides: { set: { ...EMPTY_SET, made }, show: (override) => [override] },
    clock: { timeMs: () => at(3000) },
  }
  const { incident } = recordAt('ns1', { left: 1000, ended: [1990, 2000] })
  return new RecentActions(fleet, { files, lists: { files } }).addTo([], incident)
}

const loaded = (seconds, more = {}) => ({
  at: at(seconds),
  by: 'ann',
  server: 'fra/ns1',
  revision: `r${seconds}`,
  changes: [],
  error: null,
  ...more,
})

test.each([
  ['a change', { reason: 'new rack', changes: ['a', 'b'] }, 'ann', 'configuration r1000 loaded; new rack; a; b'],
  ['a rejected change', { error: 'no such site' }, 'ann', 'configuration rejected: no such site'],
  ['a start', { by: 'start' }, '', 'server fra/ns1 started'],
])('a record has %s of the configuration', (_, line, by, text) => {
  expect(actionsOf({ configuration: [loaded(1000, line)] })).toEqual([{ at: at(1000), by, text }])
})

test('a record has what somebody did from ten minutes before the incident until its end', () => {
  const configuration = [loaded(399), loaded(400), loaded(1500, { by: '' }), loaded(2000), loaded(2001)]
  expect(actionsOf({ configuration }).map(({ text }) => text)).toEqual([
    'configuration r400 loaded',
    'configuration r2000 loaded',
  ])
})

test('a record has the latest of too many changes, and shortens long ones', () => {
  const configuration = Array.from({ length: EVENTS_MAX + 1 }, (_, i) => loaded(1000 + i, { reason: 'x'.repeat(600) }))
  const actions = actionsOf({ configuration })
  expect([actions.length, actions[0].at]).toEqual([EVENTS_MAX, at(1001)])
  expect(actions[0].text.length).toBeLessThan(510)
})

test('a record has the changes of lists only for its own services, and they fill at most half of it', () => {
  const listed = (seconds, service) => ({
    at: at(seconds),
    by: `ci${seconds}`,
    service,
    site: 'fra',
    source: 'asg',
    added: ['192.0.2.9'],
    removed: [],
    reweighted: [],
  })
  expect(actionsOf({ source: [listed(1, 'web'), listed(1000, 'web'), listed(1001, 'api')] })).toEqual([
    { at: at(1000), by: 'ci1000', text: expect.stringContaining('192.0.2.9') },
  ])
  const source = Array.from({ length: EVENTS_MAX }, (_, i) => listed(1000 + i, 'web'))
  expect(actionsOf({ source })).toHaveLength(EVENTS_MAX / 2)
})

test('actions are the same if they have one author and one text, and are less than 30 seconds apart', () => {
  const drain = { at: at(100), by: 'ann', text: 'drain' }
  const others = [{ at: at(71) }, { at: at(129) }, { at: at(70) }, { by: 'bob' }, { text: 'undrain' }]
  expect(others.map((other) => joinActions([[drain], [{ ...drain, ...other }]], 9).length)).toEqual([1, 1, 2, 2, 2])
})

test('a record has only the overrides that concern its services', () => {
  const targets = [
    ...['iad', 'sin'].map((site) => ({ kind: 'site', site })),
    ...['web', 'shop'].map((service) => ({ kind: 'pool', service, site: 'sin' })),
  ]
  expect(actionsOf({ targets }).map(({ text }) => text)).toEqual([
    'drain of site:iad made: work',
    'drain of web/sin made: work',
  ])
})

test('a report has each rollout that concerns its services once, and no server that caught up', () => {
  const followed = (id, step, more) => loaded(1000, { rollout: { id, step }, ...more })
  const configuration = [
    followed('a', 'apply', { services: ['web'] }),
    followed('b', 'apply', { services: ['shop'] }),
    followed('c', 'apply', { team: 'shop' }),
    followed('d', 'catch-up', { services: ['web'] }),
  ]
  const later = actionsOf({ configuration: [{ ...configuration[0], at: at(1100) }] })
  expect(joinActions([actionsOf({ configuration }), later], 9).map(({ text }) => text)).toEqual(['rollout a'])
})
