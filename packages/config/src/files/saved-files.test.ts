import { formatRr } from '@windrose/dns'
import { anySaving, SPOILINGS, save } from '@windrose/system/testing/saved-forms'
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
    records: zones.flatMap((zone) => [...zoneRecords(zone)].map(formatRr)),
    steered: zones.flatMap(({ steered }) => steered.map(({ owner }) => owner)),
  }
}

test('every kind of file of a configuration means the same, however it was saved', async () => {
  const clean = await meaningOf(FILES)
  expect(clean).toMatchObject({ problems: [], networks: 2 })
  const savings = fc.record(Object.fromEntries(Object.keys(FILES).map((name) => [name, anySaving])))
  await fc.assert(
    fc.property(savings, async (saving) => {
      const files = Object.entries(FILES).map(([name, text]) => [name, save(text, saving[name])])
      expect(await meaningOf(Object.fromEntries(files))).toEqual(clean)
    }),
    { numRuns: 80 },
  )
})

describe.each(Object.keys(FILES))('%s', (name) => {
  test.each(SPOILINGS)('a file with %s is refused with the cause', async (_, spoil, cause) => {
    const { problems } = await readWritten({ ...FILES, [name]: spoil(FILES[name]) })
    const { message, hint, position } = problems.find(({ severity }) => severity === 'error')!
    expect(`${message}: ${hint}`).toContain(cause)
    expect(`${position.file} ${message}`).toContain(name)
  })
})

const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1')

test('octets that are not UTF-8, and no-break spaces, do no harm in the comments of any file', async () => {
  const files = { ...FILES, 'branches.csv': FILES['branches.csv'].replace('ü', 'ue') }
  const commented = (encode: (text: string) => Buffer) =>
    Object.entries(files).map(([name, text]) => {
      const mark = ['zone', 'more'].includes(name) ? ';' : '#'
      return [name, name === 'cookie' ? text : encode(`${mark} Büro\u00a0Köln\n${text}`)]
    })
  for (const encode of [latin1, (text: string) => Buffer.from(text)])
    expect(await meaningOf(Object.fromEntries(commented(encode)))).toEqual(await meaningOf(files))
})

test.each([
  ['windrose.yaml', FILES['windrose.yaml'].replace('Frankfurt am', 'Köln #'), 'windrose.yaml:4:32'],
  ['branches.csv', FILES['branches.csv'], 'branches.csv:2'],
  ['names.txt', 'www web\nbüro web\n', 'names.txt:2:2'],
])('in a value of %s, they are an error that names the place', async (name, text, place) => {
  const problems = await listProblems({ ...FILES, [name]: latin1(text) })
  expect(problems).toContain(place)
  expect(problems).toContain('save the file as UTF-8')
})

test('a no-break space counts in double quotes, and is refused at the end of a value before a comment', async () => {
  const withTitle = (title: string) => ({
    ...FILES,
    'windrose.yaml': FILES['windrose.yaml'].replace('{ country: US }', `\n    country: US\n    title: ${title}`),
  })
  expect((await meaningOf(withTitle('"a\u00a0b"'))).sites).toMatchObject([{}, { title: 'a\u00a0b' }])
  expect(await listProblems(withTitle('a\u00a0 # b'))).toContain('a no-break space')
})

test.each([
  ['Latin-1', latin1('t TXT "K\xf6ln\xa0"\n'), '"K\\246ln\\160"'],
  ['UTF-8', Buffer.from('t TXT "\ufffd\u00a0"\n'), '"\\239\\191\\189\\194\\160"'],
])('a zone file in %s keeps its octets', async (_, more, rdata) => {
  expect((await meaningOf({ ...FILES, more })).records).toContainEqual(expect.stringContaining(rdata))
})
