import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { Packet } from 'dns2'
import { askCluster, createPods, setPodsReady } from '../../bench/src/peers/kubernetes-programs.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { ROOT } from '../source-files.ts'
import { dig } from '../support/dig.ts'
import { installGatewayApi, startCluster, type TestCluster } from '../support/kubernetes.ts'
import { openProxy } from '../support/kubernetes-proxy.ts'
import { eventually, Running, WINDROSE, windrose } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'

jest.setTimeout(1_800_000)

const SERVICES = '/api/v1/namespaces/default/services'
const GATEWAY_API = '/apis/gateway.networking.k8s.io/v1/namespaces/default'
const PUBLISH = { 'windrose/publish': 'true' }

let fra: TestCluster
let iad: TestCluster
let server: TestServer
let proxy: Awaited<ReturnType<typeof openProxy>>
let resolver: string
const controllers: Record<string, { running: Running; get(path: string): Promise<string> }> = {}
const closers: (() => unknown)[] = []
/** Addresses whose origin fails its check. */
const failing = new Set<string>()
let balancer = '127.0.1.20'

beforeAll(async () => {
  fra = await startCluster()
  closers.push(fra.stop)
  iad = await startCluster()
  closers.push(iad.stop)
  const port = await freePort()
  for (const address of ['127.0.2.1', ...Array.from({ length: 21 }, (_, i) => `127.0.1.${i + 1}`)]) {
    const origin = createServer((_, response) => response.writeHead(failing.has(address) ? 503 : 200).end())
    await once(origin.listen(port, address), 'listening')
    closers.push(() => origin.close().closeAllConnections())
  }
  resolver = await openResolver()
  server = await startServer(
    {
      zone: '$TTL 60\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n',
      'tokens.yaml': '',
      'windrose.yaml': `
server: { resolvers: ["${resolver}"] }
health: { control: [] }
sites: { fra: { country: DE }, iad: { country: US } }
checks: { http: { type: http, port: ${port}, interval: 1s } }
services:
  web: { policy: [{ failover: [fra, iad] }], checks: [http], answers: all, pools: { fra: [], iad: [] } }
  app: { policy: [{ failover: [fra, iad] }], checks: [http], answers: all, pools: { fra: [], iad: [] } }
zones:
  gslb.example: { records: zone, steer: { www: web }, templates: { "*.apps": app } }
`,
    },
    { control: (own) => `listen: ${own}, tokens: tokens.yaml` },
  )
  closers.push(server.stop)
  for (const site of ['fra', 'iad']) {
    const limits = ['--role=register', `--site=${site}`, '--network=127.0.0.0/16']
    const { output } = await windrose('keys', 'token', site, ...limits, '--file', join(server.folder, 'tokens.yaml'))
    writeFileSync(join(server.folder, `${site}.token`), /^\S{30,}$/m.exec(output)![0], { mode: 0o600 })
  }
  await server.reload()
  proxy = await openProxy(fra)
  closers.push(() => proxy.listener.close().closeAllConnections())
  await install(fra, 'fra', [], { server: proxy.url, 'insecure-skip-tls-verify': true })
  await install(iad, 'iad', ['default'], { server: iad.url, 'certificate-authority': iad.caFile })
  await startController(fra, 'fra')
  await startController(iad, 'iad', '--namespace=default')
})
afterAll(async () => {
  for (const close of closers.reverse()) await close()
})

/** Applies the chart, and writes a kubeconfig with the token of its service account. */
async function install(cluster: TestCluster, site: string, namespaces: string[], reach: object) {
  const controller = { enabled: true, site, api: [server.api], secret: 'token', namespaces }
  const values = JSON.stringify({ servers: { enabled: false }, controller })
  const helm = ['template', 'gslb', join(ROOT, 'deploy/helm/windrose'), '--kube-version=1.30.0', '--values=-']
  await cluster.run('kubectl', ['apply', '--filename=-'], await cluster.run('helm', helm, values))
  const token = (await cluster.run('kubectl', ['create', 'token', 'gslb-windrose-controller'])).trim()
  const config = JSON.parse(readFileSync(cluster.kubeconfig, 'utf8'))
  config.clusters[0].cluster = reach
  config.users[0].user = { token }
  writeFileSync(join(cluster.folder, 'account'), JSON.stringify(config))
}

async function startController(cluster: TestCluster, site: string, ...more: string[]) {
  await launchController(cluster, site, ...more)
  await readiness(site, /"ready":true/)
}

