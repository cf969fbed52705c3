import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { setTimeout as pause } from 'node:timers/promises'
import { createApiClient } from '@windrose/api'
import { ClusterApi } from './cluster-api.ts'
import { Controller } from './controller.ts'
import { gateway, patched, route, service, slice } from './testing/manifests.ts'
import { CONTROLLER_TIMES } from './times.ts'

const A = '192.0.2.1'
const B = '192.0.2.2'
const QUICK = {
  ...CONTROLLER_TIMES,
  mergeMs: 1,
  retryMs: 2,
  retryMaxMs: 5,
  eventMs: 1,
  resolveMinMs: 2,
  resolveMaxMs: 2,
}
const closers = []
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close()
})

async function until(isDone) {
  while (!isDone()) await pause(2)
}

/** Faults that a real API server does not make on demand; test/peers has real ones. Each page has one object. */
async function openCluster(services, byPath = {}) {
  const cluster = { services, events: [], watches: [], asked: [], fault: (_url) => undefined, url: '' }
  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url, 'http://cluster')
    cluster.asked.push(request.url)
    const others = byPath[pathname.split('/').slice(-2).join('/')]
    const fault = cluster.fault(request.url) ?? (pathname.includes('gateway') && !others ? 404 : undefined)
    if (fault === 'hangs') return
    if (fault !== undefined) return response.writeHead(fault, cluster.headers).end('{"message":"fault"}')
    if (request.method === 'POST') {
      const event = JSON.parse(await text(request))
      if (cluster.events.some(({ metadata }) => metadata.name === event.metadata.name))
        return response.writeHead(409).end()
      cluster.events.push(event)
    }
    const all = pathname.endsWith('services') ? cluster.services : (others ?? [])
    if (searchParams.has('watch')) {
      if (all === cluster.services) cluster.watches.push(response)
      return response.flushHeaders()
    }
    const at = Number(searchParams.get('continue'))
    const metadata = { resourceVersion: '1', continue: at + 1 < all.length ? `${at + 1}` : '' }
    response.end(JSON.stringify({ metadata, items: all.slice(at, at + 1) }))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  closers.push(() => server.close().closeAllConnections())
  cluster.url = `http://127.0.0.1:${server.address().port}`
  const emit = (type, object) => cluster.watches.at(-1).write(`${JSON.stringify({ type, object })}\n`)
  return Object.assign(cluster, { emit, disconnect: () => server.closeAllConnections() })
}

const print = (endpoint) =>
  endpoint.ready === false ? `${endpoint.address} not ready` : (endpoint.address ?? endpoint)

/** `respond` runs when the good server has taken the lists. */
function start(cluster, { times = {}, before = [], resolve = undefined, respond = undefined } = {}) {
  const sent = []
  const logged = []
  const put = async ({ path, body }, { signal }) => {
    expect(path).toBe('/api/v1/sites/fra/sources/k8s')
    sent.push(body.lists.map(({ host, endpoints }) => `${host} ${endpoints.map(print)}`).join('; '))
    await respond?.(signal)
    return { refused: [] }
  }
  const note = ({ event }) => logged.push(event)
  const controller = new Controller({
    api: new ClusterApi(cluster.url, async () => undefined),
    namespaces: [],
    site: 'fra',
    source: 'k8s',
    recipients: [...before, { label: 'good', client: createApiClient(put) }],
    resolve,
    log: { info: note, warn: note, error: note },
    times: { ...QUICK, renewMs: 3_600_000, ...times },
  })
  closers.push(() => controller.stop())
  return { controller, sent, logged }
}

test.each([
  ['continue=1', 410],
  ['continue=1', 404],
  ['ingresses', 403],
  ['ingresses', 404],
  ['httproutes', 503],
  ['httproutes', 403],
  ['endpointslices', 503],
  ['watch=true', 403],
])('sends nothing while %s fails with %d, and then all pages', async (part, status) => {
  const cluster = await openCluster([service('a', 'a', [A]), service('b', 'b', [B])])
  cluster.fault = (url) => (url.includes(part) ? status : undefined)
  const { controller, sent } = start(cluster, { times: { renewMs: 2 } })
  await until(() => controller.stats().watches.some(({ failures }) => failures > 5))
  expect(sent).toEqual([])
  expect(controller.whatIsMissing().join()).toContain(`status ${status}: fault`)
  cluster.fault = () => undefined
  await until(() => sent.length > 0)
  expect(sent[0]).toBe(`a ${A}; b ${B}`)
})

test('renews unchanged lists only while the API server answers, even if its watches look open', async () => {
  const cluster = await openCluster([service('a', 'a', [A])])
  const { sent } = start(cluster, { times: { renewMs: 2 } })
  await until(() => sent.length > 2)
  let refused = 0
  cluster.fault = (url) => (url === '/version' && ++refused ? 503 : undefined)
  await until(() => refused > 0)
  const count = sent.length
  await until(() => refused > 5)
  expect(sent).toHaveLength(count)
})

