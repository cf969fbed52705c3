import type { TransitionBody } from '@windrose/api'
import { incidentAt, second } from '../../../api/src/testing/incident.ts'
import { listChanges } from './changes.ts'
import { foldChanges } from './fold-changes.ts'

function transition(sequence: number, endpoint: string, to: 'up' | 'down', at: number): TransitionBody {
  return { sequence, endpoint, from: to === 'up' ? 'down' : 'up', to, at: second(at), reason: 'refused' }
}

const linesOf = (...[happened]: Parameters<typeof listChanges>): readonly string[] =>
  listChanges(happened).map(({ subject, text }) => `${subject} ${text}`)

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
    override: { target, action: 'drain', reason: 'why', startsAt },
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

test('a second outage of a site does not list its endpoints again', () => {
  const incidents = [incidentAt('fra', { downAt: second(300) }), incidentAt('fra', { upAt: second(90) })]
  const transitions = [transition(2, 'web/fra/1', 'down', 300), transition(1, 'web/fra/1', 'down', 14)]
  expect(linesOf({ transitions, actions: [], incidents }).filter((line) => line.startsWith('web/fra/1'))).toEqual([])
})

test('the share of rerouted clients names the service that it is true of', () => {
  const details = listChanges({ transitions: [], actions: [], incidents: [incidentAt()] }).map(({ detail }) => detail)
  expect(details).toContain('25.3 % of client networks of web rerouted, mostly to iad')
})

test('a run of similar events is one line, which a pause ends, and which hides no drain of a site', () => {
  const times = [...Array.from({ length: 40 }, (_, i) => 20 + 30 * i), 2000]
  const transitions = times.map((at, i) => transition(i, `s${i}/fra/1`, 'down', at))
  const actions = ['a/fra', 'b/fra', 'site:iad'].map((target) => made(target, 'bob'))
  const lines = foldChanges(listChanges({ transitions, actions, incidents: [] }))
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