async function launchController(cluster: TestCluster, site: string, ...more: string[]) {
  const metrics = `127.0.0.1:${await freePort()}`
  const running = new Running(process.execPath, [
    ...[WINDROSE, 'kubernetes', `--site=${site}`, `--kubeconfig=${join(cluster.folder, 'account')}`],
    // No server listens at the first address.
    ...[`--api=http://127.0.0.1:${await freePort()}`, `--api=${server.api}`],
    ...[
      `--token-file=${join(server.folder, `${site}.token`)}`,
      `--resolver=${resolver}`,
      `--metrics=${metrics}`,
      ...more,
    ],
  ])
  closers.push(() => running.stop())
  const get = (path: string) => fetch(`http://${metrics}${path}`).then((answer) => answer.text(), String)
  controllers[site] = { running, get }
}

/** Answers every name with `balancer`. */
async function openResolver() {
  const socket = createSocket('udp4', (octets, { port, address }) => {
    const { header, questions } = Packet.parse(octets)
    const response = Object.assign(new Packet(), { questions })
    Object.assign(response.header, { id: header.id, qr: 1, rd: 1, ra: 1 })
    if (questions[0].type === Packet.TYPE.A) response.answers.push({ ...questions[0], ttl: 1, address: balancer })
    socket.send(response.toBuffer(), port, address)
  })
  await once(socket.bind(0, '127.0.0.1'), 'listening')
  closers.push(() => socket.close())
  return `127.0.0.1:${socket.address().port}`
}

const setStatus = (cluster, path, status) => askCluster(cluster, 'PATCH', `${path}/status`, { status })
const setAddress = (cluster, name, ip) =>
  setStatus(cluster, `${SERVICES}/${name}`, { loadBalancer: { ingress: [{ ip }] } })

async function createService(cluster: TestCluster, name: string, host: string, ip?: string) {
  const metadata = { name, annotations: { 'windrose/hostname': `${host}.gslb.example` } }
  await askCluster(cluster, 'POST', SERVICES, { metadata, spec: { type: 'LoadBalancer', ports: [{ port: 80 }] } })
  if (ip !== undefined) await setAddress(cluster, name, ip)
}

async function addressesOf(host: string) {
  const { answer } = await dig('127.0.0.1', server.port, `${host}.gslb.example`, 'A')
  return answer.map((record) => record.split(' ').at(-1)).join()
}

const answered = (host: string, addresses: string) =>
  eventually(
    () => addressesOf(host),
    (got) => got === addresses,
  )
const readiness = (site: string, pattern: RegExp) =>
  eventually(
    () => controllers[site]!.get('/readyz'),
    (text) => pattern.test(text),
  )
const logged = (site: string, event: string) =>
  eventually(
    () => controllers[site]!.running.output,
    (text) => text.includes(`"event":"${event}"`),
  )

async function eventsOf(cluster: TestCluster, name: string, count: number) {
  // The API server sometimes adds an Event of its own to a new Service.
  const path = `/api/v1/namespaces/default/events?fieldSelector=involvedObject.name=${name},source=windrose`
  const look = async () => JSON.parse(await askCluster(cluster, 'GET', path)).items
  const items = await eventually(look, ({ length }) => length >= count)
  items.sort((a, b) => a.metadata.resourceVersion - b.metadata.resourceVersion)
  return items.map(({ type, reason, message }) => `${type} ${reason}: ${message}`)
}

test('two clusters serve one name, each with only its own endpoints, and users move when one fails', async () => {
  await createService(fra, 'web', 'www', '127.0.1.1')
  await createService(iad, 'web', 'www', '127.0.2.1')
  await answered('www', '127.0.1.1')
  failing.add('127.0.1.1')
  await answered('www', '127.0.2.1')
  await askCluster(fra, 'DELETE', `${SERVICES}/web`)
  await eventually(
    () => server.verb('status', 'web', '--all'),
    ({ output }) => !output.includes('127.0.1.1'),
  )
  expect(await addressesOf('www')).toBe('127.0.2.1')
  await createService(fra, 'web', 'www', '127.0.1.2')
  await answered('www', '127.0.1.2')
})

test('a new host gets a service from the template, and Events say what happened, also after a restart', async () => {
  await createService(fra, 'shop', 'shop.apps')
  await eventsOf(fra, 'shop', 1)
  await setAddress(fra, 'shop', '127.0.1.3')
  await answered('shop.apps', '127.0.1.3')
  const events = [
    'Normal NoAddress: the load balancer has no address yet',
    'Normal Published: shop.apps.gslb.example published at site fra: 127.0.1.3',
  ]
  expect(await eventsOf(fra, 'shop', 2)).toEqual(events)
  expect(await fra.run('kubectl', ['describe', 'service', 'shop'])).toContain('published at site fra')

  expect(await controllers['fra']!.running.stop()).toBe(0)
  expect(await addressesOf('shop.apps')).toBe('127.0.1.3')
  await startController(fra, 'fra')
  for (const [name, host, ip] of [
    ['unknown', 'unknown', '127.0.1.4'],
    ['outside', 'outside.apps', '127.9.0.1'],
  ]) {
    await createService(fra, name!, host!)
    await eventsOf(fra, name!, 1)
    await setAddress(fra, name, ip)
    expect((await eventsOf(fra, name!, 2))[1]).toMatch(`Warning Refused: ${host}.gslb.example refused: `)
  }
  expect(await eventsOf(fra, 'shop', 3)).toEqual([...events, events[1]])
  expect(await controllers['fra']!.get('/metrics')).toContain('windrose_kubernetes_objects{reason="Refused"} 2')
})

