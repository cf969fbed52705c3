import { gateway, patched, route } from './testing/manifests.ts'
import { plan } from './testing/plan.ts'

const A = '192.0.2.1'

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

test.each([
  [{}, { sectionName: 'web' }, true],
  [{ port: 443 }, {}, true],
  [{ sectionName: 'web' }, { namespace: 'shop', kind: 'Gateway' }, true],
  [{ sectionName: 'web' }, { sectionName: 'other' }, false],
  [{ port: 443 }, { port: 80 }, false],
  [{}, { kind: 'ListenerSet' }, false],
])('a reference with %j counts as accepted by a status with %j: %s', (inSpec, inStatus, isAccepted) => {
  const manifest = { ...routeTo({ name: 'edge', ...inSpec }), status: routeTo({ name: 'edge', ...inStatus }).status }
  expect('www.example' in plan({ HTTPRoute: [manifest], Gateway: [gateway('edge', [A])] }).lists).toBe(isAccepted)
})

/** A route without hostnames, below a Gateway of another namespace. Each listener serves its own name. */
function attach(rules, kind = 'HTTPRoute', hostnames = undefined) {
  const listeners = Object.entries(rules).map(([name, { protocol = 'HTTP', ...allowedRoutes }]) => {
    return { name, hostname: name, port: 80, protocol, allowedRoutes }
  })
  const { lists, events } = plan({
    [kind]: [route('a', hostnames, { name: 'edge', namespace: 'infra' })],
    Gateway: [patched(gateway('edge', [A]), { metadata: { namespace: 'infra' }, spec: { listeners } })],
  })
  return { hosts: Object.keys(lists).join(), event: events[0] }
}

const ALL = { namespaces: { from: 'All' } }
const selecting = (selector) => ({ namespaces: { from: 'Selector', selector } })
const team = (name) => selecting({ matchLabels: { team: name } })
const byName = (operator, ...values) =>
  selecting({ matchExpressions: [{ key: 'kubernetes.io/metadata.name', operator, values }] })

test.each([
  ['HTTPRoute', 'web'],
  ['GRPCRoute', 'grpc,web'],
  ['TLSRoute', 'tls'],
])('a %s attaches only to listeners for its kind', (kind, hosts) => {
  const rules = { web: ALL, grpc: { ...ALL, kinds: [{ kind: 'GRPCRoute' }] }, tls: { ...ALL, protocol: 'TLS' } }
  expect(attach(rules, kind).hosts).toBe(hosts)
})

test.each([
  [{ a: ALL, b: {}, c: { namespaces: { from: 'Same' } } }, 'a'],
  [{ a: byName('In', 'shop'), b: byName('In', 'other'), c: byName('NotIn', 'shop'), d: byName('NotIn', 'x') }, 'a,d'],
  [{ a: byName('Exists'), b: byName('DoesNotExist'), c: selecting({}) }, 'a,c'],
  [{ a: team('shop'), b: team('shop'), c: {} }, 'a,b'],
])('a route gets only the names of listeners that admit its namespace (%#)', (rules, hosts) => {
  expect(attach(rules)).toEqual({ hosts, event: expect.not.stringContaining('not published') })
})

test('if only labels of the namespace would tell, a route gets no name of the listener but keeps its own', () => {
  const rules = { a: ALL, b: team('admin') }
  expect(attach(rules)).toEqual({
    hosts: 'a',
    event: expect.stringMatching(/^Invalid: b is not published: .*sectionName/),
  })
  expect(attach(rules, 'HTTPRoute', ['a', 'b']).hosts).toBe('a,b')
})

test.each([
  ['True', 'True', 'edge', `Published: www.example published at site fra: ${A}`],
  ['Unknown', 'True', 'edge', 'NoAddress: no Gateway has accepted the ListenerSet shop/set'],
  ['True', 'False', 'edge', 'NoAddress: the route has no host name that a listener of the ListenerSet shop/set'],
  ['True', 'True', 'gone', 'NoAddress: the Gateway shop/gone does not exist'],
])(
  'a route below a ListenerSet has the address of the Gateway that has accepted it (%#)',
  (ofSet, ofListener, name, event) => {
    const accepted = (status) => ({ conditions: [{ type: 'Accepted', status }] })
    const status = { ...accepted(ofSet), listeners: [{ name: 'web', ...accepted(ofListener) }] }
    const { events } = plan({
      HTTPRoute: [routeTo({ kind: 'ListenerSet', name: 'set' })],
      ListenerSet: [patched(gateway('set', []), { spec: { parentRef: { name } }, status })],
      Gateway: [gateway('edge', [A], 'other.example')],
    })
    expect(events).toEqual([expect.stringContaining(event)])
  },
)
