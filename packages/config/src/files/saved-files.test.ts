import { printRr } from '@windrose/dns'
import { anySaving, save } from '@windrose/system/testing/saved-forms'
import { zoneRecords } from '@windrose/zone'
import fc from 'fast-check'
import { listProblems, readWritten, ZONE_FILE } from '../testing/written-configuration.ts'

const FILES = {
  'windrose.yaml': `include: conf.d/*.yaml
geo: { networks: [offices.yaml, branches.csv] }
sites:
  fra: { country: DE, title: "Frankfurt am Main" }
  iad: { country: US }
server: { cookie_secrets: [cookie] }
zones:
  example.org: { records: zone, steer_file: names.txt, secondaries: { tsig: tsig.key } }
`,
  'conf.d/web.yaml': 'services:\n  web:\n    policy: failover\n    pools: { fra: [192.0.2.1], iad: [192.0.2.2] }\n',
  'offices.yaml': '# offices\n  - { prefix: 10.1.0.0/16, sites: [iad], until: 2099-01-01 }\n',
  'branches.csv': 'prefix;site;comment\n10.2.0.0/16;fra;Büro Nord\n',
  'names.txt': '# names\nwww web\n',
  zone: `${ZONE_FILE}$INCLUDE more\n`,
  more: 'txt TXT "two words"\nhost A 192.0.2.9\n',
  cookie: '00112233445566778899aabbccddeeff\n',
  'tsig.key': 'key "k" {\n  algorithm hmac-sha256; // as printed\n  secret "c2VjcmV0";\n};\n',
}

async function meaningOf(files) {
  const { configuration, zones, problems } = await readWritten(files)
  return {
    problems: problems.map(({ message }) => message),
    sites: configuration?.sites,
    services: configuration?.services,
    networks: configuration?.geo.rules.length,
    settings: configuration?.server.settings,
    records: zones.flatMap((zone) => [...zoneRecords(zone)].map(printRr)),
    steered: zones.flatMap(({ steered }) => steered.map(({ owner }) => owner)),
  }
}

test('every kind of file of a configuration means the same, however it was saved', async () => {
  const clean = await meaningOf(FILES)
  expect(clean).toMatchObject({ problems: [], networks: 2 })
  const savings = fc.record(Object.fromEntries(Object.keys(FILES).map((name) => [name, anySaving])))
  await fc.assert(
    fc.asyncProperty(savings, async (saving) => {
      const files = Object.entries(FILES).map(([name, text]) => [name, save(text, saving[name])])
      expect(await meaningOf(Object.fromEntries(files))).toEqual(clean)
    }),
    { numRuns: 80 },
  )
})

test('a zone file that is no text gets one message with the cause', async () => {
  const problems = await listProblems({ ...FILES, zone: Buffer.from('504b030414000000', 'hex') })
  expect(problems.match(/^windrose.yaml.*/gm)).toEqual([
    expect.stringContaining('an Office document: save it as plain text'),
  ])
})
