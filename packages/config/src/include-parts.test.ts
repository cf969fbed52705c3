import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { includeParts } from './include-parts.ts'
import { readConfiguration } from './read-configuration.ts'
import { listProblems, readWritten } from './testing/written-configuration.ts'
import { readDocument } from './yaml/read-document.ts'

const MAIN = `include: conf.d/*.yaml
sites: { fra: { country: DE } }
services:
  web: { policy: nearest, pools: { fra: [192.0.2.1] } }
`
const ZONE = `$TTL 1h
@ IN SOA ns1 hostmaster 1 1h 15m 1w 30s
  IN NS ns1
ns1 IN A 192.0.2.53
`
const SHOP = `
x-pools: &pools { fra: [192.0.2.2] }
services:
  shop: { policy: nearest, pools: *pools }
zones:
  shop.example:
    records: shop.zone
    steer: { www: shop, old: web }
    secondaries: { tsig: shop.key }
`

test('included files add sites, checks, services and zones; their paths are relative to the included file', async () => {
  const { configuration, problems } = await readWritten({
    'windrose.yaml': MAIN,
    'conf.d/20-shop.yaml': SHOP,
    'conf.d/10-empty.yaml': '# nothing yet\n',
    'conf.d/.hidden.yaml': 'garbage: [',
    'conf.d/30-shop.yaml.bak': 'garbage: [',
    'conf.d/shop.zone': ZONE,
    'conf.d/shop.key': 'key "shop" { algorithm hmac-sha256; secret "c2VjcmV0"; };',
  })
  expect(problems).toEqual([])
  expect(configuration!.services.map(({ name }) => name).slice(0, 2)).toEqual(['web', 'shop'])
  expect(configuration!.zones).toHaveLength(1)
})

test('the revision does not depend on how a configuration is split into files', async () => {
  const whole = await readWritten({ 'windrose.yaml': MAIN.replace(/^include.*\n/, '') })
  const [sites, services] = MAIN.replace(/^include.*\n/, '').split(/(?=^services)/m)
  const parts = { 'windrose.yaml': `include: more.yaml\n${sites}`, 'more.yaml': `# all services\n${services}` }
  expect((await readWritten(parts)).configuration!.revision).toBe(whole.configuration!.revision)
})

test('reports a problem in an included file at its position there', async () => {
  const files = {
    'windrose.yaml': MAIN.replace('conf.d', '[conf.d').replace('yaml\n', 'yaml, missing.yaml, conf.d/*.yml]\n'),
    'conf.d/10.yaml': 'services:\n  web: { policy: nearest, pools: { fra: [192.0.2.3] } }\n',
    'conf.d/20.yaml': 'listen: 127.0.0.1:53\nservices: [a]\n',
    'conf.d/30.yaml':
      'services:\n  shop: { policy: nearest, pools: { iad: [192.0.2.4] } }\n  api: { polcy: nearest }\n',
    'conf.d/40.yaml': 'checks: {\n',
  }
  expect(await listProblems(files)).toBe(`windrose.yaml:1:26: include[1]: cannot read missing.yaml: no such file
    include: [conf.d/*.yaml, missing.yaml, conf.d/*.yml]
                             ^^^^^^^^^^^^
windrose.yaml:1:40: warning: include[2]: no file is named conf.d/*.yml
    include: [conf.d/*.yaml, missing.yaml, conf.d/*.yml]
                                           ^^^^^^^^^^^^
conf.d/10.yaml:2:3: services.web: defined twice
    web: { policy: nearest, pools: { fra: [192.0.2.3] } }
    ^^^
    first at windrose.yaml:4:3
conf.d/20.yaml:1:1: listen: cannot be in an included file
    listen: 127.0.0.1:53
    ^^^^^^
    put it into the main file; an included file has sites, checks, services, zones
conf.d/20.yaml:2:11: services: expected a mapping (NAME: VALUE)
    services: [a]
              ^
conf.d/30.yaml:2:37: services.shop.pools.iad: there is no site "iad"
    shop: { policy: nearest, pools: { iad: [192.0.2.4] } }
                                      ^^^
    give it an entry in "sites"
conf.d/30.yaml:3:3: services.api: needs "pools"
    api: { polcy: nearest }
    ^^^
conf.d/30.yaml:3:10: services.api: unknown key "polcy"
    api: { polcy: nearest }
           ^^^^^
    did you mean "policy"?
conf.d/40.yaml:1:10: not valid YAML: flow map in block collection must be sufficiently indented and end with a }
    checks: {
             ^`)
})

