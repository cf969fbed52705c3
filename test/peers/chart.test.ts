import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { ROOT } from '../source-files.ts'
import { writeVolume } from '../support/kubelet-volume.ts'
import { startCluster, type TestCluster } from '../support/kubernetes.ts'
import { windrose } from '../support/processes.ts'
import { buildRelease, LAST_RELEASE } from '../support/release-build.ts'

jest.setTimeout(1_800_000)

const CHART = join(ROOT, 'deploy/helm/windrose')
const DEFAULTS = parse(readFileSync(join(CHART, 'values.yaml'), 'utf8'))
const ALL = parse(readFileSync(join(__dirname, 'chart-values.yaml'), 'utf8'))
const LABELS = { 'app.kubernetes.io/name': 'windrose', 'app.kubernetes.io/instance': 'gslb' }

let cluster: TestCluster

beforeAll(async () => {
  cluster = await startCluster()
  await cluster.run('kubectl', ['label', 'namespace', 'default', 'pod-security.kubernetes.io/enforce=restricted'])
  await cluster.run('kubectl', ['create', 'serviceaccount', 'default'])
})
afterAll(() => cluster?.stop())

const template = (values: object, ...more: string[]) =>
  cluster.run(
    'helm',
    ['template', 'gslb', CHART, '--kube-version=1.30.0', '--no-hooks', '--values=-', ...more],
    JSON.stringify(values),
  )

async function dryRun(manifests: string) {
  const strictly = ['--dry-run=server', '--validate=strict', '--warnings-as-errors']
  return JSON.parse(await cluster.run('kubectl', ['apply', ...strictly, '--output=json', '--filename=-'], manifests))
}

