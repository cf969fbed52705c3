import { gateway, ingress, patched, route, service, slice } from './testing/manifests.ts'
import { plan } from './testing/plan.ts'

const A = '192.0.2.1'
const listOf = (ready) => [ready ? A : { address: A, ready }]
const withPods = (annotations?) => patched(service('web', 'www', [A], annotations), { spec: { selector: { a: 'b' } } })

test.each([
  [[[false, true]], true],
  [[[true], [false, false]], true],
  [[[undefined]], true],
  [[[false]], false],
  [[[]], false],
  [[], false],
])('a Service whose EndpointSlices have %j is ready: %s', (slices, ready) => {
  expect(plan({ Service: [withPods()], EndpointSlice: slices.map((pods) => slice('web', ...pods)) })).toEqual({
    lists: { www: listOf(ready) },
    events: [`${ready ? 'Published:' : 'NotReady: no ready pod for www;'} www published at site fra: ${A}`],
  })
})

test('an application that scales to zero is ready without a pod', () => {
  expect(plan({ Service: [withPods({ 'windrose/scales-to-zero': 'true' })] }).lists).toEqual({ www: [A] })
})

const BACKENDS = {
  EndpointSlice: [slice('up', true), slice('down', false)],
  Service: [patched(service('outside', undefined, []), { spec: { type: 'ExternalName' } })],
  Gateway: [gateway('edge', [A])],
}

test('each host of an Ingress is ready by its own backends, and by the default one only if it has none', () => {
  const rule = (host, name, port?) => ({ host, http: { paths: [{ backend: { service: { name, port } } }] } })
  const rules = [rule('a', 'up'), rule('b', 'down'), rule('c', 'action', { name: 'use-annotation' }), { host: 'd' }]
  for (const name of ['up', 'down']) {
    const Ingress = [patched(ingress('all', [], [A]), { spec: { rules, defaultBackend: { service: { name } } } })]
    expect(plan({ ...BACKENDS, Ingress }).lists).toEqual({
      a: [A],
      b: listOf(false),
      c: listOf(null),
      d: listOf(name === 'up'),
    })
  }
})

test.each([
  ['one of two backends is ready', [[{ name: 'down' }, { name: 'up' }]], true],
  ['one of two routes is ready', [[{ name: 'up' }], [{ name: 'down' }]], true],
  ['the ready backend has weight 0', [[{ name: 'down' }, { name: 'up', weight: 0 }]], false],
  ['the Service does not exist', [[{ name: 'gone' }]], false],
  ['redirects stand beside a route that is not ready', [[], [{ name: 'down' }], []], false],
  ['there is only a redirect', [[]], null],
  ['the Service is an external name', [[{ name: 'outside' }]], true],
  ['the backend is not a Service', [[{ name: 'down', kind: 'ServiceImport' }]], true],
  ['the namespace of the backend is not watched', [[{ name: 'down', namespace: 'other' }]], true],
])('the readiness of a host is right if %s', (_, routes, ready) => {
  const HTTPRoute = routes.map((backendRefs, i) =>
    patched(route(`r${i}`, ['www'], { name: 'edge' }), { spec: { rules: [{ backendRefs }] } }),
  )
  expect(plan({ ...BACKENDS, HTTPRoute }).lists).toEqual({ www: listOf(ready) })
})

test.each([
  ['redirect', false],
  ['forward', true],
])('beside a dead backend and a rule without paths, an action of the type %s makes a host ready: %s', (type, ready) => {
  const annotations = { 'windrose/publish': 'true', 'alb.ingress.kubernetes.io/actions.act': JSON.stringify({ type }) }
  const paths = [{ name: 'act', port: { name: 'use-annotation' } }, { name: 'down' }].map((backend) => ({
    backend: { service: backend },
  }))
  const spec = { rules: [{ host: 'www' }, { host: 'www', http: { paths } }] }
  expect(plan({ ...BACKENDS, Ingress: [{ ...ingress('a', [], [A], annotations), spec }] }).lists).toEqual({
    www: listOf(ready),
  })
})
