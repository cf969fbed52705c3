import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse, stringify } from 'yaml'
import { ROOT } from '../source-files.ts'
import { startCluster, type TestCluster } from '../support/kubernetes.ts'
import { windrose } from '../support/processes.ts'

jest.setTimeout(600_000)

const CHART = join(ROOT, 'deploy/helm/windrose')
const AWS = 'service.beta.kubernetes.io/aws-load-balancer-'

let cluster: TestCluster
beforeAll(async () => {
  cluster = await startCluster()
})
afterAll(() => cluster?.stop())

// No controller of AWS runs here. This checks the objects against what its documentation asks for.
test('the example for AWS in docs/how-to/clusters.md asks for a public address for each Service, and the others use that of the store', async () => {
  const page = readFileSync(join(ROOT, 'docs/how-to/clusters.md'), 'utf8').split('### On AWS')[1]!
  const [values, list] = [...page.matchAll(/^```yaml.*?\n(.*?)^```/gms)].map(([, text]) => parse(text!))
  const dir = join(cluster.folder, 'fleet')
  const read = (path: string) => parse(readFileSync(join(dir, path), 'utf8'))
  const servers = '--servers=fra=192.0.2.53,iad=198.51.100.53'
  await windrose('init', '--kubernetes', '--zone=gslb.example.com', servers, `--dir=${dir}`)
  writeFileSync(join(dir, 'fra/values.yaml'), stringify({ ...read('fra/values.yaml'), ...values }))
  const members = read('operator/clusters.yaml')
  expect(list.servers.ns1).toMatchObject(members.servers.ns1)
  Object.assign(members.servers, list.servers)
  writeFileSync(join(dir, 'operator/clusters.yaml'), stringify(members))
  expect(await windrose('fleet', 'sync', `--dir=${dir}`)).toMatchObject({ code: 0 })
  expect(read('iad/values.yaml').configuration).toContain('rediss://192.0.2.54:6380')

  await cluster.run('kubectl', ['apply', `--filename=${dir}/fra/secret.yaml`])
  await cluster.run('helm', ['install', 'gslb', CHART, `--values=${dir}/fra/values.yaml`])
  const get = async (object: string) => JSON.parse(await cluster.run('kubectl', ['get', object, '--output=json']))
  const names = await get('service/gslb-windrose')
  const store = await get('service/gslb-windrose-store')
  for (const { metadata, spec } of [names, store]) {
    expect(spec).toMatchObject({ type: 'LoadBalancer', loadBalancerClass: 'service.k8s.aws/nlb' })
    expect(spec).not.toHaveProperty('loadBalancerIP')
    expect(metadata.annotations).toMatchObject({
      [`${AWS}scheme`]: 'internet-facing',
      [`${AWS}subnets`]: expect.stringMatching(/^subnet-\w+$/),
      [`${AWS}eip-allocations`]: expect.stringMatching(/^eipalloc-\w+$/),
    })
  }
  const allocationOf = ({ metadata }) => metadata.annotations[`${AWS}eip-allocations`]
  expect(allocationOf(names)).not.toBe(allocationOf(store))
  expect(names.metadata.annotations[`${AWS}enable-tcp-udp-listener`]).toBe('true')
  // The one listener for both protocols sends to one port of the nodes.
  const { nodePort } = names.spec.ports[0]
  expect(names.spec.ports).toMatchObject(['UDP', 'TCP'].map((protocol) => ({ protocol, port: 53, nodePort })))
  for (const object of ['statefulset/gslb-windrose', 'deployment/gslb-windrose-store'])
    expect((await get(object)).spec.template.spec.nodeSelector).toEqual(values.nodeSelector)
})
