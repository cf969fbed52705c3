import type { Step } from '@windrose/steering'
import { listProblems, readWritten, ZONE_FILE } from '../testing/written-configuration.ts'

/** Settings that a real installation writes only once: pools for several services, and named areas. */
const written = (more = '') => ({
  'windrose.yaml': `x-defaults: &defaults
  ttl: 20s
  pools: &pools
    fra: [192.0.2.1]
    iad: [192.0.2.2]
${more}
geo:
  areas:
    benelux: [country:BE, country:NL, country:LU]
sites:
  fra: { country: DE }
  iad: { country: US }
services:
  web: { <<: *defaults, policy: weighted }
  api:
    <<: *defaults
    ttl: 10s
    policy:
      - geo:
          areas:
            country:KP: nodata
            benelux: { sites: [fra], fence: on }
            country:LU: [iad]
            default: []
health: { vantages: { eu: { areas: [benelux, DE] } } }
zones: { example.org: { records: zone, steer: { www: web, api: api } } }
`,
  zone: ZONE_FILE,
})

test('services can share settings, and named areas work wherever an area can be written', async () => {
  const { configuration, problems } = await readWritten(written())
  expect(problems.map(({ message }) => message)).toEqual([expect.stringContaining('resolvers may keep "nodata"')])
  const [web, api] = configuration!.services
  expect([web!.ttl.max, api!.ttl.max]).toEqual([20, 10])
  expect(api!.pools.map(({ siteName }) => siteName)).toEqual(['fra', 'iad'])
  const [geo] = api!.steps as [Extract<Step, { kind: 'geo' }>]
  expect(geo.areas).toEqual([
    { label: 'default', tiers: [], fence: false },
    { label: 'country:KP', tiers: [], fence: true },
    { label: 'benelux', tiers: [[0]], fence: true },
    // An area that the step lists itself takes precedence over the same one in a named area.
    { label: 'country:LU', tiers: [[1]], fence: false },
  ])
  const table = configuration!.geo.mapSpecs[api!.clientMap]!.areas![0]!
  expect(table.map(({ of, area }) => ['country' in of && of.country, area])).toEqual([
    ['KP', 1],
    ['BE', 2],
    ['NL', 2],
    ['LU', 3],
  ])
  expect(configuration!.health.vantages[0]!.areas).toEqual(['BE', 'NL', 'LU', 'DE'])
})

test('reports a mistake in shared settings where they are written', async () => {
  expect(await listProblems(written('  panci: 0.3'))).toContain(`windrose.yaml:6:3: services.web: unknown key "panci"
    panci: 0.3
    ^^^^^
    did you mean "panic"?`)
})

test.each([
  ['benelux: [BE]', 'geo.areas.benelux[0]: "BE" is not an area'],
  ['europe: [country:BE]', 'geo.areas.europe: "europe" is a reserved name'],
  ['benelux: [country:BE, default]', 'geo.areas.benelux[1]: "default" stands for all other clients'],
  ['benelux: [city:BE/Gent]', 'there is no area "city:BE/Gent"'],
])('refused in geo.areas: %s', async (area, message) => {
  const files = written()
  const text = files['windrose.yaml'].replace('benelux: [country:BE, country:NL, country:LU]', area)
  expect(await listProblems({ ...files, 'windrose.yaml': text })).toContain(message)
})
