import { readWritten, ZONE_FILE } from '../testing/written-configuration.ts'
import { servicesWithin } from './nest-services.ts'

const SITES = `sites:
  fra: { at: [50.11, 8.68], risk_groups: [isp-a] }
  iad: { at: [38.95, -77.45], risk_groups: [isp-a, power] }
  sin: { country: SG, risk_groups: [power] }
  gru: { country: BR }
`

async function read(services: string) {
  const { configuration, problems } = await readWritten(`${SITES}services:\n${services}`)
  return {
    configuration,
    errors: problems.filter(({ severity }) => severity === 'error').map(({ message, hint }) => `${message} (${hint})`),
  }
}

test('a pool may be another service, which may come later in the file and needs no site', async () => {
  const { configuration, errors } =
    await read(`  web: { policy: failover, pools: { eu: { service: web-eu }, fra: [192.0.2.1] } }
  web-eu: { policy: weighted, pools: { fra: [192.0.2.2], iad: { service: deep, weight: 3 } } }
  deep: { policy: weighted, pools: { iad: [192.0.2.3] } }
`)
  expect(errors).toEqual([])
  const [web, eu, deep] = configuration!.services
  expect(servicesWithin(web!).map(({ name }) => name)).toEqual(['web', 'web-eu', 'deep'])
  expect(web!.pools[0]).toMatchObject({ site: -1, siteName: 'eu', endpoints: [], nested: { weight: 1 } })
  expect(eu!.pools[1]).toMatchObject({ siteName: 'iad', nested: { service: { name: 'deep' }, weight: 3 } })
  expect(servicesWithin(deep!).length).toBe(1)
})

test('the services that depend on an endpoint are its own and all that contain it', async () => {
  const { configuration } =
    await read(`  web: { policy: failover, pools: { eu: { service: web-eu }, fra: [192.0.2.1] } }
  web-eu: { policy: weighted, pools: { fra: [192.0.2.2] } }
`)
  expect(configuration!.endpoints.map(({ servedBy }) => [...servedBy].sort())).toEqual([[0], [0, 1]])
})

test('refuses an unknown service, and a circular reference once for each service in it', async () => {
  const { errors } = await read(`  web: { policy: failover, pools: { eu: { service: web-ue } } }
  web-eu: { policy: failover, pools: { a: { service: loop } } }
  loop: { policy: failover, pools: { b: { service: web-eu } } }
  self: { policy: failover, pools: { c: { service: self } } }
`)
  expect(errors).toEqual([
    'services.web.pools.eu.service: there is no service "web-ue" (did you mean "web-eu"?)',
    'services.web-eu.pools.a.service: circular reference: loop -> web-eu -> loop (a service cannot contain itself)',
    'services.loop.pools.b.service: circular reference: web-eu -> loop -> web-eu (a service cannot contain itself)',
    'services.self.pools.c.service: circular reference: self -> self (a service cannot contain itself)',
  ])
})

test('refuses each pool that stands for itself, directly or through other pools', async () => {
  const { configuration, problems } = await readWritten(`${SITES}services:
  web: { policy: failover, pools: { fra: [192.0.2.1], sin: { service: web/sin }, iad: { service: web/fra } } }
  a: { policy: failover, pools: { fra: [192.0.2.2], iad: { service: b/iad }, sin: { service: b/iad } } }
  b: { policy: failover, on_all_down: b/fra, pools: { fra: [192.0.2.3], iad: { service: a/iad } } }
`)
  expect(configuration).toBeUndefined()
  expect(problems.map(({ message }) => message).filter((message) => message.includes('circular'))).toEqual([
    'services.web.pools.sin.service: circular reference: web/sin -> web/sin; this pool is never answered',
    'services.a.pools.iad.service: circular reference: a/iad -> b/iad -> a/iad; this pool is never answered',
    'services.b.pools.iad.service: circular reference: b/iad -> a/iad -> b/iad; this pool is never answered',
  ])
})

test.each([
  ['', [undefined, undefined, undefined, undefined]],
  ['distinct_by: site,', [0, 1, 2, 3]],
  // fra and sin share no risk, but each shares one with iad.
  ['distinct_by: risk_group,', [0, 0, 0, 3]],
])('%s groups endpoints so that an answer has one of each group', async (distinct, groups) => {
  const pools = 'pools: { fra: [192.0.2.1], iad: [192.0.2.2], sin: [192.0.2.3], gru: [192.0.2.4] }'
  const { configuration } = await read(`  web: { policy: weighted, ${distinct} ${pools} }\n`)
  expect(configuration!.services[0]!.pools.map(({ endpoints }) => endpoints[0]!.group)).toEqual(groups)
})

test.each([
  ['answers: 1, min_answers: 2', 'services.web.min_answers: min_answers (2) is above answers (1) (raise answers)'],
  ['answers: 2, policy: all', 'services.web.answers: "all" answers every endpoint (remove one of the two)'],
])('refused: %s', async (settings, error) => {
  const policy = settings.includes('policy') ? '' : 'policy: weighted,'
  const { errors } = await read(`  web: { ${policy} ${settings}, pools: { fra: [192.0.2.1, 192.0.2.2] } }\n`)
  expect(errors).toEqual([error])
})

