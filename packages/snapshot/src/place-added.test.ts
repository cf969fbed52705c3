import { nameKey, readName } from '@windrose/dns'
import { readAddress } from '@windrose/ip'
import { linkZones } from '@windrose/zone'
import { readWritten } from '../../config/src/testing/written-configuration.ts'
import { AliasEndpoints } from './alias/alias-endpoints.ts'
import { mergeEndpoints } from './merge-endpoints.ts'

test.each([
  ['inherits', undefined],
  ['names', 'all'],
])(
  'private addresses of sources and aliases get vantages only from the check itself: it %s them',
  async (check, ofPrivate) => {
    const { configuration } = await readWritten(`sites: { ams: { country: NL } }
check_defaults: { vantages: all }
checks: { inherits: { type: http }, names: { type: http, vantages: all } }
services: { web: { policy: all, checks: [${check}], pools: { ams: [{ alias: group.example }] } } }
`)
    const added = ['10.0.0.1', '192.0.2.1'].map((address) => ({ service: 'web', site: 'ams', source: 'api', address }))
    const addresses = { ipv4: ['10.0.0.2', '192.0.2.2'].map((text) => readAddress(text)), ipv6: [], ttl: 7 }
    const resolved = new Map([[nameKey(readName('group.example.')), addresses]])
    const aliases = new AliasEndpoints(configuration).expand(linkZones([]), resolved)
    const { probeTargets, endpoints } = mergeEndpoints(configuration, added, aliases).configuration
    const targets = [...probeTargets, ...endpoints.flatMap(({ probes = [] }) => probes)]
    const vantages = Object.fromEntries(
      targets.map((target) => [target.connectTo ?? target.address, target.check.vantages]),
    )
    expect(vantages).toMatchObject({
      '10.0.0.1': ofPrivate,
      '10.0.0.2': ofPrivate,
      '192.0.2.1': 'all',
      '192.0.2.2': 'all',
    })
  },
)

test('the weights of a source split the clients, for as long as it lists them', async () => {
  const { configuration } = await readWritten(`sites: { ams: { country: NL }, iad: { country: US } }
services: { web: { policy: nearest, pools: { ams: [192.0.2.1], iad: [198.51.100.1] } } }
`)
  let last: ReturnType<typeof mergeEndpoints> | undefined
  const formWith = (...added) => {
    const listed = added.map((fields) => ({ service: 'web', site: 'ams', source: 'api', ...fields }))
    last = mergeEndpoints(configuration, listed, new Map(), last)
    return last.configuration.services[0].answers
  }
  expect([formWith({ address: '192.0.2.2', weight: 99 }), formWith({ address: '192.0.2.2' })]).toEqual([1, Infinity])
})