test('an Ingress whose load balancer has only a name is followed, and keeps its list through a restart without a resolver', async () => {
  const path = '/apis/networking.k8s.io/v1/namespaces/default/ingresses'
  const spec = { rules: [{ host: 'blog.apps.gslb.example' }] }
  await askCluster(fra, 'POST', path, { metadata: { name: 'blog', annotations: PUBLISH }, spec })
  await setStatus(fra, `${path}/blog`, { loadBalancer: { ingress: [{ hostname: 'lb.cloud.example' }] } })
  await answered('blog.apps', '127.0.1.20')
  balancer = '127.0.1.21'
  await answered('blog.apps', '127.0.1.21')

  const working = resolver
  for (resolver of [`127.0.0.1:${await freePort()}`, working]) {
    await controllers['fra']!.running.stop()
    await startController(fra, 'fra')
    if (resolver !== working) await logged('fra', 'load_balancer_unresolved')
    expect(await addressesOf('blog.apps')).toBe('127.0.1.21')
  }
})

test('routes are published once the Gateway API is installed and their Gateway has accepted them', async () => {
  await installGatewayApi(fra)
  const create = (kind, metadata, spec) =>
    askCluster(fra, 'POST', `${GATEWAY_API}/${kind.toLowerCase()}s`, {
      apiVersion: 'gateway.networking.k8s.io/v1',
      kind,
      metadata,
      spec,
    })
  const parentRef = { name: 'edge' }
  await create('Gateway', parentRef, { listeners: [{ name: 'web', port: 80, protocol: 'HTTP' }] })
  await setStatus(fra, `${GATEWAY_API}/gateways/edge`, { addresses: [{ type: 'IPAddress', value: '127.0.1.5' }] })
  const spec = { hostnames: ['docs.apps.gslb.example'], parentRefs: [parentRef] }
  await create('HTTPRoute', { name: 'docs', annotations: PUBLISH }, spec)
  expect(await eventsOf(fra, 'docs', 1)).toEqual(['Normal NoAddress: no Gateway has accepted the route'])
  const conditions = [{ type: 'Accepted', status: 'True' }]
  await setStatus(fra, `${GATEWAY_API}/httproutes/docs`, {
    parents: [{ parentRef: { ...parentRef, namespace: 'default', sectionName: 'web' }, conditions }],
  })
  await answered('docs.apps', '127.0.1.5')

  const set = { kind: 'ListenerSet', name: 'set' }
  const listeners = Object.entries({ grpcroute: 'HTTPS', tlsroute: 'TLS', closed: 'HTTPS' }).map(([name, protocol]) => {
    const allowedRoutes = { kinds: name === 'closed' ? [{ kind: 'HTTPRoute' }] : [] }
    return { name, protocol, port: 443, hostname: `${name}.apps.gslb.example`, allowedRoutes }
  })
  await create(set.kind, { name: set.name }, { parentRef, listeners })
  await setStatus(fra, `${GATEWAY_API}/listenersets/set`, { conditions })
  for (const kind of ['GRPCRoute', 'TLSRoute']) {
    const name = kind.toLowerCase()
    await create(kind, { name, annotations: PUBLISH }, { parentRefs: [{ ...set, port: 443 }] })
    await setStatus(fra, `${GATEWAY_API}/${name}s/${name}`, { parents: [{ parentRef: set, conditions }] })
    await answered(`${name}.apps`, '127.0.1.5')
  }
  expect(await addressesOf('closed.apps')).toBe('')
  for (const kind of ['TCPRoute', 'UDPRoute']) {
    const name = kind.toLowerCase()
    const annotations = { 'windrose/hostname': `${name}.apps.gslb.example` }
    await create(kind, { name, annotations }, { parentRefs: [parentRef] })
    await setStatus(fra, `${GATEWAY_API}/${name}s/${name}`, { parents: [{ parentRef, conditions }] })
    await answered(`${name}.apps`, '127.0.1.5')
  }
})