test('lists again after a watch that hangs', async () => {
  const cluster = await openCluster([service('a', 'a', [A])])
  const { sent, logged } = start(cluster, { times: { watchMs: 1, requestMs: 500 } })
  await until(() => sent.length > 0)
  cluster.services = [service('a', 'a', [B])]
  await until(() => sent.includes(`a ${B}`))
  expect(logged).toEqual(expect.arrayContaining(['watch_failed', 'watch_restored']))
})

test('renews nothing while the API server does not accept the next watch, although it answers other requests', async () => {
  const cluster = await openCluster([service('a', 'a', [A])])
  const { sent } = start(cluster, { times: { renewMs: 2 } })
  await until(() => sent.length > 2)
  let hung = 0
  let signs = 0
  cluster.fault = (url) => {
    if (hung > 0 && url === '/version') signs++
    return url.includes('services?watch') && ++hung ? 'hangs' : undefined
  }
  cluster.watches[0].end()
  await until(() => signs > 5)
  const count = sent.length
  await until(() => signs > 10)
  expect(sent).toHaveLength(count)
})

test('gives up a list whose pages do not end', async () => {
  const cluster = await openCluster([service('a', 'a', [A]), service('b', 'b', [B])])
  const { controller, sent } = start(cluster, { times: { listMs: 0 } })
  await until(() => controller.whatIsMissing().includes('services: the list did not end within 0 s'))
  expect(sent).toEqual([])
})

test('continues a watch that the server has ended at its last bookmark, without a list', async () => {
  const cluster = await openCluster([service('a', 'a', [A])])
  const { sent } = start(cluster)
  await until(() => sent.length > 0)
  cluster.emit('BOOKMARK', { metadata: { resourceVersion: '77' } })
  cluster.watches[0].end()
  await until(() => cluster.watches.length === 2)
  const asked = cluster.asked.filter((url) => url.includes('services'))
  expect(asked.map((url) => /resourceVersion=(\d+)/.exec(url)?.[1])).toEqual([undefined, '1', '77'])
  cluster.emit('DELETED', service('a', 'a', [A]))
  await until(() => sent.length > 1)
  expect(sent).toEqual([`a ${A}`, ''])
})

test('moves on from servers that fail, and stays with the one that answers', async () => {
  const cluster = await openCluster([service('a', 'a', [A])])
  const puts = [jest.fn().mockRejectedValue(new Error('down')), jest.fn().mockResolvedValue({})]
  const { sent } = start(cluster, {
    before: puts.map((put) => ({ label: 'bad', client: createApiClient(put) })),
    times: { renewMs: 2 },
  })
  await until(() => sent.length > 2)
  expect(puts.map(({ mock }) => mock.calls.length)).toEqual([1, 1])
})

test('treats a return to the old lists as a change after a request that failed but may have arrived', async () => {
  const cluster = await openCluster([service('a', 'a', [A])])
  const respond = jest.fn()
  const { controller, sent } = start(cluster, { respond })
  await until(() => sent.length > 0)
  // A mere repetition would first ask the cluster for a sign of life.
  cluster.fault = (url) => (url === '/version' ? 503 : undefined)
  respond.mockRejectedValue(new Error('the response was lost'))
  cluster.emit('MODIFIED', service('a', 'a', [B]))
  await until(() => controller.stats().requests.failure > 0)
  cluster.emit('MODIFIED', service('a', 'a', [A]))
  await until(() => sent.at(-1) === `a ${A}` || cluster.asked.includes('/version'))
  expect(sent.at(-1)).toBe(`a ${A}`)
})

test('cancels its request when it stops, and reports no failure', async () => {
  const cluster = await openCluster([service('a', 'a', [A])])
  const respond = (signal) => once(signal, 'abort').then(() => signal.throwIfAborted())
  const { controller, sent, logged } = start(cluster, { respond })
  await until(() => sent.length > 0)
  await controller.stop()
  expect(logged).not.toContain('lists_not_sent')
})

test('follows the name of a load balancer, keeps its addresses after a failure, and forgets it with its Service', async () => {
  const cluster = await openCluster([service('a', 'a', ['lb.example'])])
  const resolve = jest.fn().mockResolvedValue({ addresses: [A], ttl: 60 })
  const { controller, sent } = start(cluster, { resolve })
  await until(() => sent.at(-1) === `a ${A}`)
  const count = sent.length
  resolve.mockRejectedValueOnce(new Error('silent')).mockResolvedValue({ addresses: [], ttl: 0 })
  const calls = resolve.mock.calls.length
  await until(() => resolve.mock.calls.length > calls + 5)
  expect(controller.stats().unresolvedNames).toBe(1)
  resolve.mockResolvedValue({ addresses: [B], ttl: 60 })
  await until(() => sent.length > count)
  expect(sent.slice(count)).toEqual([`a ${B}`])
  resolve.mockRejectedValue(new Error('silent'))
  await until(() => controller.stats().unresolvedNames === 1)
  cluster.emit('DELETED', cluster.services[0])
  await until(() => controller.stats().unresolvedNames === 0)
})

