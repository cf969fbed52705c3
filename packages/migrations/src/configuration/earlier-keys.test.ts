import assert from 'node:assert'
import fc from 'fast-check'
import { parse, stringify } from 'yaml'
import { upgradeConfigurationText, upgradeStoredText } from './earlier-keys.ts'

const read = (text) => parse(text, { merge: true })

test.each([
  ['geo: { overrides: [{ prefix: 10.0.0.0/8 }] }', 'geo: { networks: [{ prefix: 10.0.0.0/8 }] }'],
  ['{"geo":{"overrides":[]}}', 'geo: { networks: [] }'],
  ['sites: { a: { capacity: { target: 0.5, low: 0.1 } } }', 'sites: { a: { capacity: { max_utilization: 0.5 } } }'],
  ['services: { a: { capacity: shed_uncapped } }', 'services: { a: { capacity: on } }'],
  [
    'services:\n  a:\n    policy:\n      - geo: { areas: { b: { policy: { failover: { hold_down: 1m } } } } }\n      - failover:\n          hold_down: 1m',
    'services: { a: { policy: [{ geo: { areas: { b: { policy: { failover: {} } } } } }, { failover: {} }] } }',
  ],
  ['health: { hold_down: 1m, quorum: { share: 0.5 }, max_eject: off, damping: off }', 'health: {}'],
  ['health:\n  damping: off\n  quorum:\n    share: 1\ngeo: {}', 'health: {}\ngeo: {}'],
  ['health:\n  ramp:\n    step: 5s\ngeo: {}', 'health: { ramp: 20s }\ngeo: {}'],
  ['health: { ramp: on }', 'health: { ramp: 120s }'],
  ['health: { ramp: true }', 'health: { ramp: 120s }'],
  ['health: { ramp: { step: 1m30s } }', 'health: { ramp: 4m120s }'],
  [
    'checks: { c: { password_file: /etc/pw, auth: { token_file: a/t }, tls: { ca_file: ca.pem } } }',
    'checks: { c: { password: pw, auth: { token: t }, tls: { ca: ca.pem } } }',
  ],
  [
    'x-a: &a { target: 0.5 }\nsites: { a: { capacity: *a }, b: { capacity: { <<: [*a], target: 0.7 } } }',
    'x-a: { max_utilization: 0.5 }\nsites: { a: { capacity: { max_utilization: 0.5 } }, b: { capacity: { max_utilization: 0.7 } } }',
  ],
  [
    'health: { hold_down: &wait 1m }\nchecks: { c: { interval: *wait } }',
    'health: {}\nchecks: { c: { interval: 1m } }',
  ],
  ['x-a: &m shed\nservices: { a: { capacity: *m } }', 'x-a: shed\nservices: { a: { capacity: on } }'],
])("%j gets today's keys", (earlier, today) => {
  expect(read(upgradeConfigurationText(earlier))).toEqual(read(today))
})

test('only the lines with earlier keys change, whatever the style and the line ends of the file', () => {
  const text = (key, more) =>
    `# ours\r\nsites:\r\n  9: {code: 007, title: "B\u00fcro"}\r\ngeo:\r\n  learnt:\r\n  ${key}: [a]   # offices\r\nhealth:\r\n${more}  ramp: 1m\r\n`
  const earlier = text('overrides', '  quorum:\r\n    share: 0.5 # half\r\n  damping: off\r\n')
  expect(upgradeConfigurationText(earlier)).toBe(text('networks', ''))
})

test.each([
  ['has no earlier key', 'sites:   {fra: {country: DE}}\nchecks: {c: {command: [probe]}}\nhealth: {ramp: 2m}'],
  ['has both keys', 'geo: {overrides: [], networks: []}'],
  ['has a step that is no duration', 'health: { ramp: { step: true } }'],
  ['is not YAML', 'geo: { overrides: ['],
  ['is a zone file', '@ TXT "geo: overrides: x"\nwww A 192.0.2.1'],
  ['refers to itself', 'services: &a { b: { policy: *a, low: 1 } }'],
])('a text that %s stays as it is', (_, text) => {
  expect(upgradeConfigurationText(text)).toBe(text)
})

test("earlier machine settings leave a stored copy, and stay in the operator's file, where check names them", () => {
  const text = 'health: { store: redis, url: "redis://h", tls: {}, prefix: shop, control_targets: [], ramp: 1m }'
  expect([read(upgradeStoredText(text)), upgradeConfigurationText(text)]).toEqual([{ health: { ramp: '1m' } }, text])
})

test('upgrading never throws, leaves valid YAML and other sections, and a second upgrade changes nothing', async () => {
  const keys = fc.constantFrom(
    ...'store url tls prefix ramp step overrides low password_file auth ca_file capacity target'.split(' '),
    ...'policy failover hold_down'.split(' '),
  )
  const values = [fc.constantFrom('redis', 'shed', 'on', 'a/b', '5s', '', 'a: b', 'a\nb', true, null, 1)]
  const section = fc.object({ key: keys, values, maxDepth: 2 })
  const named = fc.record({ a: section })
  const roots = fc.record({ health: section, geo: section, checks: named, sites: named, services: named, zones: named })
  await fc.assert(
    fc.property(roots, fc.constantFrom('block', 'flow'), (root, collectionStyle) => {
      const text = stringify(root, { collectionStyle })
      const once = upgradeStoredText(text)
      assert.deepStrictEqual(read(once).zones, read(text).zones)
      assert.equal(upgradeStoredText(once), once)
    }),
  )
})
