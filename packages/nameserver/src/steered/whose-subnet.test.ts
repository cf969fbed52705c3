import { buildPrefixList, readPrefix } from '@windrose/ip'
import { Fixture, type FixtureSource, lines, scope } from '../testing/fixture.ts'

const SOURCE: FixtureSource = {
  zones: { 'example.org.': '' },
  steer: { 'www.example.org.': 'web', 'same.example.org.': 'same' },
  services: {
    web: { pools: { fra: ['203.0.113.1'], iad: ['203.0.113.2'] } },
    same: { pools: { fra: ['203.0.113.1'], iad: ['203.0.113.2'] }, policy: 'consistent' },
  },
  clients: { '80.0.0.0/8': ['fra'], '81.0.0.0/8': ['iad'] },
}

const IN_FRANKFURT = '203.0.113.1'
const IN_ASHBURN = '203.0.113.2'

function answer(server: Fixture, name: string, from: string, ecs = '81.1.2.0/24') {
  const response = server.ask(`${name}.example.org. A`, { from, ecs })
  return [lines(response.answers)[0]!.split(' ').at(-1), scope(response)]
}

test('client subnets are used only from listed resolvers; from others the option is ignored', () => {
  const subnetResolvers = buildPrefixList(['80.0.53.0/24', '2600:53::/32'].map((text) => readPrefix(text)!.prefix))
  const server = new Fixture({ ...SOURCE, settings: { subnetResolvers } })
  expect(answer(server, 'www', '80.0.53.1')).toEqual([IN_ASHBURN, 8])
  expect(answer(server, 'www', '2600:53::1')).toEqual([IN_ASHBURN, 8])
  expect(answer(server, 'www', '80.0.54.1')).toEqual([IN_FRANKFURT, undefined])
  // The value of an ignored option is not checked.
  expect(server.ask('www.example.org. A', { from: '80.0.54.1', ecs: '1/33/0/0102030405' }).rcode).toBe(0)
  expect(server.ask('www.example.org. A', { from: '80.0.53.1', ecs: '1/33/0/0102030405' }).rcode).toBe(1)
})

test('a service may locate clients by their resolver: the answer is then valid for all its clients, with scope 0', () => {
  const server = new Fixture(SOURCE)
  const { snapshot } = server
  const services = snapshot.services.map((service) => ({ ...service, byResolver: true as const }))
  expect(answer(server, 'www', '80.0.0.53')).toEqual([IN_ASHBURN, 8])
  expect(answer(server, 'same', '80.0.0.53')[1]).toBe(24)
  server.runtime.take({ ...snapshot, services })
  expect(answer(server, 'www', '80.0.0.53')).toEqual([IN_FRANKFURT, 0])
  expect(answer(server, 'www', '81.0.0.53', '80.1.2.0/24')).toEqual([IN_ASHBURN, 0])
  const answers = ['82.0.1.0/24', '82.0.2.0/24', '82.0.3.0/24', '82.0.4.0/24', '82.0.5.0/24', '82.0.6.0/24'].map(
    (ecs) => answer(server, 'same', '80.0.0.53', ecs).join(),
  )
  expect(new Set(answers).size).toBe(1)
  expect(answers[0]).toMatch(/,0$/)
})
