import { readPrefix } from '@windrose/ip'
import { listProblems, readWritten, type WrittenFiles, ZONE_FILE } from '../testing/written-configuration.ts'

/** Each configuration with the exact output. */
const MISTAKES: readonly (readonly [mistake: string, files: WrittenFiles, listing: string])[] = [
  [
    'bits beyond the length',
    {
      'windrose.yaml': `geo: { networks: [{ prefix: 10.20.0.1/16, sites: [fra] }] }
sites:
  fra: { at: [50.11, 8.68] }
  iad: { at: [38.95, -77.45] }
services:
  web:
    policy: failover
    pools: { fra: [192.0.2.1], iad: [192.0.2.2] }
zones:
  example.org:
    records: org.zone
    steer: { www: web }
`,
      'org.zone': ZONE_FILE,
    },
    `windrose.yaml:1:29: warning: geo.networks[0].prefix: 10.20.0.1/16 has bits set beyond its length: taken as 10.20.0.0/16
    geo: { networks: [{ prefix: 10.20.0.1/16, sites: [fra] }] }
                                ^^^^^^^^^^^^`,
  ],
  [
    'a prefix twice',
    {
      'windrose.yaml': `geo:
  networks:
    - { prefix: "2001:DB8::/32", sites: [fra] }
    - { prefix: "2001:db8:0::/32", sites: [iad] }
sites:
  fra: { at: [50.11, 8.68] }
  iad: { at: [38.95, -77.45] }
services:
  web:
    policy: failover
    pools: { fra: [192.0.2.1], iad: [192.0.2.2] }
zones:
  example.org:
    records: org.zone
    steer: { www: web }
`,
      'org.zone': ZONE_FILE,
    },
    `windrose.yaml:4:17: geo.networks[1].prefix: 2001:db8::/32 is listed twice
    - { prefix: "2001:db8:0::/32", sites: [iad] }
                ^^^^^^^^^^^^^^^^^
    first at windrose.yaml:3:17`,
  ],
  [
    'no prefix, and no such site',
    {
      'windrose.yaml': `geo: { networks: [{ prefix: 10.300.0.0/16, sites: [far] }] }
sites:
  fra: { at: [50.11, 8.68] }
  iad: { at: [38.95, -77.45] }
services:
  web:
    policy: failover
    pools: { fra: [192.0.2.1], iad: [192.0.2.2] }
zones:
  example.org:
    records: org.zone
    steer: { www: web }
`,
      'org.zone': ZONE_FILE,
    },
    `windrose.yaml:1:29: geo.networks[0].prefix: "10.300.0.0/16" is not a prefix
    geo: { networks: [{ prefix: 10.300.0.0/16, sites: [far] }] }
                                ^^^^^^^^^^^^^
    for example 10.20.0.0/16 or "2001:db8::/32"
windrose.yaml:1:52: geo.networks[0].sites[0]: there is no site "far"
    geo: { networks: [{ prefix: 10.300.0.0/16, sites: [far] }] }
                                                       ^^^
    did you mean "fra"?`,
  ],
  [
    'a prefix instead of a network, and a file that is missing',
    {
      'windrose.yaml': `geo: { networks: [10.0.0.0/8, more.yaml] }
sites:
  fra: { at: [50.11, 8.68] }
  iad: { at: [38.95, -77.45] }
services:
  web:
    policy: failover
    pools: { fra: [192.0.2.1], iad: [192.0.2.2] }
zones:
  example.org:
    records: org.zone
    steer: { www: web }
`,
      'org.zone': ZONE_FILE,
    },
    `windrose.yaml:1:19: geo.networks[0]: cannot read 10.0.0.0/8: no such file
    geo: { networks: [10.0.0.0/8, more.yaml] }
                      ^^^^^^^^^^
    for a prefix write { prefix: PREFIX, sites: [SITE] }
windrose.yaml:1:31: geo.networks[1]: cannot read more.yaml: no such file
    geo: { networks: [10.0.0.0/8, more.yaml] }
                                  ^^^^^^^^^`,
  ],
  [
    'mistakes in a file',
    {
      'windrose.yaml': `geo:
  networks:
    - { prefix: 10.20.0.0/16, sites: [fra] }
    - geo/more.yaml
sites:
  fra: { at: [50.11, 8.68] }
  iad: { at: [38.95, -77.45] }
services:
  web:
    policy: failover
    pools: { fra: [192.0.2.1], iad: [192.0.2.2] }
zones:
  example.org:
    records: org.zone
    steer: { www: web }
`,
      'org.zone': ZONE_FILE,
      'geo/more.yaml': `# offices
- { prefix: 10.20.0.0/16, sites: [iadd] }
- { prefix: 10.21.0.0/33, sites: [iad] }
`,
    },
    `geo/more.yaml:2:13: [0].prefix: 10.20.0.0/16 is listed twice
    - { prefix: 10.20.0.0/16, sites: [iadd] }
                ^^^^^^^^^^^^
    first at windrose.yaml:3:17
geo/more.yaml:2:35: [0].sites[0]: there is no site "iadd"
    - { prefix: 10.20.0.0/16, sites: [iadd] }
                                      ^^^^
    did you mean "iad"?
geo/more.yaml:3:13: [1].prefix: "10.21.0.0/33" is not a prefix
    - { prefix: 10.21.0.0/33, sites: [iad] }
                ^^^^^^^^^^^^
    for example 10.20.0.0/16 or "2001:db8::/32"`,
  ],
  [
    'mistakes in the shape of a file',
    {
      'windrose.yaml': `geo: { networks: [geo/more.yaml, geo/other.yaml] }
sites:
  fra: { at: [50.11, 8.68] }
  iad: { at: [38.95, -77.45] }
services:
  web:
    policy: failover
    pools: { fra: [192.0.2.1], iad: [192.0.2.2] }
zones:
  example.org:
    records: org.zone
    steer: { www: web }
`,
      'org.zone': ZONE_FILE,
      'geo/more.yaml': `- { prefix: 10.20.0.0/16, site: [iad] }
`,
      'geo/other.yaml': `a: 1
`,
    },
    `geo/more.yaml:1:27: [0]: unknown key "site"
    - { prefix: 10.20.0.0/16, site: [iad] }
                              ^^^^
    did you mean "sites"?
geo/other.yaml:1:1: expected a list of networks
    a: 1
    ^
    for example [{ prefix: 10.20.0.0/16, sites: [fra] }]`,
  ],
  [
    'databases that are of no use',
    {
      'windrose.yaml': `geo: { databases: [org.zone, none.mmdb] }
sites:
  fra: { at: [50.11, 8.68] }
  iad: { at: [38.95, -77.45] }
services:
  web:
    policy: failover
    pools: { fra: [192.0.2.1], iad: [192.0.2.2] }
zones:
  example.org:
    records: org.zone
    steer: { www: web }
`,
      'org.zone': ZONE_FILE,
    },
    `windrose.yaml:1:20: geo.databases[0]: geo database org.zone: not an MMDB file, or truncated; download it again in the .mmdb format
    geo: { databases: [org.zone, none.mmdb] }
                       ^^^^^^^^
windrose.yaml:1:30: geo.databases[1]: geo database none.mmdb: no such file; check the path under geo.databases
    geo: { databases: [org.zone, none.mmdb] }
                                 ^^^^^^^^^`,
  ],
]

