import type { TransitionBody } from '@windrose/api'
import { incidentAt, second } from '../../../messages/src/testing/incident.ts'
import { listChanges } from './changes.ts'
import { foldChanges } from './fold-changes.ts'

function transition(sequence: number, endpoint: string, to: 'up' | 'down', at: number): TransitionBody {
  return { sequence, endpoint, from: to === 'up' ? 'down' : 'up', to, at: second(at), reason: 'refused' }
}

const NOW = Date.parse(second(3000))

const linesOf = (...[happened]: Parameters<typeof listChanges>): readonly string[] =>
  listChanges(happened, NOW).map(({ subject, text }) => `${subject} ${text}`)

test('endpoints of a site that change together are one line, and a later change is another', () => {
  const transitions = [
    transition(4, 'web/fra/1', 'up', 40),
    transition(3, 'web/iad/3', 'down', 15),
    transition(2, 'web/fra/2', 'down', 15),
    transition(1, 'web/fra/1', 'down', 14),
    { ...transition(0, 'web/fra/1', 'up', 1), from: 'unknown' as const },
  ]
  expect(linesOf({ transitions, actions: [], incidents: [] })).toEqual([
    'web/fra/1 is up: refused',
    'web/iad/3 is down: refused',
    '2 endpoints at fra are down: refused',
  ])
})

test('an outage of a site is listed once, from the first failed check until the site is back', () => {
  const transitions = [transition(1, 'web/fra/1', 'down', 14)]
  expect(linesOf({ transitions, actions: [], incidents: [incidentAt('fra', { upAt: second(90) })] })).toEqual([
    'fra recovered',
    'Cached answers for fra have expired',
    'fra is down for web: no answer in 2 s',
    'fra first failed a check',
  ])
  const removed = incidentAt('fra', { upAt: second(90), isRemoved: true })
  expect(linesOf({ transitions, actions: [], incidents: [removed] })[0]).toBe('fra was removed from the configuration')
})

const made = (target, by, startsAt = second(13)) => {
  return {
    kind: 'override',
    action: 'made',
    at: second(13),
    by,
    override: {
      target,
      kind: target.includes('/') ? 'pool' : 'site',
      author: by,
      action: 'drain',
      reason: 'why',
      startsAt,
    },
  }
}

test('a drain that begins later is listed as scheduled, not as done', () => {
  const actions = [made('site:fra', 'alice', second(3600)), made('site:iad', 'bob')]
  expect(linesOf({ transitions: [], actions, incidents: [] })).toEqual([
    'fra drain scheduled for 12:12:00 by alice: why',
    'iad drained by bob: why',
  ])
})

test('an outage counts a service that manual failback drained when the site failed', () => {
  const actions = [made('billing/fra', 'windrose'), made('api/fra', 'alice'), made('shop/iad', 'windrose')]
  expect(linesOf({ transitions: [], actions, incidents: [incidentAt()] })).toContain(
    'fra is down for web and billing: no answer in 2 s',
  )
})

test('an outage does not count a partial drain by a user named windrose', () => {
  const action = made('billing/fra', 'windrose')
  const actions = [{ ...action, override: { ...action.override, share: 0.25 } }]
  expect(linesOf({ transitions: [], actions, incidents: [incidentAt()] })).toContain(
    'fra is down for web: no answer in 2 s',
  )
})

test('a second outage of a site does not list its endpoints again', () => {
  const incidents = [incidentAt('fra', { downAt: second(300) }), incidentAt('fra', { upAt: second(90) })]
  const transitions = [transition(2, 'web/fra/1', 'down', 300), transition(1, 'web/fra/1', 'down', 14)]
  expect(linesOf({ transitions, actions: [], incidents }).filter((line) => line.startsWith('web/fra/1'))).toEqual([])
})

test('each destination of rerouted clients stands at its own time, and names the service that it is true of', () => {
  const period = (at, to) => ({ from: second(at), by: 'networks', moved: [{ to, share: 0.25 }] })
  const rerouted = { service: 'web', periods: [period(14, 'iad'), period(35, 'sin')] }
  const changes = listChanges({ transitions: [], actions: [], incidents: [incidentAt('fra', { rerouted })] }, NOW)
  expect(changes.slice(1, 3)).toMatchObject([
    { at: Date.parse(second(35)), text: '25 % of client networks of web rerouted, mostly to sin' },
    { at: Date.parse(second(14)), detail: '25 % of client networks of web rerouted, mostly to iad' },
  ])
})

test('a site that flaps has one line for each failure and recovery, and none when its endpoints are called down later', () => {
  const outages = [
    { from: second(14), to: second(40) },
    { from: second(100), to: null },
  ]
  const transitions = [{ ...transition(1, 'web/fra/1', 'down', 130), from: 'flapping' as const }]
  expect(linesOf({ transitions, actions: [], incidents: [incidentAt('fra', { outages })] })).toEqual([
    'fra failed again',
    'fra passes its checks again',
    'fra is down for web: no answer in 2 s',
    'fra first failed a check',
  ])
})

test('a run of similar events is one line, which a pause ends, and which hides no drain of a site', () => {
  const times = [...Array.from({ length: 40 }, (_, i) => 20 + 30 * i), 2000]
  const transitions = times.map((at, i) => transition(i, `s${i}/fra/1`, 'down', at))
  const actions = ['a/fra', 'b/fra', 'site:iad'].map((target) => made(target, 'bob'))
  const lines = foldChanges(listChanges({ transitions, actions, incidents: [] }, NOW))
  expect(lines.map(({ subject, similar }) => `${subject} +${similar.length}`)).toEqual([
    's40/fra/1 +0',
    's39/fra/1 +39',
    'a/fra +1',
    'iad +0',
  ])
})

test('an incident whose record breaks off is not said to have recovered', () => {
  const incidents = [incidentAt('fra', { upAt: second(90), isEndUnknown: true })]
  expect(linesOf({ transitions: [], actions: [], incidents })[0]).toBe('fra was still down at the end of the record')
})

test('a new configuration says that it has more changes than are listed', () => {
  const changes = ['a', 'b', 'c', 'd', 'e']
  const actions = [{ kind: 'configuration', at: second(1), server: 'ns1', by: '', error: null, changes }]
  expect(listChanges({ transitions: [], actions, incidents: [] }, NOW)[0].detail).toBe('a; b; c; and more')
})
