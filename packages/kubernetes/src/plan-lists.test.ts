import fc from 'fast-check'
import { readObject } from './objects.ts'
import { planLists } from './plan-lists.ts'
import { gateway, ingress, patched, route, service } from './testing/manifests.ts'
import { plan } from './testing/plan.ts'

const A = '192.0.2.1'
const B = '192.0.2.2'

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
  expect(lists).toEqual({ 'www.gslb.example': [A, B].map((address) => ({ address, routedHost: 'www.example' })) })
})

const NAMED = { 'windrose/hostname': 'shop.gslb.example' }
const routedTo = (routedHost) => ({ 'shop.gslb.example': [routedHost ? { address: A, routedHost } : A] })

test.each([
  [['www.example', '*.a.example', 'shop.example'], 'shop.example'],
  [['*.example.com'], 'www.example.com'],
  [['shop.example', 'shop.gslb.example'], undefined],
  [['shop.example', '*.gslb.example'], undefined],
  [[undefined], undefined],
])('the checks of an Ingress with the hosts %j are told to ask for %s', (hosts, routedHost) => {
  expect(plan({ Ingress: [ingress('a', hosts, [A], NAMED)] }).lists).toEqual(routedTo(routedHost))
})

test('the checks are not told to ask for a host that only redirects', () => {
  const rules = [{ host: 'a.example', http: { paths: [] } }, { host: 'b.example' }]
  const Ingress = [patched(ingress('a', [], [A], NAMED), { spec: { rules } })]
  expect(plan({ Ingress }).lists).toEqual(routedTo('b.example'))
})

test('the checks of a route without hostnames are told to ask for the host of its listener', () => {
  const HTTPRoute = [patched(route('b', undefined, { name: 'edge' }), { metadata: { annotations: NAMED } })]
  expect(plan({ HTTPRoute, Gateway: [gateway('edge', [A], 'www.example')] }).lists).toEqual(routedTo('www.example'))
})

test.each([
  [service('a', 'www.example', []), 0, /^NoAddress: the load balancer has no address yet$/],
  [{ ...service('a', 'www.example', [A]), spec: { type: 'NodePort' } }, 0, /^Invalid: .*NodePort: expected LoadB/],
  [service('a', ' ', [A]), 0, /^Invalid: no host name/],
  [service('a', 'www.example', [A], { 'windrose/publish': 'no' }), 0, /^Invalid: invalid windrose\/publish "no"/],
  [service('a', 'a..b www.example', [A]), 1, /^Invalid: invalid host name "a..b".*; www.example published/],
  [service('a', 'www.example', [A], { 'windrose/weight': '65536' }), 1, /^Invalid: .*"65536".*using 1/],
  [service('a', Array.from({ length: 101 }, (_, i) => `h${i}`).join(), [A]), 100, /only the first 100.*and 92 more/],
  [service('a', 'www.example', [A], { 'windrose/scales-to-zero': 'yes' }), 1, /^Invalid: .*zero "yes": expected/],
  [service('a', 'other.example', [A]), 1, /^Refused: other.example refused: not steered$/],
])('the Event says what is wrong with a Service (%#)', (manifest, count, event) => {
  const { lists, events } = plan({ Service: [manifest] }, {}, { 'other.example': 'not steered' })
  expect([Object.keys(lists).length, events]).toEqual([count, [expect.stringMatching(event)]])
})

