import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { translateConfiguration } from '@windrose/migrations'
import fc from 'fast-check'
import { printProblems } from './problems/print-problem.ts'
import { readConfiguration } from './read-configuration.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-keys-'))
mkdirSync(join(folder, 'secrets'))
for (const name of ['secrets/pw', 'secrets/probe', 'ca.pem', 'part.yaml'])
  writeFileSync(join(folder, name), '# text\n', { mode: 0o600 })
afterAll(() => rmSync(folder, { recursive: true }))

/** Reads a configuration without the warnings about what it leaves unused. */
async function read(text) {
  const file = join(folder, 'windrose.yaml')
  writeFileSync(file, `${text}\nlisten: 127.0.0.1:5300\n`)
  const { configuration, problems } = await readConfiguration(file, { env: {} })
  const messages = problems
    .filter(({ message }) => !/no service|not used|no zone/.test(message))
    .map(
      ({ severity, position, message, hint }) => `${position.line}:${position.column} ${severity} ${message} (${hint})`,
    )
  return { configuration, problems, messages }
}

const SITE = 'sites: { fra: { country: DE } }'
const service = (keys) => `${SITE}\nservices: { web: { pools: { fra: [192.0.2.1] }, ${keys} } }`

test.each([
  [
    'geo: { overrides: [{ prefix: 10.0.0.0/8, sites: [fra] }] }\nsites: { fra: { country: DE } }',
    'geo: { networks: [{ prefix: 10.0.0.0/8, sites: [fra] }] }\nsites: { fra: { country: DE } }',
  ],
  [
    'sites: { fra: { country: DE, capacity: { value: 9, target: 0.5 } } }',
    'sites: { fra: { country: DE, capacity: { value: 9, max_utilization: 0.5 } } }',
  ],
  ['sites: { fra: { country: DE, capacity: { value: 9, low: 0.5 } } }', 'sites: { fra: { country: DE, capacity: 9 } }'],
  [
    service('policy: [{ geo: { areas: { default: { sites: [fra], policy: { failover: { hold_down: 1m } } } } } }]'),
    service('policy: [{ geo: { areas: { default: { sites: [fra], policy: { failover: {} } } } } }]'),
  ],
  ['health: { store: memory }', ''],
  ['health: { hold_down: 1m }', ''],
  ['health: { quorum: { share: 0.5 } }', ''],
  ['health: { max_eject: off }', ''],
  ['health: { damping: off }', ''],
  ['health: { require_signed: off }', ''],
  ['health: { trusted_keys: {} }', ''],
  ['health: { control_targets: ["192.0.2.1:443"] }', ''],
  ['health: { control_targets: [] }', 'health: { control: [] }'],
  ['health: { ramp: on }', 'health: { ramp: 2m }'],
  ['health: { ramp: { step: 1m30s } }', 'health: { ramp: 6m }'],
  ['health: { prefix: windrose, namespace: eu }', 'health: { namespace: eu }'],
  ['health: { prefix: shop }', 'health: { namespace: shop-default }'],
  [
    'health: { store: redis, url: "rediss://h", username: u, password_file: secrets/pw, tls: { server_name: n } }',
    'health: { stores: [{ url: "rediss://h", username: u, password_file: secrets/pw, server_name: n }] }',
  ],
  [
    'health: { store: redis, sentinels: ["a:1", "b:2"], master: m, sentinel_password_file: secrets/pw, tls: {} }',
    'health: { stores: [{ url: "rediss+sentinel://a:1,b:2/m", sentinel_password_file: secrets/pw }] }',
  ],
  ['health: { store: redis, cluster: ["a:1"] }', 'health: { stores: ["redis+cluster://a:1"] }'],
  [
    'checks: { c: { type: redis, password_file: secrets/pw } }',
    'checks: { c: { type: redis, password: pw } }\nhealth: { local_dir: secrets }',
  ],
  [
    'checks: { c: { type: command, command: [./secrets/probe, /x] } }',
    'checks: { c: { type: command, command: [probe, /x] } }\nhealth: { local_dir: secrets }',
  ],
])("%s gives the configuration of today's form, with one more warning", async (earlier, today) => {
  const [a, b] = [await read(earlier), await read(today)]
  expect(b.messages.filter((line) => line.includes(' error '))).toEqual([])
  expect(a.configuration.revision).toBe(b.configuration.revision)
  expect(a.configuration.health).toEqual(b.configuration.health)
  expect(a.problems).toHaveLength(b.problems.length + 1)
})

