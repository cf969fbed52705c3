import { imported } from '../testing/imported.ts'

const a = (name: string, last = 1): string => `"${name}": { type: A, value: 192.0.2.${last} }\n`
const provider = (more = ''): string => `{ class: octodns.provider.yaml.YamlProvider, directory: ./zones${more} }`
const configuration = (more = '', zones = 'example.com.: { sources: [main] }', others = ''): string =>
  `providers: { main: ${provider(more)}${others} }\nzones: { ${zones} }\n`

/** The A records of the result, as `ZONE NAME TTL ADDRESS`, and what was left out or changed. */
async function recordsOf(texts: Record<string, string>, input: string) {
  const { files, findings } = await imported('octodns', texts, { input })
  const records = Object.entries(files).flatMap(([path, text]) =>
    [...text.matchAll(/^(\S+) +(?:(\d+) )?A (\S+)/gm)].map(
      ([, name, ttl = /\$TTL (\d+)/.exec(text)![1], address]) => `${path.slice(6, -5)} ${name} ${ttl} ${address}`,
    ),
  )
  return { records: records.sort(), losses: findings.filter((finding) => !finding.includes('to do')) }
}

test.each([
  ['example.com./', '$example.com.yaml', 'example.com.'],
  ['example.com./', '.yaml', '.'],
  ['example.com/', 'apex.yaml', 'example.com'],
  ['example.com.tst/', '$example.com.yaml', '.'],
  ['dns/zones/example.com.d/', 'apex.yaml', '.'],
  ['example.com./', '$example.com.yaml', 'example.com./www.yaml'],
])('a zone that is split over %s, with %s, is found from %s', async (folder, apex, input) => {
  expect(await recordsOf({ [`${folder}${apex}`]: a(''), [`${folder}www.yaml`]: a('www') }, input)).toEqual({
    records: ['example.com @ 3600 192.0.2.1', 'example.com www 3600 192.0.2.1'],
    losses: [],
  })
})

test.each(['.', 'zones', 'zones/example.com.yaml', 'config/production.yaml'])(
  'the default TTL and the shared file of the provider count for the input %s',
  async (input) => {
    const texts = {
      'config/production.yaml': configuration(', default_ttl: 60, shared_filename: all.zones.yaml'),
      'zones/example.com.yaml': a('www'),
      'zones/all.zones.yaml': a('mail'),
      'compose.yaml': 'services: { dns: { image: !odd x } }',
    }
    expect(await recordsOf(texts, input)).toEqual({
      records: ['example.com mail 60 192.0.2.1', 'example.com www 60 192.0.2.1'],
      losses: [],
    })
  },
)

test('a configuration gives zones by pattern and by alias, with their extension and their overriding sources', async () => {
  const inside = ', inside: { class: octodns.provider.yaml.YamlProvider, directory: in, populate_should_replace: yes }'
  const zones = 'a.example.: { sources: [main, inside] }, "*": { sources: [main] }, c.example.: { alias: b.example. }'
  const texts = {
    'octodns.yaml': configuration(', split_extension: .parts', zones, inside),
    'zones/a.example.yaml': a('www'),
    'in/a.example.yaml': a('www', 2),
    'zones/b.example.parts/www.yaml': a('www', 3),
  }
  expect(await recordsOf(texts, '.')).toEqual({
    records: ['a.example www 3600 192.0.2.2', 'b.example www 3600 192.0.2.3', 'c.example www 3600 192.0.2.3'],
    losses: [],
  })
})

test('included files are read, and names in Unicode are converted', async () => {
  const texts = { 'bücher.example.yaml': 'köln: !include one.inc', 'one.inc': '{ type: A, value: 192.0.2.1 }' }
  expect(await recordsOf(texts, '.')).toEqual({
    records: ['xn--bcher-kva.example xn--kln-sna 3600 192.0.2.1'],
    losses: [],
  })
})

test.each<[string, Record<string, string>]>([
  ['the source "api" has no YAML files', { 'o.yaml': configuration('', 'example.com.: { sources: [main, api] }') }],
  ['example.net: no sources', { 'o.yaml': configuration('', 'example.net.: {}') }],
  ['without the processor "p"', { 'o.yaml': configuration('', 'example.com.: { sources: [main], processors: [p] }') }],
  ['as if it matched this pattern', { 'o.yaml': configuration('', '"*": { sources: [main], glob: "*.net." }') }],
  ['has other sources for it than a.yaml', { 'a.yaml': configuration(), 'b.yaml': configuration(', default_ttl: 1') }],
  ['does not read this file', { 'o.yaml': configuration(), 'old/example.com.yaml': a('old') }],
  ['the zone has this name and type already', { 'zones/example.com./www.yaml': a('www', 2) }],
  ['the path does not say which zone', { 'records/www.yaml': a('www') }],
  ['expected records by name', { 'example.net.yaml': '- www' }],
  ['cannot read gone.inc: no such file', { 'example.net.yaml': 'x: { type: A, values: !include gone.inc }' }],
  [
    'octoDNS sends it to no target',
    {
      'o.yaml': configuration('', 'example.com.: { sources: [main], targets: [public] }'),
      'zones/example.com.yaml': 'x: { type: A, value: 192.0.2.1, octodns: { included: [private] } }',
    },
  ],
])('the import says: %s', async (message, texts) => {
  const { losses } = await recordsOf({ 'zones/example.com.yaml': a('www'), ...texts }, '.')
  expect(losses).toContainEqual(expect.stringContaining(message))
})

