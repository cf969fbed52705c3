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
