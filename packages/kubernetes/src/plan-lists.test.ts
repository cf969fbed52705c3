import fc from 'fast-check'
import { outcomeOf } from './event-recorder.ts'
import { readObject } from './objects.ts'
import { planLists } from './plan-lists.ts'
import { gateway, ingress, route, service } from './testing/manifests.ts'

const [A, B] = ['192.0.2.1', '192.0.2.2']

function plan(byKind, resolved = {}, refused = {}) {
  const all = Object.keys(byKind).flatMap((kind) => byKind[kind].flatMap((one) => readObject(kind, one) ?? []))
  const { lists, objects } = planLists(all, (name) => resolved[name] ?? {})
  const outcomes = objects.map((one) => outcomeOf(one, new Map(Object.entries(refused)), 'fra'))
  return {
    lists: Object.fromEntries(lists.map(({ host, endpoints }) => [host, endpoints])),
    events: outcomes.map((outcome) => outcome && `${outcome.reason}: ${outcome.message}`),
  }
}

test('objects with the same host add up, and a shared address has the highest weight', () => {
  const Service = [service('a', 'WWW.example., api.example', [B], { 'windrose/weight': '0' })]
  expect(plan({ Service, Ingress: [ingress('b', ['www.example', undefined], [B, A])] })).toEqual({
    lists: { 'www.example': [A, B], 'api.example': [{ address: B, weight: 0 }] },
    events: [
      `Published: www.example, api.example published at site fra with weight 0: ${B}`,
      `Published: www.example published at site fra: ${A}, ${B}`,
    ],
  })
})

test('objects without an annotation, switched off, or being deleted are not published', () => {
  const deleted = service('c', 'www.example', [A])
  Object.assign(deleted.metadata, { deletionTimestamp: '2026-01-01T00:00:00Z' })
  const Service = [service('a', 'www.example', [A], { 'windrose/publish': 'false' }), deleted]
  expect(plan({ Service, Ingress: [ingress('b', ['www.example'], [A], {})] })).toEqual({ lists: {}, events: [] })
})

test('the annotation replaces the hosts of an Ingress and of a route', () => {
  const annotations = { 'windrose/hostname': 'www.gslb.example' }
  const named = route('b', ['www.example'], { name: 'edge' })
  Object.assign(named.metadata, { annotations })
  const Ingress = [ingress('a', ['www.example'], [A], annotations)]
  const { lists } = plan({ Ingress, HTTPRoute: [named], Gateway: [gateway('edge', [B], 'www.example')] })
  expect(lists).toEqual({ 'www.gslb.example': [A, B] })
})

test.each([
  [service('a', 'www.example', []), 0, /^NoAddress: the load balancer has no address yet$/],
  [{ ...service('a', 'www.example', [A]), spec: { type: 'NodePort' } }, 0, /^Invalid: .*NodePort: expected LoadB/],
  [service('a', ' ', [A]), 0, /^Invalid: no host name/],
  [service('a', 'www.example', [A], { 'windrose/publish': 'no' }), 0, /^Invalid: invalid windrose\/publish "no"/],
  [service('a', 'a..b www.example', [A]), 1, /^Invalid: invalid host name "a..b".*; www.example published/],
  [service('a', 'www.example', [A], { 'windrose/weight': '65536' }), 1, /^Invalid: .*"65536".*using 1/],
  [service('a', Array.from({ length: 101 }, (_, i) => `h${i}`).join(), [A]), 100, /only the first 100.*and 92 more/],
  [service('a', 'other.example', [A]), 1, /^Refused: other.example refused: not steered$/],
])('the Event says what is wrong with a Service (%#)', (manifest, count, event) => {
  const { lists, events } = plan({ Service: [manifest] }, {}, { 'other.example': 'not steered' })
  expect([Object.keys(lists).length, events]).toEqual([count, [expect.stringMatching(event)]])
})

test('a typing error keeps a published object and its weight', () => {
  const before = readObject('Service', service('a', 'www.example', [A], { 'windrose/weight': '0' }))
  const wrong = service('a', 'www.example', [A], { 'windrose/weight': '1O', 'windrose/publish': 'ture' })
  expect(readObject('Service', wrong, before)).toEqual({
    ...before,
    problems: [expect.any(String), expect.any(String)],
  })
})

test.each([
  [['a.example', 'a.other'], '*.example', ['a.example']],
  [['*.example'], 'a.b.example', ['a.b.example']],
  [undefined, 'a.example', ['a.example']],
  [['a.example'], undefined, ['a.example']],
  [['example'], '*.example', []],
  [undefined, undefined, []],
])('a route for %j on a listener for %s publishes %j', (hostnames, listener, hosts) => {
  const HTTPRoute = [route('a', hostnames, { name: 'edge' })]
  expect(Object.keys(plan({ HTTPRoute, Gateway: [gateway('edge', [A], listener)] }).lists)).toEqual(hosts)
})

const routeTo = (parent, accepted?) => route('a', ['www.example'], parent, accepted)

test.each([
  [routeTo({ name: 'edge' }, 'False'), 'no Gateway has accepted'],
  [routeTo({ name: 'edge', kind: 'Service', group: '' }), 'no Gateway has accepted'],
  [{ ...routeTo({ name: 'edge' }), spec: routeTo({ name: 'new' }).spec }, 'no Gateway has accepted'],
  [routeTo({ name: 'edge', namespace: 'infra' }), 'the Gateway infra/edge does not exist'],
  [routeTo({ name: 'new' }), 'the Gateway shop/new has no address yet'],
  [routeTo({ name: 'edge', sectionName: 'other' }), 'the route has no host name that a listener'],
  [routeTo({ name: 'edge', port: 80 }), 'the route has no host name that a listener'],
])('a route that no Gateway serves is not published (%#)', (manifest, text) => {
  expect(plan({ HTTPRoute: [manifest], Gateway: [gateway('edge', [A]), gateway('new', [])] })).toEqual({
    lists: {},
    events: [expect.stringContaining(`NoAddress: ${text}`)],
  })
})

test('a load balancer that was never resolved stays in the list by its name, so that the servers keep the last list', () => {
  const Service = ['known', 'pending', 'failing', 'new'].map((name) => service(name, name, [`${name}.lb`]))
  const resolved = {
    'known.lb': { addresses: [A], problem: 'silent' },
    'failing.lb': { problem: 'silent' },
    'new.lb': { addresses: [], problem: 'it has no address' },
  }
  expect(plan({ Service }, resolved, { failing: 'invalid endpoint' })).toEqual({
    lists: { known: [A], pending: ['pending.lb'], failing: ['failing.lb'] },
    events: [
      `Published: known published at site fra: ${A}`,
      undefined,
      'NoAddress: cannot resolve failing.lb: silent',
      'NoAddress: cannot resolve new.lb: it has no address',
    ],
  })
})

test('any annotations give valid lists and one printable line', () => {
  const text = fc.oneof(fc.string({ unit: 'binary' }), fc.domain(), fc.nat(70_000).map(String))
  fc.assert(
    fc.property(fc.array(text), text, (hosts, weight) => {
      const { lists, events } = plan({ Service: [service('a', hosts.join(), [A], { 'windrose/weight': weight })] })
      expect(events[0]).toMatch(/^[^\p{Cc}\p{Bidi_Control}]{1,1024}$/u)
      for (const [host, [{ weight = 1 }]] of Object.entries(lists)) {
        expect(/^[a-z\d_.*-]{1,253}$/.test(host) && Number.isInteger(weight) && weight <= 65_535).toBe(true)
      }
    }),
  )
})
