import { imported } from './testing/imported.ts'

const ZONE = '@ SOA ns1 hostmaster 1 7200 1800 86400 60\n@ NS ns1\nns1 A 192.0.2.53\n'
const MAP = 'maps => { world => { datacenters => [fra, iad], nets => { 10.0.0.0/8 => [iad, fra] } } }'
const TWO = '192.0.2.1, 192.0.2.2'
const THREE = '192.0.2.1, 192.0.2.2, 192.0.2.3'

test.each([
  ['geoip', THREE, 'move_all'],
  ['geoip', TWO, undefined],
  ['metafo', THREE, undefined],
])('a resource of %s with the addresses %s gets below_panic: %s', async (plugin, addresses, expected) => {
  const [map, order] = plugin === 'geoip' ? [MAP, 'map => world'] : ['', 'datacenters => [fra, iad]']
  const resource = `shop => { ${order}, dcmap => { fra => [${addresses}], iad => 198.51.100.1 } }`
  const config = `plugins => { ${plugin} => { ${map} resources => { ${resource} } } }`
  const { services } = await imported('gdnsd', { config, 'zones/example.com': `${ZONE}www 60 DYNA ${plugin}!shop\n` })
  expect({ below_panic: undefined, ...services['shop'] }).toMatchObject({
    below_panic: expected,
    pools: { iad: ['198.51.100.1'] },
  })
})