test.each([
  ['a later file wins', `<<: !include one.inc\n<<: !include sub/two.inc\n`, 2],
  ['the first of a list wins', '<<: [!include one.inc, !include sub/two.inc]', 1],
  ['a later key wins', `<<: !include one.inc\n${a('www', 3)}`, 3],
  ['an earlier key loses', `${a('www', 3)}<<: !include one.inc`, 1],
  ['a record takes fields and aliases', 'www: { <<: &t !include type.inc, <<: *t, value: 192.0.2.4 }', 4],
  ['a file may be nothing but an include', '!include one.inc', 1],
])('when included files are merged, %s', async (_, zone, last) => {
  const texts = {
    'example.com.yaml': zone,
    'one.inc': a('www'),
    'sub/two.inc': '<<: !include three.inc',
    'sub/three.inc': a('www', 2),
    'type.inc': 'type: A',
  }
  expect(await recordsOf(texts, '.')).toEqual({ records: [`example.com www 3600 192.0.2.${last}`], losses: [] })
})

test.each([
  ['<<: !include 0.inc', '0.inc:1 left out: cannot read 0.inc: it includes itself'],
  ['<<: !include 1.inc', '15.inc:1 left out: cannot read 16.inc: includes are nested deeper than 16'],
  ['<<: !include gone.inc', 'gone.inc:1 left out: cannot read gone.inc: no such file'],
  ['\nwords', '0.inc:2 left out: "<<" can merge only mappings'],
])('a merged file with %j is reported, and the rest of the zone is imported', async (text, loss) => {
  const chain = Object.fromEntries(Array.from({ length: 20 }, (_, i) => [`${i}.inc`, `<<: !include ${i + 1}.inc`]))
  const texts = { ...chain, '0.inc': text, 'example.com.yaml': `<<: !include 0.inc\n${a('www')}` }
  expect(await recordsOf(texts, '.')).toEqual({ records: ['example.com www 3600 192.0.2.1'], losses: [loss] })
})

test('a configuration near the input may be merged from files, and a missing one is reported', async () => {
  const texts = {
    'o.yaml': '<<: !include o.inc\n<<: !include gone.inc',
    'o.inc': configuration(', default_ttl: 60'),
    'zones/example.com.yaml': a('www'),
  }
  expect(await recordsOf(texts, 'zones')).toEqual({
    records: ['example.com www 60 192.0.2.1'],
    losses: [expect.stringContaining('cannot read gone.inc')],
  })
})

test('a file that ends in .yml is imported only if it is the input', async () => {
  const texts = { 'zones/example.com./www.yaml': a('www'), 'zones/example.com./old.yml': a('old') }
  const records = ['example.com www 3600 192.0.2.1']
  const configured = { ...texts, 'o.yml': configuration(', split_extension: .') }
  expect(await recordsOf(configured, 'o.yml')).toEqual({ records, losses: [] })
  expect(await recordsOf(texts, '.')).toEqual({
    records,
    losses: [expect.stringContaining('old.yml: octoDNS reads only')],
  })
  expect(await recordsOf({ 'example.com.yml': a('www') }, 'example.com.yml')).toEqual({ records, losses: [] })
})

describe('settings from the environment', () => {
  beforeAll(() => Object.assign(process.env, { OCTO_TTL: '60', OCTO_FOLDER: 'zones' }))
  afterAll(() => {
    for (const name of ['OCTO_TTL', 'OCTO_FOLDER']) delete process.env[name]
  })

  test.each([
    ['env/OCTO_TTL/300', 60, undefined],
    ['env/OCTO_UNSET/300', 300, 'to do: default_ttl: the variable OCTO_UNSET is not set, so it is "300"'],
    ['env/OCTO_UNSET', 3600, 'left out: default_ttl: the variable OCTO_UNSET is not set'],
    ['vault/ttl', 3600, 'changed: default_ttl: not a number; records without "ttl" get 3600 s'],
  ])('the default TTL %s is %d seconds', async (setting, ttl, finding) => {
    const texts = {
      'o.yaml': configuration(`, default_ttl: ${setting}`).replace('./zones', 'env/OCTO_FOLDER'),
      'zones/example.com.yaml': '"": { type: NS, value: ns.example.net. }',
    }
    const { files, findings } = await imported('octodns', texts, { input: 'zones' })
    expect(files['zones/example.com.zone']).toContain(`$TTL ${ttl}\n`)
    expect(findings).toEqual(finding === undefined ? [] : [`o.yaml:1 ${finding}`])
  })

  test.each([
    ['0', 1],
    ['false', 0],
  ])('disable_zonefile from a variable with %s leaves %d records, as in Python', async (value, count) => {
    const texts = {
      'o.yaml': configuration(`, disable_zonefile: env/OCTO_UNSET/${value}`),
      'zones/example.com.yaml': a('www'),
    }
    expect((await recordsOf(texts, 'o.yaml')).records).toHaveLength(count)
  })
})