describe('the geography', () => {
  test.each(MISTAKES)('reports %s', async (_mistake, files, listing) => {
    expect(await listProblems(files)).toBe(listing)
  })

  test('the geography has the networks of the configuration and then those of its files, in order', async () => {
    const { configuration, problems } = await readWritten({
      'windrose.yaml': `sites: { fra: {}, iad: {} }
geo:
  networks:
    - { prefix: 10.20.0.0/16, sites: [fra], comment: office }
    - geo/more.yaml
    - { prefix: 192.0.2.1, sites: [iad, fra] }
`,
      'geo/more.yaml': '- { prefix: "2001:db8::/32", sites: [iad] }\n',
    })
    expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
    expect(configuration?.geo.rules).toEqual([
      { prefix: readPrefix('10.20.0.0/16')?.prefix, sites: [0], comment: 'office' },
      { prefix: readPrefix('2001:db8::/32')?.prefix, sites: [1], comment: '' },
      { prefix: readPrefix('192.0.2.1/32')?.prefix, sites: [1, 0], comment: '' },
    ])
    expect(configuration?.files.map((file) => file.replace(/^.*windrose-config-[^/]*/, ''))).toEqual([
      '/windrose.yaml',
      '/geo/more.yaml',
    ])
  })

  test('a network has the location of the first of its sites that has one', async () => {
    const { configuration } = await readWritten({
      'windrose.yaml': `sites: { office: {}, fra: { at: [50, 8] }, iad: { at: [39, -77] } }
geo: { networks: [{ prefix: 10.20.0.0/16, sites: [office, fra, iad] }] }
`,
    })
    expect(configuration?.geo.rules).toMatchObject([{ at: { latitude: 50, longitude: 8 } }])
  })

  test('a file of networks without any text, as a failed export leaves it, gets a warning', async () => {
    const { problems } = await readWritten({ 'windrose.yaml': 'geo: { networks: [more.yaml] }\n', 'more.yaml': '' })
    expect(problems).toContainEqual(
      expect.objectContaining({ severity: 'warning', message: 'geo.networks[0]: more.yaml is empty' }),
    )
  })

  test('a file of networks may be empty', async () => {
    const { configuration } = await readWritten({
      'windrose.yaml': 'geo: { networks: [more.yaml] }\n',
      'more.yaml': '# none\n',
    })
    expect(configuration?.geo.rules).toEqual([])
  })
})