test('writes one Event for each change, also for an outcome that returns or could not be written at first', async () => {
  const cluster = await openCluster([service('a', 'a', [])])
  cluster.fault = (url) => (url.endsWith('events') ? 429 : undefined)
  const { controller, sent } = start(cluster, { times: { renewMs: 2 } })
  await until(() => controller.stats().events.failure > 0)
  cluster.fault = () => undefined
  await until(() => cluster.events.length > 0)
  for (const [i, addresses] of [[A], []].entries()) {
    cluster.emit('MODIFIED', service('a', 'a', addresses))
    const count = sent.length
    await until(() => cluster.events.length > i + 1 && sent.length > count + 5)
  }
  expect(cluster.events.map(({ reason }) => reason)).toEqual(['NoAddress', 'Published', 'NoAddress'])
})

test('the last Event by name is the true one after a restart, and after the object is withdrawn', async () => {
  const cluster = await openCluster([])
  for (const [i, addresses] of [[A], [], [A]].entries()) {
    cluster.services = [service('a', 'a', addresses)]
    const { controller } = start(cluster)
    await until(() => cluster.events.length > i)
    if (i < 2) await controller.stop()
  }
  cluster.emit('MODIFIED', service('a', undefined, [A]))
  await until(() => cluster.events.length > 3)
  const sorted = cluster.events.toSorted((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
  expect(sorted.map(({ reason }) => reason)).toEqual(['Published', 'NoAddress', 'Published', 'Withdrawn'])
})

const UNREADY = { 'v1/endpointslices': [slice('a', false)] }

test('works without the rights that a role may lack, says so once for each, and uses a right that is granted later', async () => {
  const cluster = await openCluster([service('a', 'a', [A])], UNREADY)
  cluster.fault = (url) => (/endpointslices|(grpc|tls|tcp|udp)routes|listenersets/.test(url) ? 403 : undefined)
  const { controller, sent, logged } = start(cluster, { times: { absentMs: 2 } })
  await until(() => logged.includes('lists_sent') && cluster.asked.length > 100)
  expect([sent, controller.whatIsMissing()]).toEqual([[`a ${A}`], []])
  expect(logged).toEqual([...Array(6).fill('watch_forbidden'), 'lists_sent'])
  cluster.fault = () => undefined
  await until(() => sent.at(-1) === `a ${A} not ready`)
})

test('does not give up a kind because an API server forbids everything while it starts', async () => {
  const cluster = await openCluster([service('a', 'a', [A])], UNREADY)
  cluster.fault = () => (cluster.asked.length < 50 ? 403 : undefined)
  const { sent, logged } = start(cluster)
  await until(() => sent.length > 0)
  expect([sent[0], logged.includes('watch_forbidden')]).toEqual([`a ${A} not ready`, false])
})

test('finds TLSRoutes of an alpha version, and does not withdraw them when their right is taken away', async () => {
  const routes = [route('a', ['a'], { name: 'edge' })]
  const edge = { ...gateway('edge', [A]), spec: { listeners: [{ name: 'tls', port: 443, protocol: 'TLS' }] } }
  const cluster = await openCluster([], { 'v1alpha2/tlsroutes': routes, 'v1/gateways': [edge] })
  const { controller, sent } = start(cluster)
  await until(() => sent.length > 0)
  cluster.fault = (url) => (url.includes('tlsroutes') ? 403 : undefined)
  cluster.disconnect()
  await until(() => controller.stats().watches.some(({ failures }) => failures > 20))
  expect(sent).toEqual([`a ${A}`])
})

test.each(['v1/tcproutes', 'v1alpha2/tcproutes', 'v1/udproutes', 'v1alpha2/udproutes'])(
  'publishes a route of %s at the addresses of its Gateway',
  async (path) => {
    const annotations = { 'windrose/hostname': 'db' }
    const routes = [patched(route('a', undefined, { name: 'edge' }), { metadata: { annotations } })]
    const { sent } = start(await openCluster([], { [path]: routes, 'v1/gateways': [gateway('edge', [A])] }))
    await until(() => sent.length > 0)
    expect(sent).toEqual([`db ${A}`])
  },
)

test('works on when it loses the right to a kind whose objects have only ignored annotations', async () => {
  const routes = [patched(route('a', [], { name: 'edge' }), { metadata: { annotations: { 'windrose/host': 'a' } } })]
  const cluster = await openCluster([], { 'v1/tcproutes': routes })
  const { logged } = start(cluster)
  await until(() => cluster.events.length > 0)
  expect(cluster.events[0]).toMatchObject({ type: 'Warning', reason: 'Invalid', involvedObject: { kind: 'TCPRoute' } })
  cluster.fault = (url) => (url.includes('tcproutes') ? 403 : undefined)
  cluster.disconnect()
  await until(() => logged.includes('watch_forbidden'))
})

test.each(['/ingresses', '/events', '/version'])(
  'waits as long as Retry-After says before it asks for %s again',
  async (path) => {
    const cluster = await openCluster([service('a', 'a', [A])])
    const times = []
    cluster.headers = { 'retry-after': '1' }
    cluster.fault = (url) => (url.includes(path) && times.push(performance.now()) ? 429 : undefined)
    start(cluster, { times: { renewMs: 2 } })
    await until(() => times.length > 1)
    expect(times[1] - times[0]).toBeGreaterThan(500)
  },
)
