import { makeProbeTarget, OWN_HOST } from '@windrose/health'
import { readWritten } from '../testing/written-configuration.ts'
import { checkForSource } from './implied-hosts.ts'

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
  ['type: http', 'www: web', undefined],
])('the check { %s } with the names { %s } asks for %j, and keeps its id', async (check, steer, hosts) => {
  const { probeTargets, checks } = await compile(check, steer)
  expect(probeTargets[0].check.impliedHosts).toEqual(hosts)
  const idWith = (one) => makeProbeTarget('192.0.2.1', 'ipv4', one).id
  expect([probeTargets[0].id, idWith(probeTargets[0].check)]).toEqual([idWith(checks[0]), idWith(checks[0])])
})

test('a target that two services share asks for its address first', async () => {
  const { probeTargets, checks, joinRules } = await compile('type: https', 'www: web, api: api', '192.0.2.1')
  expect(probeTargets.map(({ check }) => check.impliedHosts)).toEqual([
    [OWN_HOST, 'www.example.org', 'api.example.org'],
  ])
  const ofSource = checkForSource(checks[0], joinRules[0], 'shop.example.com')
  expect([ofSource.impliedHosts, ofSource.isRouted]).toEqual([[OWN_HOST, 'shop.example.com'], undefined])
})

test('the endpoint of a source asks for a steered name, or for its routed host under the same id', async () => {
  const { checks, joinRules } = await compile('type: https', 'www: web')
  expect(checkForSource(checks[0], joinRules[0], undefined).impliedHosts).toEqual(['www.example.org', OWN_HOST])
  const ofCopy = { ...joinRules[0], host: 'shop.example.org' }
  const [plain, routed] = [undefined, 'shop.example.com'].map((host) => checkForSource(checks[0], ofCopy, host))
  expect(routed).toEqual({ ...plain, impliedHosts: ['shop.example.com', OWN_HOST], isRouted: true })
  expect(makeProbeTarget('192.0.2.9', 'ipv4', routed).id).toBe(makeProbeTarget('192.0.2.9', 'ipv4', plain).id)
})