test('reads a long list, and reports problems at their position', async () => {
  const lines = Array.from({ length: 5_000 }, (_, i) => `- { prefix: 20.${i >> 8}.${i & 255}.0/24, sites: [fra] }`)
  const files = (more: string): WrittenFiles => ({
    'windrose.yaml': 'geo: { networks: [nets] }\nsites: { fra: { country: DE }, iad: { country: US } }\n',
    nets: `# made by a program\n${lines.join('\n')}\n${more}`,
  })
  const { configuration } = await readWritten(files('- prefix: "2001:db8::/32"\n  sites: [iad]\n  until: 2099-01-01\n'))
  expect(configuration!.geo.rules).toHaveLength(5_001)
  expect(configuration!.geo.rules.at(-1)).toMatchObject({ sites: [1], until: Date.parse('2099-01-01') })
  expect(await listProblems(files('- { prefix: 20.0.1.0/24, sites: [fra] }\n'))).toContain(
    'nets:5002:13: [5000].prefix: 20.0.1.0/24 is listed twice',
  )
  expect(await listProblems(files('- { prefix: 10.0.0.0/8, site: [fra] }\n'))).toContain(
    'nets:5002:25: [5000]: unknown key "site"',
  )
})

test('recommends a file of its own for a long list', async () => {
  const list = (length: number): string =>
    Array.from({ length }, (_, i) => `{ prefix: 20.${i >> 8}.${i & 255}.0/24, sites: [fra] }`).join(', ')
  const problems = (length: number): Promise<string> =>
    listProblems({ 'windrose.yaml': `geo: { networks: [${list(length)}] }\nsites: { fra: { country: DE } }\n` })
  expect(await problems(1_000)).not.toContain('networks in this file')
  expect(await problems(10_000)).toContain('10000 networks in this file make every check and reload slow')
})

test('a list of more than 16 MiB is valid, and its last entry gets a warning at its line', async () => {
  const comment = 'x'.repeat(17_000)
  const list = Array.from({ length: 1000 }, (_, i) => `- { prefix: "2001:db8:${i}::/48", sites: [fra] } # ${comment}\n`)
  const { configuration, problems } = await readWritten({
    'windrose.yaml': 'geo: { networks: [nets.yaml] }\nsites: { fra: { country: DE } }\n',
    'nets.yaml': `${list.join('')}- { prefix: 10.20.0.1/16, sites: [fra] }\n`,
  })
  expect(configuration!.geo.rules).toHaveLength(1001)
  expect(problems.at(-1)).toMatchObject({
    message: expect.stringMatching(/^\[1000\]\.prefix: .* has bits set/),
    position: { line: 1001, column: 13 },
  })
})

test('accepts an expired entry, and refuses a time without a zone', async () => {
  const written = (until: string) =>
    `geo: { networks: [{ prefix: 10.0.0.0/8, sites: [fra], until: ${until} }] }\nsites: { fra: { country: DE } }\n`
  expect(await listProblems(written('2020-01-01'))).not.toContain('until:')
  expect(await listProblems(written('"2099-01-01T10:00"'))).toContain('add the time zone')
})