test('refuses a configuration if the folder of its included files cannot be read', async () => {
  expect(
    await listProblems({ 'windrose.yaml': MAIN, 'conf.d': '' }),
  ).toBe(`windrose.yaml:1:10: include: cannot read the folder conf.d: a part of the path is not a folder
    include: conf.d/*.yaml
             ^^^^^^^^^^^^^`)
})

test('refuses a configuration if the folder of its included files is missing, as after a lost mount', async () => {
  expect(await listProblems({ 'windrose.yaml': MAIN })).toMatch(
    /^windrose\.yaml:1:10: include: cannot read the folder conf\.d: no such file$/m,
  )
})

test('included files are found in contents that another thread has read, though the files are gone', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-include-'))
  const file = join(folder, 'windrose.yaml')
  writeFileSync(file, 'include: "*.part"\nsites: { fra: {} }\n')
  writeFileSync(join(folder, 'more.part'), 'sites: { iad: {} }\n')
  const { contents, configuration, problems } = await readConfiguration(file)
  rmSync(folder, { recursive: true })
  const sent = new Map([...contents].map(([path, octets]) => [path, new Uint8Array(octets)]))
  const again = await readConfiguration(file, { contents: sent })
  expect(again.problems).toEqual(problems)
  expect(again.configuration!.sites.map(({ name }) => name)).toEqual(['fra', 'iad'])
  expect(again.configuration!.revision).toBe(configuration!.revision)
})

test('reads settings of the machine from the environment, and reports invalid ones', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-machine-'))
  const file = join(folder, 'windrose.yaml')
  writeFileSync(file, 'listen: 127.0.0.1:53\nhealth: { name: ns1 }\nsites: { fra: {} }\n')
  const env = {
    WINDROSE_LISTEN: '127.0.0.1:5301 [::1]:5301',
    WINDROSE_STATE_DIR: '/srv/windrose',
    WINDROSE_VANTAGE: 'fra',
    WINDROSE_STOP_DELAY: '20s',
    WINDROSE_UDP_THREADS: '3',
    WINDROSE_METRICS: '0.0.0.0:9153',
  }
  const { configuration } = await readConfiguration(file, { env: { ...env, WINDROSE_NAME: 'ns7', WINDROSE_NSID: '' } })
  expect(configuration).toMatchObject({
    listen: [{ address: '127.0.0.1', port: 5301 }, { address: '::1' }],
    stateDir: '/srv/windrose',
    server: { stopDelayMs: 20_000, udpThreads: 3 },
    health: { vantage: 'fra', name: 'ns7' },
    control: { metrics: { address: '0.0.0.0', port: 9153 } },
  })
  const wrong = await readConfiguration(file, {
    env: { WINDROSE_LISTEN: 'port 53', WINDROSE_VANTAGE: 'a b', WINDROSE_UDP_THREADS: '0' },
  })
  expect(
    wrong.problems.flatMap(({ severity, position, message }) =>
      severity === 'error' ? [[position.file, message]] : [],
    ),
  ).toEqual([
    ['WINDROSE_VANTAGE', 'not a name'],
    ['WINDROSE_UDP_THREADS', expect.stringContaining('1')],
    ['WINDROSE_LISTEN', '"port" is not an address and a port'],
    ['WINDROSE_LISTEN', '"53" is not an address and a port'],
  ])
  rmSync(folder, { recursive: true })
})

/** The names of the sites after joining files of one site each. */
function joinSites(count: number): string[] {
  const main = readDocument('windrose.yaml', 'include: "*.yaml"\nsites: { a: {}, b: {} }\n').document!
  const reader = {
    list: () => Array.from({ length: count }, (_, i) => `s${i}`),
    read: (file: string) => ({ file, text: `sites: { ${file}: {} }` }),
  }
  return Object.keys(includeParts(main, { reader, problems: [] }).value.sites)
}

test('the sections of included files keep the order of keys that revisions are made from', () => {
  expect(joinSites(3)).toEqual(['s2', 's1', 's0', 'a', 'b'])
})

test('joining ten times the files copies at most twelve times the entries', () => {
  const copied = (count: number): number => {
    const assign = jest.spyOn(Object, 'assign')
    joinSites(count)
    const sources = assign.mock.calls.flatMap(([, ...from]) => from)
    assign.mockRestore()
    return sources.reduce((sum, source) => sum + Object.keys(source ?? {}).length, 0)
  }
  expect(copied(200)).toBeLessThanOrEqual(12 * copied(20))
})