/** The objects of the chart, as the API server would store them. */
async function apply(values: object, ...more: string[]) {
  const { items } = await dryRun(await template(values, ...more))
  const all = (wanted: string) => items.filter(({ kind }) => kind === wanted)
  const [servers] = all('StatefulSet')
  // The API server checks a pod more closely than the template of one.
  const { metadata, spec } = servers.spec.template
  const volumes = [...spec.volumes, { name: 'state', persistentVolumeClaim: { claimName: 'state-gslb-windrose-0' } }]
  const pod = { metadata: { ...metadata, name: 'gslb-windrose-0' }, spec: { ...spec, volumes } }
  await dryRun(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', ...pod }))
  return { servers, pod, services: all('Service'), files: all('ConfigMap')[0].data }
}

const portsOf = (services) =>
  Object.fromEntries(services.map(({ metadata, spec }) => [metadata.name, spec.ports.map(({ protocol }) => protocol)]))

test('Kubernetes accepts the default values, with one Service and restricted pods', async () => {
  const { servers, pod, services, files } = await apply({})
  expect(portsOf(services)).toEqual({ 'gslb-windrose': ['UDP', 'TCP'] })
  expect(services[0].spec).toMatchObject({ type: 'LoadBalancer', externalTrafficPolicy: 'Local', selector: LABELS })
  expect(servers.spec.selector).toEqual({ matchLabels: LABELS })
  expect(files).toEqual({ 'windrose.yaml': DEFAULTS.configuration, ...DEFAULTS.zones })
  // Linux does not start the image's Node.js without it.
  expect(pod.spec.containers.map(({ name, securityContext }) => [name, securityContext.capabilities.add])).toEqual([
    ['windrose', ['NET_BIND_SERVICE']],
    ['geo-update', ['NET_BIND_SERVICE']],
  ])
})

test('the schema, the default values and the values of this test have the same keys', () => {
  const { global: _, ...schema } = JSON.parse(readFileSync(join(CHART, 'values.schema.json'), 'utf8')).properties
  const keysOf = (values: object) => Object.keys(values).sort()
  for (const values of [DEFAULTS, ALL]) {
    expect(keysOf(values)).toEqual(keysOf(schema))
    for (const part of ['image', 'servers', 'controller', 'fleet', 'store', 'service', 'storage', 'geoUpdate'])
      expect(keysOf(values[part])).toEqual(keysOf(schema[part].properties))
  }
})

test('Kubernetes accepts all values at once, and each one reaches its object', async () => {
  const { servers, pod, services, files } = await apply({ ...ALL, store: { enabled: false } })
  const { annotations, separateTCP: _, ...spec } = ALL.service
  const service = { metadata: { annotations }, spec: { ...spec, selector: LABELS } }
  expect(services).toMatchObject([service, service])
  expect(portsOf(services)).toEqual({ 'gslb-windrose': ['UDP'], 'gslb-windrose-tcp': ['TCP'] })

  expect(files).toMatchObject({ 'windrose.yaml': ALL.configuration, ...ALL.zones })
  expect(servers.spec).toMatchObject({
    replicas: 3,
    volumeClaimTemplates: [{ spec: { storageClassName: 'fast', resources: { requests: { storage: '2Gi' } } } }],
  })
  expect(servers.spec.selector).toEqual({ matchLabels: LABELS })
  expect(pod.metadata).toMatchObject({
    labels: { ...LABELS, ...ALL.podLabels },
    annotations: { 'checksum/configuration': expect.any(String), 'checksum/secret': '1e3', ...ALL.podAnnotations },
  })
  const { imagePullSecrets, nodeSelector, tolerations, affinity, priorityClassName } = ALL
  expect(pod.spec).toMatchObject({ imagePullSecrets, nodeSelector, tolerations, affinity, priorityClassName })
  expect(pod.spec.volumes[0].projected.sources).toEqual([
    { configMap: { name: 'gslb-windrose' } },
    { secret: { name: '2029' } },
  ])
  expect(pod.spec.volumes.flatMap(({ secret }) => secret?.secretName ?? [])).toEqual([ALL.secret, ALL.dnssecSecret])
  const both = {
    image: 'registry.example.com/windrose:1.10',
    imagePullPolicy: 'Always',
    env: expect.arrayContaining([
      { name: 'WINDROSE_LISTEN', value: ALL.listen },
      { name: 'WINDROSE_METRICS', value: ALL.metrics },
      ...ALL.env,
    ]),
    envFrom: ALL.envFrom,
  }
  expect(pod.spec.containers).toMatchObject([
    { ...both, resources: ALL.resources },
    { ...both, resources: ALL.geoUpdate.resources, args: expect.arrayContaining(ALL.geoUpdate.options) },
  ])
})

test('the controller gets each of its values, and the Service of the servers does not select its restricted pod', async () => {
  const { items } = await dryRun(await template(ALL))
  const { metadata, spec } = items.find(({ kind }) => kind === 'Deployment').spec.template
  const pod = { metadata: { ...metadata, name: 'controller' }, spec: { ...spec, serviceAccountName: 'default' } }
  await dryRun(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', ...pod }))
  expect(metadata.labels).toEqual({ ...LABELS, ...ALL.podLabels, 'app.kubernetes.io/name': 'windrose-controller' })
  const { nodeSelector, tolerations, resources } = ALL.controller
  expect(spec).toMatchObject({
    serviceAccountName: 'gslb-windrose-controller',
    imagePullSecrets: ALL.imagePullSecrets,
    nodeSelector,
    tolerations,
    containers: [{ resources, image: 'registry.example.com/windrose:1.10' }],
    volumes: [{ secret: { secretName: '2028' } }],
  })
  expect(spec.containers[0].args).toEqual([
    'kubernetes',
    '--site=fra',
    '--source=blue',
    '--metrics=[::]:9153',
    '--token-file=/etc/windrose-controller/token',
    '--ca-file=/etc/windrose-controller/ca.crt',
    '--api=https://ns1.example.com:8053',
    '--api=https://ns2.example.com:8053',
    '--namespace=default',
    '--namespace=kube-public',
    '--resolver=192.0.2.53',
  ])
  const roles = items.filter(({ kind }) => kind.endsWith('Role'))
  expect(roles.map(({ kind, metadata }) => `${kind} ${metadata.namespace}`)).toEqual([
    'Role default',
    'Role kube-public',
  ])
})

/** The pod of a Deployment or a Job, as the API server has accepted it. */
async function podOf({ spec: { template } }) {
  const pod = { metadata: { ...template.metadata, name: 'pod' }, spec: template.spec }
  return dryRun(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', ...pod }))
}

test('the store gets its values and only its own files, in a restricted pod that only its Service selects', async () => {
  const { items } = await dryRun(await template(ALL))
  const [service, deployment] = items.filter(({ metadata }) => metadata.name === 'gslb-windrose-store')
  const { annotations, ...spec } = ALL.store.service
  const labels = { ...LABELS, 'app.kubernetes.io/name': 'windrose-store' }
  expect(service).toMatchObject({
    metadata: { annotations },
    spec: { ...spec, selector: labels, ports: [{ port: 6380 }] },
  })
  const pod = await podOf(deployment)
  expect(pod).toMatchObject({
    metadata: { labels, annotations: { 'checksum/secret': '1e3' } },
    spec: { containers: [{ image: ALL.store.image, resources: ALL.store.resources }] },
  })
  expect(pod.spec.volumes[0].secret.items.map(({ key }) => key)).toEqual(['redis.conf', 'store.crt', 'store.key'])
})

test('before an upgrade, a restricted pod checks the new files with the variables and Secrets of the servers', async () => {
  const hooks = (values) => template(values, '--no-hooks=false', '--show-only=templates/check.yaml')
  const [files, job] = (await dryRun(await hooks(ALL))).items
  const { metadata, spec } = await podOf(job)
  const servers = await apply(ALL)
  expect([files, job].map((manifest) => manifest.metadata.annotations['helm.sh/hook'])).toEqual([
    'pre-upgrade',
    'pre-upgrade',
  ])
  expect(files.data).toEqual(servers.files)
  expect(metadata.labels['app.kubernetes.io/name']).toBe('windrose-check')
  const { image, env, envFrom, volumeMounts } = servers.pod.spec.containers[0]
  expect(spec.containers).toMatchObject([
    { image, env, envFrom, volumeMounts, args: ['check', '/etc/windrose/windrose.yaml'] },
  ])
  expect(spec.volumes[0].projected.sources[0].configMap.name).toBe(files.metadata.name)
  for (const values of [
    { checkBeforeUpgrade: false },
    { configuration: 'geo: { databases: [/var/lib/windrose/city.mmdb] }' },
  ])
    await expect(hooks(values)).rejects.toThrow('could not find template')
  expect(await hooks({ configuration: 'state_dir: /var/lib/windrose/state\ninclude: a.yaml' })).toContain('kind: Job')
})

test('several replicas without a store are refused, also in an upgrade and without the controller', async () => {
  for (const more of [[], ['--is-upgrade']])
    await expect(template({ replicas: 2 }, ...more)).rejects.toThrow(
      /the 2 replicas have no store.*set "replicas" to 1/,
    )
  await expect(template({ allowReplicasWithoutStore: true })).rejects.toThrow('allowReplicasWithoutStore')
})

/** A pod that only sleeps before it stops stays ready, and loses the queries of known UDP flows when it ends. */
function expectGentleStop(manifests: string) {
  const [, delay] = /WINDROSE_STOP_DELAY, value: (\d+)s/.exec(manifests)
  const [, period, failures] = /readyz.*periodSeconds: (\d+).*failureThreshold: (\d+)/.exec(manifests)
  expect(Number(delay)).toBeGreaterThan(period * failures + 5)
  expect(Number(delay)).toBeLessThan(Number(/terminationGracePeriodSeconds: (\d+)/.exec(manifests)[1]))
  expect(manifests).not.toContain('preStop')
}

test('the files of init --kubernetes give the same objects twice, which Kubernetes accepts', async () => {
  const dir = join(cluster.folder, 'fleet')
  await windrose(
    'init',
    '--kubernetes',
    '--zone=gslb.example.com',
    '--servers=fra=192.0.2.53,no@Oslo=2001:db8::53',
    `--dir=${dir}`,
  )
  for (const site of ['fra', 'no']) {
    const render = () =>
      cluster.run('helm', ['template', 'other', CHART, '--kube-version=1.30.0', `--values=${dir}/${site}/values.yaml`])
    const manifests = await render()
    expect(await render()).toBe(manifests)
    expect(manifests).toContain(`--site=${site}`)
    expectGentleStop(manifests)
    expect(manifests).toMatch(/WINDROSE_UDP_THREADS.*requests.cpu/)
    // The Job has the same variables in a container of another name. Only the kubelet would refuse a reference to a missing one.
    expect(manifests).not.toContain('containerName')
    const secret = readFileSync(join(dir, site, 'secret.yaml'), 'utf8')
    const { items } = await dryRun(`${secret}${manifests}`)
    const names = items.flatMap(({ kind, metadata }) => (kind === 'Service' ? metadata.name : []))
    expect(names.sort()).toEqual(['gslb-windrose', 'gslb-windrose-control', 'gslb-windrose-store'])
  }
})

test.each([
  ['0s', true],
  ['5s', true],
  ['20s', false],
])('a pod with the stop_delay %s also sleeps before it stops: %s', async (delay, sleeps) => {
  const manifests = await template({
    configuration: `server: { stop_delay: ${delay}, udp_threads: 3 }`,
    resources: ALL.resources,
  })
  expect(manifests.includes('preStop')).toBe(sleeps)
  expect(manifests).not.toMatch(/WINDROSE_(STOP_DELAY|UDP_THREADS)/)
})

test("an install is refused if the cluster has another cluster's Secret", async () => {
  const dir = join(cluster.folder, 'mixed')
  await windrose(
    'init',
    '--kubernetes',
    '--zone=gslb.example.com',
    '--servers=fra=192.0.2.53,iad=198.51.100.53',
    `--dir=${dir}`,
  )
  await cluster.run('kubectl', ['apply', `--filename=${dir}/fra/secret.yaml`])
  const install = (site) =>
    cluster.run('helm', ['install', 'gslb', CHART, '--dry-run=server', `--values=${dir}/${site}/values.yaml`])
  await install('fra')
  await expect(install('iad')).rejects.toThrow('the Secret gslb-windrose does not belong to these values')
})

test('the values in docs/how-to/kubernetes.md install the controller alone', async () => {
  const page = readFileSync(join(ROOT, 'docs/how-to/kubernetes.md'), 'utf8')
  const { items } = await dryRun(await template(parse(/ file=values\.yaml\n(.*?)^```/ms.exec(page)![1]!)))
  expect(items.map(({ kind }) => kind)).toEqual(['ServiceAccount', 'ClusterRole', 'ClusterRoleBinding', 'Deployment'])
})

test('the control API of docs/how-to/install.md gets a Service inside the cluster, and none on loopback does', async () => {
  const page = readFileSync(join(ROOT, 'docs/how-to/install.md'), 'utf8').split('### The control API')[1]!
  const { pod, services } = await apply(parse(/^```yaml.*?\n(.*?)^```/ms.exec(page)![1]!))
  expect(portsOf(services)).toEqual({ 'gslb-windrose': ['UDP', 'TCP'], 'gslb-windrose-control': ['TCP'] })
  expect(services.find(({ metadata }) => metadata.name.endsWith('control')).spec).toMatchObject({
    type: 'ClusterIP',
    selector: LABELS,
    ports: [{ port: 8053, targetPort: 'control' }],
  })
  expect(pod.spec.containers[0].ports).toContainEqual({ name: 'control', containerPort: 8443, protocol: 'TCP' })
  for (const control of ['{ listen: "[::1]:8053" }', 'null'])
    expect(await template({ configuration: `control: ${control}` })).not.toContain('windrose-control')
})

test.each([
  [{}, 1],
  [{ controller: ALL.controller }, 1],
  [{ configuration: 'health: { stores: [redis://store] }' }, 2],
  [{ configuration: 'health: { stores: [redis://store] }', replicas: 1 }, 1],
])(
  'the values %j give %d replicas, which stop one at a time, and only after they have left the Service',
  async (values, replicas) => {
    const manifests = await template(values)
    expectGentleStop(manifests)
    const { items } = await dryRun(manifests)
    const specOf = (wanted: string) => items.find(({ kind }) => kind === wanted).spec
    expect(specOf('StatefulSet')).toMatchObject({ replicas, updateStrategy: { type: 'RollingUpdate' } })
    expect(specOf('PodDisruptionBudget').maxUnavailable).toBe(1)
  },
)

test.each(['ClusterIP', 'NodePort'])('Kubernetes accepts a Service of the type %s, and no geo update', async (type) => {
  const { services, pod } = await apply({ service: { type }, geoUpdate: { enabled: false } })
  expect(services).toMatchObject([{ spec: { type } }])
  expect(pod.spec.containers).toMatchObject([{ name: 'windrose' }])
})

test('the chart needs no value that the last release lacks, as after helm upgrade --reuse-values', async () => {
  const earlier = parse(readFileSync(join(buildRelease(LAST_RELEASE), 'deploy/helm/windrose/values.yaml'), 'utf8'))
  // Helm drops a default that is set to null.
  const withoutNew = (today, kept) =>
    today?.constructor === Object && kept?.constructor === Object
      ? Object.fromEntries(Object.keys({ ...today, ...kept }).map((key) => [key, withoutNew(today[key], kept[key])]))
      : (kept ?? null)
  const kept = { ...earlier, configuration: ALL.configuration }
  const { servers } = await apply(withoutNew(DEFAULTS, kept))
  expect(servers.spec.replicas).toBe(2)
})

test('the ConfigMap keeps the lines of a file, however it is indented and saved', async () => {
  const zone = '$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n\tNS ns1\n\nns1 TXT "# {{ ü }}: \\065"\n'
  const kept = {
    indented: `    ; a comment\n${zone}`,
    tab: `\t; a comment\n${zone}`,
    blank: `\n      \n  ; a comment\n${zone}`,
    marker: `---\n${zone}`,
    '2.10': zone,
    empty: '',
  }
  const saved = { windows: `\ufeff${zone.replaceAll('\n', '\r\n')}`, cr: zone.replaceAll('\n', '\r'), cut: zone.trim() }
  const options = Object.entries(saved).map(([name, text]) => {
    writeFileSync(join(cluster.folder, name), text)
    return `--set-file=zones.${name}=${name}`
  })
  const configuration = '  # A comment.\nzones: {}\n'
  const { files } = await apply({ configuration, zones: kept }, ...options)
  expect(files).toMatchObject({ 'windrose.yaml': configuration, ...kept, windows: zone, cr: zone, cut: zone })
})

test.each([
  [{ nodeSelectors: {} }, /nodeSelectors/],
  [{ store: { enabled: true } }, /store\.enabled needs fleet\.secret/],
  [{ fullnameOverride: 'GSLB' }, /fullnameOverride/],
  [{ configuration: 'control: { listen: 0.0.0.0 }' }, /control\.listen in configuration: .* has no valid port/],
  [{ replicas: 1, controller: { ...ALL.controller, site: '' } }, /controller\.site is missing/],
  [{ replicas: 1, controller: { ...ALL.controller, api: [] } }, /controller\.api is missing/],
  [{ replicas: 1, controller: { ...ALL.controller, secret: '' } }, /controller\.secret is missing/],
  [{ controller: { ...ALL.controller, namespaces: [''] } }, /namespaces/],
  [{ service: { loadBalancerIp: '192.0.2.53' } }, /loadBalancerIp/],
  [{ service: { ipFamilyPolicy: 'DualStack' } }, /ipFamilyPolicy.*RequireDualStack/],
  [{ imagePullSecrets: ['registry-login'] }, /imagePullSecrets.*object/],
  [{ tolerations: [{ keys: 'edge' }] }, /tolerations.*keys/],
  [{ podAnnotations: { port: 9153 } }, /podAnnotations.*string/],
  [{ env: [{ name: 'PORT', value: 53 }] }, /env.*string/],
  [{ zones: { 'zones/a.zone': '' } }, /zones\/a\.zone/],
  [{ zones: { 'windrose.yaml': '' } }, /the name windrose\.yaml is taken/],
  [{ env: [{ name: 'WINDROSE_LISTEN', value: '[::]:53' }] }, /the chart sets WINDROSE_LISTEN itself/],
  [{ podLabels: { 'app.kubernetes.io/name': 'dns' } }, /selects its pods by app\.kubernetes\.io\/name/],
  [
    { service: { type: 'NodePort', loadBalancerIP: '192.0.2.53' } },
    /loadBalancerIP has no effect with the type NodePort/,
  ],
])('the chart refuses %j', async (values, message) => {
  await expect(template(values)).rejects.toThrow(message)
})

test('Kubernetes refuses files of more than 1 MiB', async () => {
  const manifests = await template({ zones: { large: `${'; '.padEnd(1023, 'x')}\n`.repeat(1024) } })
  const created = cluster.run('kubectl', ['create', '--dry-run=server', '--filename=-'], manifests)
  await expect(created).rejects.toThrow('1048576 bytes')
})

test('a pod has the keys of a signed zone from the Secret that docs/how-to/install.md makes', async () => {
  const page = readFileSync(join(ROOT, 'docs/how-to/install.md'), 'utf8').split('### A Secret for the signing keys')[1]!
  const [commands, values] = [...page.matchAll(/^```\w[^\n]*\n(.*?)^```$/gms)].map(([, text]) => text!)
  await cluster.run('sh', ['-ec', commands!.replace(/^\$ /gm, '')])

  // This folder stands for the root of the container.
  const root = join(cluster.folder, 'pod')
  const { pod, files } = await apply(parse(values!.replaceAll('/etc/', `${root}/etc/`)))
  for (const { name, mountPath } of pod.spec.containers[0].volumeMounts) {
    const { configMap, secret } = pod.spec.volumes.find((volume) => volume.name === name)
    if (configMap) writeVolume(join(root, mountPath), files, configMap.defaultMode)
    if (secret) {
      const { data } = JSON.parse(await cluster.run('kubectl', ['get', 'secret', secret.secretName, '--output=json']))
      const decoded = Object.keys(data).map((file) => [file, Buffer.from(data[file], 'base64')])
      writeVolume(join(root, mountPath), Object.fromEntries(decoded), secret.defaultMode)
      // The kubelet gives the files to root and to fsGroup.
      expect([secret.defaultMode & 0o040, pod.spec.securityContext.fsGroup]).toEqual([0o040, 65532])
    }
  }

  const checked = await windrose('check', join(root, 'etc/windrose/windrose.yaml'))
  expect(checked).toMatchObject({ code: 0, output: expect.stringContaining('valid') })
  const dsIn = (folder: string) => windrose('keys', 'dnssec', 'ds', 'gslb.example', '--dir', folder)
  const made = await dsIn(join(cluster.folder, 'dnssec-keys'))
  expect(made.output).toMatch(/^gslb\.example\. IN DS /)
  expect(await dsIn(join(root, 'etc/windrose-dnssec'))).toEqual(made)
})

test('the ports of the containers follow the values, and a value without a port is refused', async () => {
  const manifests = await template({ ...ALL, listen: '[::]:5353 0.0.0.0:5353', metrics: '0.0.0.0:9200' })
  expect(manifests.match(/(?<=containerPort: )\d+/g).sort()).toEqual(['5353', '5353', '6380', '9200', '9200'])
  await expect(template({ metrics: '0.0.0.0' })).rejects.toThrow('metrics: "0.0.0.0" has no valid port')
})
