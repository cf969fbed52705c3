import { readObject } from './objects.ts'
import { objectOutcomeOf } from './outcome.ts'
import { planLists } from './plan-lists.ts'
import { gateway, patched, route, service, slice } from './testing/manifests.ts'
import { plan } from './testing/plan.ts'

const A = '192.0.2.1'
const EDGE = gateway('edge', [A], 'listener.example')
const ROUTE = route('a', undefined, { name: 'edge' })
const SERVICE = service('a', 'a', [A])
const annotated = (manifest, annotations) => patched(manifest, { metadata: { annotations } })

test.each([
  ['Gateway', 'windrose/hostname', 'windrose/hostname ignored on this Gateway: annotate a route', EDGE],
  ['Gateway', 'windrose/publish', 'windrose/publish ignored on this Gateway', EDGE],
  ['Gateway', 'windrose/adress', 'unknown annotation "windrose/adress" ignored: expected one of', EDGE],
  ['ListenerSet', 'windrose/address', 'windrose/address ignored on this ListenerSet', EDGE],
  ['EndpointSlice', 'windrose/weight', 'windrose/weight ignored on this EndpointSlice', slice('a', true)],
  ['Service', 'windrose/weight', 'windrose/weight ignored on this Service: set windrose/hostname', SERVICE],
  ['Service', 'Windrose/hostname', 'unknown annotation "Windrose/hostname"', SERVICE],
  ['HTTPRoute', 'windrose/hostnames', 'unknown annotation "windrose/hostnames"', ROUTE],
])('a %s with only %s publishes nothing, and gets the Event: %s', (kind, key, text, manifest) => {
  expect(plan({ [kind]: [annotated(manifest, { [key]: 'a' })] })).toEqual({
    lists: {},
    events: [expect.stringContaining(`Invalid: ${text}`)],
  })
})

test.each([
  ['Gateway', { 'windrose/address': A }, EDGE],
  ['Service', { 'windrose/publish': 'false', 'windrose/weight': '2' }, SERVICE],
  ['Service', { 'example.com/hostname': 'a' }, SERVICE],
])('a %s with %j gets no Event', (kind, annotations, manifest) => {
  expect(plan({ [kind]: [annotated(manifest, annotations)] }).events).toEqual([])
})

test('an ignored annotation takes no address away, also from the routes of a Gateway', () => {
  const { lists, events } = plan({
    Service: [service('a', 'a', [A], { 'windrose/wieght': '2' })],
    Gateway: [annotated(EDGE, { 'windrose/hostname': 'b' })],
    HTTPRoute: [ROUTE],
  })
  expect(Object.keys(lists)).toEqual(['a', 'listener.example'])
  expect(events[0]).toMatch(/^Invalid: unknown annotation "windrose\/wieght" .*; a published at site fra/)
})

test('a misspelt annotation is named when it withdraws an object, and its removal withdraws nothing', () => {
  const misspelt = annotated(SERVICE, { 'windrose/host': 'a' })
  const withdrawn = readObject('Service', misspelt, readObject('Service', SERVICE))
  const [planned] = planLists([withdrawn], undefined, () => false).objects
  expect(objectOutcomeOf(planned, new Map(), 'fra').message).toMatch(
    /"windrose\/host".*; no longer published at site fra$/,
  )
  expect(readObject('Service', annotated(SERVICE, {}), readObject('Service', misspelt)).publication).toBeUndefined()
})

test.each(['TCPRoute', 'UDPRoute'])('a %s without windrose/hostname is told to set it', (kind) => {
  expect(plan({ [kind]: [ROUTE], Gateway: [EDGE] })).toEqual({
    lists: {},
    events: ['Invalid: no host name: set the annotation windrose/hostname'],
  })
})