test('a typing error keeps a published object and its weight', () => {
  const before = readObject('Service', service('a', 'www.example', [A], { 'windrose/weight': '0' }))
  const wrong = service('a', 'www.example', [A], { 'windrose/weight': '1O', 'windrose/publish': 'ture' })
  expect(readObject('Service', wrong, before).publication).toEqual({
    ...before.publication,
    problems: [expect.any(String), expect.any(String)],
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

test('any annotations give valid lists and one printable line', async () => {
  const text = fc.oneof(fc.string({ unit: 'binary' }), fc.domain(), fc.nat(70_000).map(String))
  await fc.assert(
    fc.property(fc.array(text), text, fc.oneof(text, fc.ipV4()), (hosts, weight, address) => {
      const { lists, events } = plan({
        Service: [service('a', hosts.join(), [A], { 'windrose/weight': weight, 'windrose/address': address })],
      })
      expect(events[0]).toMatch(/^[^\p{Cc}\p{Bidi_Control}]{1,1024}$/u)
      for (const [host, [{ weight = 1 }]] of Object.entries(lists)) {
        expect(/^[a-z\d_.*-]{1,253}$/.test(host) && Number.isInteger(weight) && weight <= 65_535).toBe(true)
      }
    }),
  )
})

test('the Event names a refused address, and only the others as published', () => {
  const { events } = plan({ Service: [service('a', 'www', [A, '10.0.0.2'])] }, {}, { 'www 10.0.0.2': 'not allowed' })
  expect(events).toEqual([`Refused: 10.0.0.2 refused: not allowed; www published at site fra: ${A}`])
})

test('an annotation replaces the addresses of a Service, a Gateway or a route', () => {
  const at = (address) => ({ metadata: { annotations: { 'windrose/publish': 'true', 'windrose/address': address } } })
  const { lists } = plan({
    Service: [service('a', 'a', ['10.0.0.2'], { 'windrose/address': `${A}, 2001:db8::1` })],
    Gateway: [patched(gateway('edge', ['10.0.0.3']), at(A))],
    HTTPRoute: [route('b', ['b'], { name: 'edge' }), patched(route('c', ['c'], { name: 'edge' }), at(B))],
  })
  expect(lists).toEqual({ a: [A, '2001:db8::1'], b: [A], c: [B] })
})

test.each(['', `${A}, 192.0.2.300`, Array(101).fill(A).join()])(
  'an invalid address makes the servers keep the last list, and the private one is not sent (%#)',
  (text) => {
    expect(plan({ Service: [service('a', 'a', ['10.0.0.2'], { 'windrose/address': text })] })).toEqual({
      lists: { a: ['windrose/address'] },
      events: [expect.stringMatching(/^Invalid: invalid windrose.address ".*": expected 1 to 100 IP addresses/)],
    })
  },
)

test('a NodePort Service is published only with an address of its own', () => {
  const withType = (name, type, annotations) =>
    patched(service(name, `${name}.example`, [], annotations), { spec: { type } })
  const given = { 'windrose/address': A }
  const { lists, events } = plan({
    Service: [withType('a', 'NodePort', given), withType('b', 'NodePort'), withType('c', 'ClusterIP', given)],
  })
  expect(lists).toEqual({ 'a.example': [A] })
  expect(events.map((event) => event.split(':')[0])).toEqual(['Published', 'Invalid', 'Invalid'])
})

test('a host whose objects have no address is listed as lacking one', () => {
  const all = [service('a', 'a.example,b.example', []), service('b', 'b.example', [B])].map((object) =>
    readObject('Service', object),
  )
  expect(
    planLists(
      all,
      () => ({}),
      () => false,
    ).lists,
  ).toEqual([
    { host: 'a.example', endpoints: [], lacksAddress: true },
    { host: 'b.example', endpoints: [B] },
  ])
})

test('a route whose Gateway is gone still asks for the names that it had from there, unless it is switched off', () => {
  const orphan = route('a', undefined, { name: 'gone' })
  const off = patched(route('b', undefined, { name: 'gone' }), {
    metadata: { annotations: { 'windrose/publish': 'false' } },
  })
  const before = readObject('HTTPRoute', orphan)
  const all = [before, readObject('HTTPRoute', off, before)]
  const former = new Map(['a', 'b'].map((uid) => [uid, [`${uid}.example`]]))
  expect(
    planLists(
      all,
      () => ({}),
      () => false,
      former,
    ).lists,
  ).toEqual([{ host: 'a.example', endpoints: [], lacksAddress: true }])
})
