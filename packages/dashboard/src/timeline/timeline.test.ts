import type { AuditBody } from '@windrose/api'
import { incidentAt, second } from '../../../messages/src/testing/incident.ts'
import { beforeOutages, timelineHeadline } from './headline.ts'
import { layLabels, layLanes } from './lanes.ts'
import { describeLoadedConfiguration, mergeLoads } from './merge-loads.ts'

const start = Date.parse(second(0))
const end = Date.parse(second(120))

const NO_SITES = { sites: [], causes: [] }

const override = {
  id: 'a',
  target: 'site:iad',
  action: 'drain',
  author: 'alice',
  reason: 'kernel',
  startsAt: second(1),
}
const actions = [
  { kind: 'override', at: second(60), action: 'cleared', by: 'bob', override },
  {
    kind: 'configuration',
    at: second(2),
    server: 'ns1',
    by: 'SIGHUP',
    revision: '9d02c4417be0',
    reason: 'new rack',
    services: ['web'],
    changes: [],
    error: null,
  },
  { kind: 'override', at: second(1), action: 'made', by: 'alice', override },
] as unknown as AuditBody['actions']

test('what lasted is a bar in the lane of its site, of overrides or of configurations', () => {
  const transitions = [
    { sequence: 2, endpoint: 'web/iad/1', from: 'up', to: 'down', at: second(100), reason: '' },
    { sequence: 1, endpoint: 'web/sin/1', from: 'down', to: 'up', at: second(30), reason: '' },
  ] as const
  const { sites, overrides, loads } = layLanes(
    { incidents: [incidentAt()], transitions, actions, problems: [], isDown: () => true },
    start,
    end,
  )
  const seconds = (time: number): number => (time - start) / 1000
  const shown = [...sites].map(([site, marks]) => [
    site,
    ...marks.map(({ kind, from, to }) => [kind, seconds(from), seconds(to)]),
  ])
  expect(shown).toEqual([
    ['sin', ['part', 0, 30]],
    ['iad', ['part', 100, 120]],
    ['fra', ['down', 14, 120]],
  ])
  expect(overrides).toMatchObject([{ text: 'iad, alice', from: start + 1000, to: start + 60_000 }])
  expect(loads).toMatchObject([{ text: 'new rack', kind: 'loaded' }])
})

test('a site that was or is too full has a bar, although no other site was down', () => {
  const message = 'site iad is too full: 9 of 8 queries'
  const problem = (action: string, at: number) => ({
    kind: 'problem',
    problem: 'site_full',
    at: second(at),
    action,
    subject: 'iad',
    message,
  })
  const { sites } = layLanes(
    {
      incidents: [incidentAt('fra', { full: [{ site: 'sin', since: second(90), until: null }] })],
      transitions: [],
      actions: [problem('ended', 80), problem('began', 50), problem('ended', 20)] as unknown as AuditBody['actions'],
      problems: ['iad', 'sin'].map((subject) => {
        return { level: 'error', kind: 'site_full', subject, message, since: second(100) }
      }),
    },
    start,
    end,
  )
  const full = (site: string) => sites.get(site)!.map(({ from, to }) => [(from - start) / 1000, (to - start) / 1000])
  expect(full('iad')).toEqual([
    [100, 120],
    [50, 80],
    [0, 20],
  ])
  expect(full('sin')).toEqual([[90, 120]])
})

test('the heading of the timeline names the last failure, and the change before it', () => {
  expect(timelineHeadline({ incidents: [incidentAt()], actions }, 'hour', end, NO_SITES)).toEqual({
    heading: 'fra went down for web at 11:12:14.',
    lead: 'The last related change, 12 s before, was to the configuration: new rack.',
  })
  expect(timelineHeadline({ incidents: [], actions }, 'day', end, NO_SITES)).toEqual({
    heading: 'No site went down in the last day.',
    lead: 'The last change was the drain of iad, cleared by bob, at 11:13:00.',
  })
})

test('the heading of the timeline names a lost site before one that failed later for one service', () => {
  const sites = [{ name: 'fra', title: 'Frankfurt', endpoints: { total: 2, down: 2, failing: 2 } }]
  const incidents = [incidentAt('ams', { downAt: second(28) }), incidentAt()]
  expect(timelineHeadline({ incidents, actions: [] }, 'hour', end, { sites, causes: [] })).toEqual({
    heading: 'Frankfurt went down at 11:12:14.',
    lead: 'No related change was found in the hour before. ams went down for web at 11:12:28.',
  })
})

