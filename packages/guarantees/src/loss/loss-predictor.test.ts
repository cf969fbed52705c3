import { UP } from '@windrose/steering'
import { table } from '@windrose/steering/testing/fixtures'
import { readWritten, ZONE_FILE } from '../../../config/src/testing/written-configuration.ts'
import { LossPredictor } from './loss-predictor.ts'

test.each([
  ['is at no site', '', []],
  ['fails with the site of its check_address', ', check_address: 192.0.2.2', ['shop']],
  ['stays if no check asks its check_address', ', check_address: 192.0.2.2, checks: []', []],
])('a cname to a steered name %s', async (_, more, unserved) => {
  const { configuration } = await readWritten({
    'example.zone': ZONE_FILE,
    'windrose.yaml': `
sites: { fra: { at: [50, 9] }, iad: { at: [39, -77] } }
checks: { up: { type: tcp, port: 80 } }
services:
  lb: { policy: failover, checks: [up], pools: { fra: [192.0.2.1] } }
  shop: { policy: failover, checks: [up], pools: { iad: { endpoints: [{ cname: lb.example.org${more} }] } } }
zones: { example.org: { records: example.zone, steer: { lb: lb, shop: shop } } }
`,
  })
  const health = table(Array(2).fill(UP), 2)
  const prediction = new LossPredictor(configuration, { health, maps: [] }).predict({ how: 'failure', sites: [1] })
  expect(prediction.unserved.map(({ name }) => name)).toEqual(unserved)
})