test('a cluster without a ready pod loses its clients, unless no cluster has one or the application scales to zero', async () => {
  for (const cluster of [fra, iad]) {
    await createPods(cluster, 'cart')
    await createService(cluster, 'cart', 'cart.apps', cluster === fra ? '127.0.1.9' : '127.0.2.1')
  }
  await answered('cart.apps', '127.0.1.9')
  await setPodsReady(fra, 'cart', false)
  await answered('cart.apps', '127.0.2.1')
  await setPodsReady(iad, 'cart', false)
  await answered('cart.apps', '127.0.1.9')
  await setPodsReady(iad, 'cart', true)
  await answered('cart.apps', '127.0.2.1')
  await fra.run('kubectl', ['annotate', 'service', 'cart', 'windrose/scales-to-zero=true'])
  await answered('cart.apps', '127.0.1.9')
})

test('changes arrive after a watch that breaks, and after one that is too old', async () => {
  proxy.listener.closeAllConnections()
  await setAddress(fra, 'web', '127.0.1.6')
  await answered('www', '127.0.1.6')
  await readiness('fra', /"ready":true/)
  await logged('fra', 'watch_restored')

  proxy.isTooOld = true
  for (const end of proxy.endWatches) end()
  await askCluster(fra, 'PATCH', `${GATEWAY_API}/httproutes/docs`, { spec: { hostnames: ['help.apps.gslb.example'] } })
  await logged('fra', 'watch_expired')
  await answered('help.apps', '127.0.1.5')
  expect(controllers['fra']!.running.output).toContain('too old resource version')
})

test('while an API server is gone its endpoints stay and nothing is sent, and changes arrive when it is back', async () => {
  failing.add('127.0.1.6')
  await answered('www', '127.0.2.1')
  await iad.killApiServer()
  await readiness('iad', /services in default: .*ECONNREFUSED/)
  const sentAt = async () =>
    /^windrose_kubernetes_sent_time_seconds (.+)$/m.exec(await controllers['iad']!.get('/metrics'))![1]
  const last = Number(await sentAt())
  // Past the time of the next renewal.
  await eventually(Date.now, (now) => now > last * 1000 + 65_000)
  expect([Number(await sentAt()), await addressesOf('www')]).toEqual([last, '127.0.2.1'])
  expect(await controllers['iad']!.get('/livez')).toBe('{"alive":true}')
  await iad.startApiServer()
  await setAddress(iad, 'web', '127.0.1.8')
  await answered('www', '127.0.1.8')
})

test('the service account has exactly the rights that the controller uses, and with namespaces only there', async () => {
  const rightsOf = async (cluster: TestCluster, account: string, namespace: string) => {
    const list = [
      'auth',
      'can-i',
      '--list',
      '--no-headers',
      `--as=system:serviceaccount:default:${account}`,
      '-n',
      namespace,
    ]
    return (await cluster.run('kubectl', list)).split('\n').map((line) => line.replace(/\s+/g, ' '))
  }
  const granted = async (cluster: TestCluster, namespace: string) => {
    const ofAnybody = await rightsOf(cluster, 'other', namespace)
    const rights = await rightsOf(cluster, 'gslb-windrose-controller', namespace)
    return rights.filter((line) => !ofAnybody.includes(line)).sort()
  }
  const watched = [
    ...['gateways', 'listenersets', 'httproutes', 'grpcroutes', 'tlsroutes', 'tcproutes', 'udproutes'].map(
      (resource) => `${resource}.gateway.networking.k8s.io`,
    ),
    ...['endpointslices.discovery.k8s.io', 'ingresses.networking.k8s.io', 'services'],
  ]
  const rights = ['events [] [] [create]', ...watched.map((resource) => `${resource} [] [] [list watch]`)].sort()
  expect(await granted(fra, 'kube-system')).toEqual(rights)
  expect(await granted(iad, 'default')).toEqual(rights)
  expect(await granted(iad, 'kube-system')).toEqual([])

  const role = '/apis/rbac.authorization.k8s.io/v1/clusterroles/default:gslb-windrose-controller'
  const { rules } = JSON.parse(await askCluster(fra, 'GET', role))
  const single = rules.flatMap(({ apiGroups, resources, verbs }) =>
    resources.flatMap((resource) => verbs.map((verb) => ({ apiGroups, resources: [resource], verbs: [verb] }))),
  )
  for (const rule of single) {
    await askCluster(fra, 'PATCH', role, { rules: single.filter((other) => other !== rule) })
    const denial = `cannot ${rule.verbs[0]} resource \\"${rule.resources[0]}\\"`
    await controllers['fra']!.running.stop()
    await launchController(fra, 'fra')
    await eventually(
      () => controllers['fra']!.running.output,
      (text) => text.includes(denial),
    )
  }
})
