import { type AddressInfo, createServer } from 'node:net'
import { nameKey, readName } from '@windrose/dns'
import { readAddress } from '@windrose/ip'
import { ZONE } from '@windrose/server/testing/server'
import { openTeams, PLATFORM, SHOP, type TeamsFixture } from '@windrose/server/testing/teams'
import { createGeneration, findOutsideNetworks, withAliases } from '@windrose/snapshot'
import { findNetworkProblems } from './source-problems.ts'

let teams: TeamsFixture
beforeEach(async () => {
  teams = await openTeams([{ name: 'shop-ci', role: 'administer', team: 'shop' }])
})
afterEach(() => teams.close())

const origin = createServer((socket) => socket.destroy())
beforeAll(() => new Promise<void>((resolve) => origin.listen(0, '127.0.0.1', resolve)))
afterAll(() => origin.close())

const LIST = 'PUT /services/shop/pools/fra/sources/asg'
const present = () => teams.server.served.current.compiled.configuration
const probed = ({ probeTargets, endpoints }) =>
  [...probeTargets, ...endpoints.flatMap(({ probes = [] }) => probes)].map(
    ({ address, connectTo }) => connectTo ?? address,
  )

test("an address outside a team's networks is not probed, whoever lists it, and the response and the status say so", async () => {
  const { warnings } = (await teams.send('own', LIST, { endpoints: ['198.51.100.7', '203.0.113.1'] })).json()
  expect(warnings).toEqual([expect.stringContaining('203.0.113.1 is outside the networks of the team shop')])
  expect(probed(present())).toContain('198.51.100.7')
  expect(probed(present())).not.toContain('203.0.113.1')
  expect(findNetworkProblems(teams.server.served)).toMatchObject([{ subject: 'shop' }])
})

test('only a well-formed address is said to be outside the networks of a team', () => {
  const isOutside = (address) => findOutsideNetworks(present().teams[0], address) !== undefined
  expect(['203.0.113.1', '198.51.100.7', '203.0.113'].map(isOutside)).toEqual([true, false, false])
})

test('a listed address is no longer probed after the grant shrinks, and the team can remove it', async () => {
  await teams.send('shop-ci', LIST, { endpoints: ['198.51.100.100'] })
  await teams.apply({ platform: PLATFORM.replace('198.51.100.0/25', '198.51.100.0/26') })
  expect(probed(present())).not.toContain('198.51.100.100')
  expect((await teams.send('shop-ci', LIST, { endpoints: ['198.51.100.7'], force: true })).statusCode).toBe(200)
  expect(findNetworkProblems(teams.server.served)).toEqual([])
})

test('a service that moves to a team keeps its lists', async () => {
  const line = '  cart: { policy: failover, checks: [tcp], pools: { fra: [198.51.100.30] } }\n'
  const withCart = (text: string) => text.replace('services:\n', `services:\n${line}`)
  await teams.apply({ platform: withCart(PLATFORM) })
  await teams.send('own', 'PUT /services/cart/pools/fra/sources/asg', { endpoints: ['198.51.100.31'] })
  await teams.apply({ shop: withCart(SHOP) })
  expect(probed(present())).toContain('198.51.100.31')
})

test("a team's token runs checks only in the plan of its own files, and only inside its networks", async () => {
  const platform = PLATFORM.replace('198.51.100.0/25', '198.51.100.0/25, 127.0.0.1/32')
  const shop = 'services:\n  shop: { policy: failover, pools: { fra: [127.0.0.1] } }\n'
  teams.server.lifecycle.run()
  await teams.apply({ platform, shop })
  await teams.send('own', LIST, { endpoints: ['127.0.0.2'] })
  const check = `own: { type: tcp, port: ${(origin.address() as AddressInfo).port} }`
  const files = { 'team.yaml': `checks: { ${check} }\n${shop.replace('pools', 'checks: [own], pools')}` }
  expect((await teams.send('shop-ci', 'POST /teams/shop/plan', { files })).json()).toMatchObject({
    checks: [{ passed: 1, failed: 0, notRun: 0 }],
  })
  const text = platform
    .replace('checks:\n', `checks:\n  ${check}\n`)
    .replace('services:\n', 'services:\n  new: { policy: failover, checks: [own], pools: { fra: [127.0.0.1] } }\n')
  const revision = { files: { 'windrose.yaml': text, 'gslb.zone': ZONE } }
  expect((await teams.send('shop-ci', 'POST /plan', { revision })).json()).toMatchObject({
    checks: [{ passed: 0, notRun: 1 }],
  })
})

describe('with an alias', () => {
  const withAlias = (more = '') => SHOP.replace('iad: [198.51.100.2]', `iad: [{ alias: lb.example${more} }]`)
  const resolved = (...texts: string[]) =>
    new Map([[nameKey(readName('lb.example.')), { ipv4: texts.map((text) => readAddress(text)), ipv6: [], ttl: 30 }]])

  test.each([[[]], [['203.0.113.1']], [['203.0.113.1', '198.51.100.7']]])(
    "neither a server nor a plan probes the name of a team's alias, or those of the addresses %j that are outside",
    async (addresses) => {
      await teams.apply({ shop: withAlias() })
      const { configured } = teams.server.served
      const aliases = addresses.length === 0 ? new Map() : resolved(...addresses)
      const { compiled, merged } = createGeneration(configured, aliases)
      for (const { configuration } of [compiled, withAliases(configured, aliases)]) {
        expect(probed(configuration).filter((address) => /^(lb|203|198.51.100.7$)/.test(address))).toEqual(
          addresses.slice(1),
        )
      }
      expect(merged.unprobed).toHaveLength(Math.min(1, addresses.length))
    },
  )

  test("a team's alias without checks may lead anywhere", async () => {
    await teams.apply({ shop: withAlias(', checks: []') })
    const { endpoints } = createGeneration(teams.server.served.configured, resolved('203.0.113.1')).compiled
      .configuration
    expect(endpoints.at(-1).endpoint.id).toBe('shop/iad/lb.example./203.0.113.1')
  })

  test("a team's alias of a steered name is not probed", async () => {
    await teams.apply({ shop: withAlias().replace('lb.example', 'www.gslb.example.com') })
    expect(probed(present())).not.toContain('www.gslb.example.com')
    expect(findNetworkProblems(teams.server.served)).toMatchObject([
      { message: expect.stringContaining('is not checked') },
    ])
  })

  test("a team's alias is not asked by name for the load of a site, unlike addresses and the platform's aliases", async () => {
    const platform = PLATFORM.replace(
      'capacity: 3000',
      'capacity: { value: 3000, source: { check: load, header: X-Load } }',
    )
      .replace('checks:\n', 'checks:\n  load: { type: http }\n')
      .replace('checks: [beat] }', 'checks: [beat, load] }')
      .replace(
        'iad: [192.0.2.2]',
        'iad: [{ address: 192.0.2.2, checks: [load] }, { alias: own.example, checks: [load] }]',
      )
    await teams.apply({ platform, shop: withAlias(', checks: [load]') })
    expect(probed(teams.server.served.configured.configuration)).toContain('lb.example')
    expect(probed(present())).not.toContain('lb.example')
    const { targets } = present().sites.find(({ name }) => name === 'iad').capacity.reported
    const asked = present().probeTargets.filter((target) => targets.some(({ id }) => id === target.id))
    expect([targets.length, asked.map(({ address }) => address).sort()]).toEqual([2, ['192.0.2.2', 'own.example']])
  })
})
