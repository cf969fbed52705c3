import { listProblems, readWritten } from '../testing/written-configuration.ts'

const key = (name) => `key "${name}" { algorithm hmac-sha256; secret "c2VjcmV0"; };`
const filesOf = (updates, acme = '[www]') => ({
  'windrose.yaml': `
sites: { fra: {}, iad: {} }
services: { web: { policy: failover, pools: { fra: [192.0.2.1] } } }
zones:
  example.org:
    records: org.zone
    steer: { www: web }
    templates: { "*.apps": web }
    acme: ${acme}
    updates: [${updates}]
`,
  'org.zone': '$TTL 300\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 192.0.2.53\n',
  'a.key': key('Fra.Example.'),
  'b.key': key('acme'),
  'odd.key': key('a/b'),
})

test('each key gets a rule, and signs queries', async () => {
  const { configuration } = await readWritten(
    filesOf('{ tsig: a.key, site: fra, names: [www] }, { tsig: b.key, acme: on }'),
  )
  expect(configuration.updates).toMatchObject([
    { source: 'update:fra.example', site: 'fra' },
    { source: 'update:acme' },
  ])
  expect(configuration.server.settings).toMatchObject({ takesUpdates: true, tsigKeys: [{}, {}] })
})

test.each([
  ['{ tsig: a.key }', 'the key may change nothing', 'add "site: NAME"'],
  ['{ tsig: a.key, site: fra, acme: on }', 'either for a site or for challenges', 'second entry'],
  ['{ tsig: a.key, site: far }', 'there is no site "far"', 'did you mean "fra"?'],
  ['{ tsig: a.key, site: fra, names: [ww] }', '"ww" is not listed under "steer"', 'did you mean "www"?'],
  ['{ tsig: a.key, site: fra, names: [a..b] }', 'not a name', ''],
  ['{ tsig: a.key, site: iad, names: [www] }', 'has no pool at "iad"', 'add "iad: []"'],
  ['{ tsig: a.key, site: fra, networks: [192.0.2.0/33] }', 'is not a prefix', 'for example'],
  ['{ tsig: a.key, acme: on, names: [shop] }', '"shop" is not listed under "acme"', 'add it there'],
  ['{ tsig: a.key, acme: on, networks: [192.0.2.0/24] }', 'sets no addresses', 'remove "networks"'],
  ['{ tsig: a.key, acme: on }', 'the zone has no names under "acme"', 'list them', '[]'],
  ['{ tsig: a.key, site: fra }, { tsig: a.key, acme: on }', 'is listed twice', 'its own key'],
  ['{ tsig: a.key, site: fra, templates: ["*.app"] }', '"*.app" is not listed under "templates"', 'mean "*.apps"?'],
  ['{ tsig: a.key, site: fra, templates: [a..b] }', '"a..b" is not listed under "templates"', 'add it there'],
  ['{ tsig: a.key, site: iad, templates: ["*.apps"] }', 'copy web, which has no pool at "iad"', 'add "iad: []"'],
  ['{ tsig: a.key, acme: on, templates: ["*.apps"] }', 'creates no hosts', 'remove "templates"'],
  ['{ tsig: odd.key, site: fra }', 'invalid key name "a/b"', 'windrose keys tsig'],
  ['{ tsig: none.key, site: fra }', 'none.key', 'the server needs this file'],
])('the entry %s is refused at its line', async (...[updates, message, hint, acme]) => {
  const listing = await listProblems(filesOf(updates, acme))
  expect(listing).toMatch(/^windrose\.yaml:10:\d+: zones/m)
  expect((await readWritten(filesOf(updates, acme))).problems).toContainEqual(
    expect.objectContaining({ severity: 'error' }),
  )
  expect(listing).toContain(message)
  expect(listing).toContain(hint)
})
