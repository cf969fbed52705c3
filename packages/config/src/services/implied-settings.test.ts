import { readWritten } from '../testing/written-configuration.ts'

async function compile(services) {
  const sites = 'sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }'
  const { configuration } = await readWritten(`${sites}\nservices: { ${services} }`)
  return configuration.services[0]
}

const CANARY = 'fra: [{ address: 192.0.2.1, weight: 99 }, 192.0.2.2], iad: [192.0.2.3]'
const BY_SITE = 'fra: [{ address: 192.0.2.1, weight: 9 }], iad: [192.0.2.3]'
const ALL = Number.POSITIVE_INFINITY

test.each([
  ['policy: nearest', CANARY, 1],
  ['policy: failover', CANARY, 1],
  ['policy: { failover: [[fra, iad]] }', BY_SITE, 1],
  ['policy: { failover: [[fra, iad]] }, distinct_by: site', BY_SITE, 1],
  ['policy: { geo: { areas: { "country:DE": [fra], default: [] } } }', BY_SITE, 1],
  ['policy: { geo: { areas: { "country:DE": { sites: [fra], policy: all }, default: [] } } }', CANARY, 1],
  ['policy: nearest', BY_SITE, ALL],
  ['policy: nearest', CANARY.replace('99', '0'), ALL],
  ['policy: nearest', CANARY.replace('weight: 99', 'weight: 99, standby: on'), ALL],
  ['policy: nearest', CANARY.replace('192.0.2.2', '"2001:db8::2"'), ALL],
  ['policy: [nearest, all]', CANARY, ALL],
  ['policy: nearest, answers: all', CANARY, ALL],
  ['policy: nearest, answers: 2', CANARY, 2],
  ['policy: nearest, min_answers: 2', CANARY, ALL],
])('with %s and the pools %s, an answer has up to %d addresses', async (keys, pools, answers) => {
  expect((await compile(`web: { ${keys}, pools: { ${pools} } }`)).answers).toBe(answers)
})

test('unequal weights count in a nested service too', async () => {
  const outer = 'web: { policy: failover, pools: { fra: { service: inner } } }'
  const { pools } = await compile(`${outer}, inner: { policy: nearest, pools: { ${CANARY} } }`)
  expect(pools[0].nested.service.answers).toBe(1)
})

test.each([
  ['fra: [192.0.2.1], iad: ["2001:db8::1"]', 'next_site'],
  ['fra: [192.0.2.1], iad: ["2001:db8::1"], sin: [192.0.2.3, "2001:db8::3"]', 'same_site'],
  ['fra: [192.0.2.1], iad: ["2001:db8::1"], sin: [{ cname: cdn.example.net }]', 'same_site'],
  ['fra: [192.0.2.1], iad: [192.0.2.2]', 'same_site'],
])('with the pools %s, missing_family is %s', async (pools, missingFamily) => {
  expect(await compile(`web: { policy: nearest, pools: { ${pools} } }`)).toMatchObject({ missingFamily })
})