test('changes are asked for from one span before the first outage of the timeline', () => {
  expect(beforeOutages([], second(60), 30_000)).toBe(second(30))
  expect(beforeOutages([incidentAt()], second(60), 30_000)).toBe(second(-26))
})

test('the timeline makes no claim about the time before the server started', () => {
  const { heading } = timelineHeadline({ incidents: [], actions: [] }, 'hour', end, NO_SITES, second(0))
  expect(heading).toBe('No site went down since this server started at 11:12:00.')
})

test.each([
  ['site_full', 'in other words', true],
  ['service_unhealthy', 'site iad is over capacity', false],
])('an entry of the audit with the kind %s counts by that, not by its message', (problem, message, hasBar) => {
  const actions = [{ kind: 'problem', at: second(80), action: 'ended', problem, subject: 'iad', message }]
  const { sites } = layLanes({ incidents: [], transitions: [], actions, problems: [] }, start, end)
  expect(sites.has('iad')).toBe(hasBar)
})

test('servers that load a revision together are one event, and one that follows later has the same reason', () => {
  const other = (server, at, more = {}) => ({
    ...actions[1],
    server,
    at: second(at),
    by: '',
    reason: undefined,
    ...more,
  })
  const loads = mergeLoads([other('ns4', 900), other('ns3', 5, { revision: 'other' }), actions[1], other('ns2', 1)])
  expect(loads.map((load) => [load.server, load.at, describeLoadedConfiguration(load)])).toEqual([
    ['ns4', second(900), 'new rack'],
    ['ns3', second(5), 'reload of ns3'],
    ['ns1, ns2', second(1), 'new rack'],
  ])
})

test('labels of a lane never cover each other, and the latest of a crowd is shown', () => {
  const marks = [2, 5, 60, 90, 95, 95].map((at) => ({ from: at, to: at, kind: 'loaded', text: `at ${at}` }))
  expect(layLabels(marks, 0, 100).map(({ text, from, to }) => `${text}: ${from}-${to}`)).toEqual([
    'at 95: 60-95',
    'at 60: 30-60',
    'at 5: 5-30',
  ])
})

test('an endpoint that is no longer down has no bar up to now, although the history lacks its recovery', () => {
  const transitions = [{ sequence: 1, endpoint: 'web/iad/1', from: 'up', to: 'down', at: second(0), reason: '' }]
  const { sites } = layLanes({ incidents: [], transitions, actions: [], problems: [], isDown: () => false }, start, end)
  expect(sites.get('iad')).toEqual([{ kind: 'part', from: start, to: start }])
})

test.each([
  [{ ...actions[1], services: ['shop'] }, false],
  [{ ...actions[1], rollout: { id: 'a', step: 'catch-up' } }, false],
  [{ ...actions[2], override: { ...override, kind: 'pool', target: 'shop/fra' } }, false],
  [{ ...actions[2], override: { ...override, kind: 'pool', target: 'web/iad' } }, true],
  [{ ...actions[2], override: { ...override, kind: 'site', target: 'site:fra' } }, true],
])('the timeline names a change only if it is related to the outage: %#', (action, isNamed) => {
  const { lead } = timelineHeadline({ incidents: [incidentAt()], actions: [action] }, 'hour', end, NO_SITES)
  expect(lead.startsWith('The last related change')).toBe(isNamed)
})

test('the lead names the site that has recovered, and a site that flaps is down only during its failures', () => {
  const outages = [
    { from: second(14), to: second(30) },
    { from: second(60), to: second(70) },
  ]
  const happened = { incidents: [incidentAt('fra', { outages })], actions: [], transitions: [], problems: [] }
  expect(timelineHeadline(happened, 'hour', end, NO_SITES).lead).toBe(
    'No related change was found in the hour before. fra recovered after 16 s, and failed again at 11:13:00.',
  )
  const marks = layLanes(happened, start, end).sites.get('fra')
  expect(marks.map(({ from, to }) => (to - from) / 1000)).toEqual([16, 10])
})

test('the lead counts the failed sites that it does not name', () => {
  const incidents = ['fra', 'ams', 'iad', 'sin', 'sjc'].map((site) => incidentAt(site))
  expect(timelineHeadline({ incidents, actions: [] }, 'hour', end, NO_SITES).lead).toMatch(/ 2 more sites failed\.$/)
})