test('marks the endpoints of a service with manual failback', async () => {
  const pools = 'pools: { fra: [192.0.2.1], iad: [192.0.2.2] }'
  const { configuration } = await read(
    `  web: { policy: [{ failover: { tiers: [iad, fra], failback: manual, trickle: 0.1 } }], ${pools} }\n`,
  )
  expect(configuration!.services[0]!.steps).toEqual([{ kind: 'failover', tiers: [[1], [0]], trickle: 0.1 }])
  expect(configuration!.endpoints.map(({ manualFailback }) => manualFailback)).toEqual([true, true])
})

const STEERED = (steer: string) => ({
  'windrose.yaml': `${SITES}services:
  web:
    policy: [{ geo: { areas: { country:DE: { sites: [fra], fence: on }, default: [iad, sin] } } }]
    on_all_down: sorry
    pools: { fra: [192.0.2.1], iad: [192.0.2.2], sin: { service: asia } }
  asia: { policy: weighted, on_all_down: web/iad, pools: { sin: [192.0.2.3] } }
  sorry: { policy: weighted, pools: { gru: [192.0.2.4] } }
zones: { example.org: { records: zone, steer: { ${steer} } } }
`,
  zone: ZONE_FILE,
})

test('a name may be steered to one site of a service, and fences still apply', async () => {
  const { configuration, zones, problems } = await readWritten(STEERED('www: web, fra-www: web/fra, sin-www: web/sin'))
  expect(problems).toEqual([])
  const [, , , fra, sin] = configuration!.services
  expect(zones[0]!.steered.map(({ service }) => service)).toEqual([0, 3, 4])
  expect(servicesWithin(sin!).map(({ name, pools }) => [name, pools.map(({ siteName }) => siteName)])).toEqual([
    ['web/sin', ['sin']],
    ['web', ['sin']],
    ['asia', ['sin', 'web/iad']],
    ['web', ['iad']],
  ])
  const part = fra!.pools[0]!.nested!.service
  expect(part.steps).toMatchObject([{ areas: [{ tiers: [] }, { tiers: [[0]], fence: true }] }])
  // The endpoint is the same one, with one verdict and one drain.
  expect(part.pools[0]!.endpoints[0]).toMatchObject({ index: 0, id: 'web/fra/192.0.2.1' })
  expect(configuration!.endpoints[0]!.servedBy).toContain(fra!.index)
})

test("on_all_down may name another service, whose endpoints do not count as the service's own", async () => {
  const { configuration } = await readWritten(STEERED('www: web'))
  const [web, , sorry] = configuration!.services
  expect(web).toMatchObject({ onAllDown: 'serve_all', pools: [{}, {}, {}, { isLastResort: true }] })
  expect(configuration!.endpoints[3]).toMatchObject({ service: sorry!.index, servedBy: [2, 0], lastResortOf: [0] })
})

test.each([
  [
    'www: web/gru',
    'zones["example.org"].steer.www: "web" has no pool at "gru" (its pools are at fra, iad, sin, sorry)',
  ],
  ['www: wbe/fra', 'zones["example.org"].steer.www: there is no service "wbe" (did you mean "web"?)'],
])('refused: %s', async (steer, error) => {
  const { problems } = await readWritten(STEERED(steer))
  expect(problems.map(({ message, hint }) => `${message} (${hint})`)).toContain(error)
})

test('refuses an unknown service in on_all_down, and a circular reference', async () => {
  const { errors } = await read(`  a: { policy: weighted, on_all_down: nodta, pools: { fra: [192.0.2.1] } }
  b: { policy: weighted, on_all_down: b, pools: { fra: [192.0.2.1] } }
`)
  expect(errors).toEqual([
    'services.a.on_all_down: there is no service "nodta" (did you mean "nodata"?)',
    'services.b.on_all_down: circular reference: b -> b (a service cannot contain itself)',
  ])
})

test('a name for a pool that does not exist is refused, also before a name for one that does', async () => {
  const { errors } = await read(`  web: { policy: failover, pools: { fra: [192.0.2.1] } }
zones: { gslb.example.com: { records: zone, steer: { one: web/iad, two: web/fra } } }
`)
  expect(errors).toContainEqual(expect.stringContaining('"web" has no pool at "iad"'))
})

test('warns that manual failback cannot hold a pool that is another service', async () => {
  const { problems } = await readWritten(`${SITES}services:
  eu: { policy: all, pools: { fra: [192.0.2.1] } }
  web: { policy: { failover: { failback: manual } }, pools: { fra: { service: eu }, iad: [192.0.2.2] } }\n`)
  expect(problems.filter(({ message }) => message.includes('failback'))).toMatchObject([
    { severity: 'warning', message: expect.stringContaining('cannot hold the pool fra') },
  ])
})