test('a former mode of capacity counts as on', async () => {
  const sites = 'sites: { fra: { country: DE, capacity: 9 } }'
  const withMode = (mode) => read(service(`policy: nearest, capacity: ${mode}`).replace(SITE, sites))
  const { configuration, messages } = await withMode('shed')
  expect(configuration.revision).toBe((await withMode('on')).configuration.revision)
  expect(messages).toContainEqual(expect.stringContaining('warning services.web.capacity: "shed" counts as "on"'))
})

test('a warning points to the former key and names the new one', async () => {
  const { messages } = await read('geo:\n  overrides: []')
  expect(messages).toEqual(['2:3 warning geo.overrides: renamed to "networks" (write "networks")'])
})

test.each([
  ['geo:\n  overrides:\n    - prefix: 10.0.0.0/8\n      sites: [nowhere]', /^4:15 error geo.networks/],
  ['health:\n  store: redis\n  url: http://h', /^3:8 error health.stores/],
  ['health:\n  store: redis\n  url: rediss://h\n  tls:\n    ca_file: missing.pem', /^5:14 warning health.stores/],
  ['health:\n  store: redis\n  master: m\n  sentinels: ["a b"]', /^4:14 error health.stores/],
])('a problem in a translated value points to its line: %j', async (text, expected) => {
  expect((await read(text)).messages).toContainEqual(expect.stringMatching(expected))
})

test.each([
  ['health: { require_signed: on }', 'unsigned entries would count (run "windrose keys fleet'],
  ['health: { trusted_keys: { a: KEY } }', 'unsigned entries would count'],
  ['geo: { overrides: [], networks: [] }', 'replaced by "networks", which is set too'],
  ['health: { store: redis, url: "redis://h", stores: [] }', 'replaced by "stores", which is set too'],
  ['health: { store: redis }', 'expected one of "url"'],
  ['health: { store: redis, url: "redis://h", cluster: ["a:1"] }', 'expected one of "url"'],
  ['health: { store: redis, url: "redis://h", tls: {} }', 'which is without TLS'],
  ['health: { store: redis, cluster: ["a:1"], tls: on }', 'expected a mapping in "tls"'],
  ['health: { ramp: { step: soon } }', 'health.ramp'],
  [
    'checks: { a: { type: redis, password_file: a/pw }, b: { type: redis, password_file: b/pw } }',
    'would be the same file',
  ],
])('%s is refused', async (text, message) => {
  const { configuration, messages } = await read(text)
  expect(configuration).toBeUndefined()
  expect(messages.filter((line) => line.includes(' error ')).join()).toContain(message)
})

test.each([
  ['outside the folder of the configuration', 'checks: { c: { type: command, command: [/bin/sh] } }'],
  [
    'of a configuration with included files',
    'include: part.yaml\nchecks: { c: { type: redis, password_file: secrets/pw } }',
  ],
  ['in several folders', 'checks: { c: { type: redis, password_file: secrets/pw, tls: { ca_file: ca.pem } } }'],
])('checks get no files %s, and the warning has the steps', async (_, text) => {
  const { configuration, messages } = await read(text)
  expect(configuration.health.localDir).toBeUndefined()
  expect(messages.join()).toMatch(/set "health.local_dir" to a new folder; copy \/\S+ into it; write "/)
})

test('a path does not change a local_dir that is set', async () => {
  const { configuration, messages } = await read(
    'checks: { c: { type: redis, password_file: ca.pem } }\nhealth: { local_dir: secrets }',
  )
  expect(configuration.health.localDir).toBe(join(folder, 'secrets'))
  expect(messages.join()).toContain(`copy ${folder}/ca.pem into ${folder}/secrets`)
})

test('the warning about a store does not show its password', async () => {
  const { problems } = await read('health: { store: redis, url: "redis://u:sesame@h" }')
  expect(printProblems(problems.filter(({ message }) => message.includes('replaced')))).toMatch(
    /^(?!.*sesame).*stores/s,
  )
})

test('translating never throws, and a translated value needs no second translation', () => {
  const keys = fc.constantFrom(
    ...'store url sentinels master cluster tls prefix namespace ramp step require_signed control_targets'.split(' '),
    ...'command password_file auth ca_file local_dir capacity target policy failover hold_down'.split(' '),
  )
  const values = [fc.constantFrom('redis', 'memory', 'on', 'a/b', '5s', '', true, null, 1)]
  const section = fc.object({ key: keys, values, maxDepth: 2 })
  const named = fc.record({ a: section })
  fc.assert(
    fc.property(fc.record({ health: section, checks: named, sites: named, services: named }), (root) => {
      const { notes } = translateConfiguration(root, '/etc/windrose')
      if (notes.every(({ severity }) => severity === 'warning'))
        expect(translateConfiguration(root, '/etc/windrose').notes).toEqual([])
    }),
  )
})
