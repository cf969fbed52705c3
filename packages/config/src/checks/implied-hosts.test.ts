import { findFront, leavesOf, makeProbeTarget, OWN_HOST } from '@windrose/health'
import { readWritten } from '../testing/written-configuration.ts'
import { makeSourceTarget } from './implied-hosts.ts'

async function compile(check, steer, api = '192.0.2.2') {
  const { configuration, problems } = await readWritten({
    'windrose.yaml': `sites: { fra: { country: DE } }
checks: { web: { ${check} }, other: { type: tcp, port: 1 } }
services:
  web: { policy: all, checks: [web], pools: { fra: [192.0.2.1] } }
  api: { policy: all, checks: [${api === '192.0.2.2' ? 'other' : 'web'}], pools: { fra: [${api}] } }
  outer: { policy: all, pools: { fra: { service: web } } }
zones: { example.org: { records: z.zone, steer: { ${steer} } } }`,
    'z.zone': '$TTL 1h\n@ SOA ns.example.net. hostmaster 1 1h 15m 1w 30s\n@ NS ns.example.net.\n',
  })
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  return configuration
}

test.each([
  ['type: https', 'www: web, api: api', ['www.example.org', OWN_HOST]],
  ['type: https', 'www: outer', ['www.example.org', OWN_HOST]],
  ['type: https', '"*": web, "@": web, _x: web', ['example.org', 'www.example.org', OWN_HOST]],
  ['type: https', 'd: web, c: web, b: web, a: web', ['a.example.org', 'b.example.org', 'c.example.org', OWN_HOST]],
  ['type: https', 'a: web, b: web, www: web, "@": web', ['example.org', 'www.example.org', 'a.example.org', OWN_HOST]],
  ['type: https', '"*": web, x: web', ['x.example.org', 'www.example.org', OWN_HOST]],
  ['type: https', 'api: api', undefined],
  ['type: https, host: a.example.net', 'www: web', undefined],
  ['type: https, headers: { Host: a.example.net }', 'www: web', undefined],
  ['type: https, port: 8443', 'www: web', ['www.example.org', OWN_HOST]],
  ['type: http', 'www: web', ['www.example.org', OWN_HOST]],
  ['type: http, port: 8080', 'www: web', undefined],
])('the check { %s } with the names { %s } asks for %j, and keeps its id', async (check, steer, hosts) => {
  const { probeTargets, checks } = await compile(check, steer)
  expect(probeTargets[0].check.impliedHosts).toEqual(hosts)
  const idWith = (variant) => makeProbeTarget('192.0.2.1', 'ipv4', variant).id
  expect([probeTargets[0].id, idWith(probeTargets[0].check)]).toEqual([idWith(checks[0]), idWith(checks[0])])
})

const BOTH = 'www: web, api: api'

function makeTarget(configuration, address, routedHost, joinRule = configuration.joinRules[0]) {
  const target = { address, family: 'ipv4', check: configuration.checks[0] }
  return makeSourceTarget(configuration, joinRule, target, routedHost)
}

test.each([
  ['type: https', [OWN_HOST, 'www.example.org', 'api.example.org']],
  ['type: http', [OWN_HOST]],
])('with { %s }, each service at one address has a target of its own, behind a common front', async (check, shared) => {
  const { probeTargets, endpoints, checks } = await compile(check, BOTH, '192.0.2.1')
  expect(probeTargets.map(({ check }) => [check.application, check.impliedHosts])).toEqual([
    ['web', ['www.example.org', ...shared]],
    ['api', ['api.example.org', ...shared]],
  ])
  const ids = probeTargets.map(({ id }) => [id])
  expect(endpoints.map(({ targets }) => targets)).toEqual(ids)
  expect(endpoints.map(({ rule }) => leavesOf(rule).map(({ target }) => target))).toEqual(ids)
  for (const front of probeTargets.map(findFront)) {
    expect(front.id).toBe(makeProbeTarget('192.0.2.1', 'ipv4', checks[0]).id)
    expect(front.check.impliedHosts ?? [OWN_HOST]).toEqual(shared)
  }
})

test.each(['type: https, port: 8443', 'type: https, passive_when: { status: [503] }'])(
  'with { %s }, services share a target that asks for its address first',
  async (check) => {
    const configuration = await compile(check, BOTH, '192.0.2.1')
    expect(configuration.probeTargets.map(({ check }) => check.impliedHosts)).toEqual([
      [OWN_HOST, 'www.example.org', 'api.example.org'],
    ])
    const { impliedHosts, isRouted } = makeTarget(configuration, '192.0.2.9', 'shop.example.com').check
    expect([impliedHosts, isRouted]).toEqual([[OWN_HOST, 'shop.example.com'], undefined])
  },
)

test('a service without names takes no turns', async () => {
  const { probeTargets } = await compile('type: https', 'www: web', '192.0.2.1')
  expect(probeTargets.map(({ check }) => check.impliedHosts)).toEqual([['www.example.org', OWN_HOST]])
})

test('sources of services with a common check share a front, unless that is the target of one service', async () => {
  const configuration = await compile('type: http', BOTH, '192.0.2.3')
  const findFronts = (address) =>
    configuration.joinRules.slice(0, 2).map((rule) => findFront(makeTarget(configuration, address, undefined, rule)).id)
  const { id } = makeProbeTarget('192.0.2.9', 'ipv4', configuration.checks[0])
  expect(findFronts('192.0.2.9')).toEqual([id, id])
  const [front, other] = findFronts('192.0.2.1')
  expect(other).toBe(front)
  expect(front).not.toBe(configuration.probeTargets[0].id)
})

test('the endpoint of a source asks for a steered name, or for its routed host under the same id', async () => {
  const configuration = await compile('type: https', 'www: web')
  expect(makeTarget(configuration, '192.0.2.9').check.impliedHosts).toEqual(['www.example.org', OWN_HOST])
  const ofCopy = { ...configuration.joinRules[0], host: 'shop.example.org' }
  const [plain, routed] = [undefined, 'shop.example.com'].map((host) =>
    makeTarget(configuration, '192.0.2.9', host, ofCopy),
  )
  expect(routed.check).toEqual({ ...plain.check, impliedHosts: ['shop.example.com', OWN_HOST], isRouted: true })
  expect(routed.id).toBe(plain.id)
})
