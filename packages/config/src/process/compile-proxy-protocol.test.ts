import { formatPrefix } from '@windrose/ip'
import { listProblems, readWritten } from '../testing/written-configuration.ts'
import { ROOT_SERVERS } from './root-servers.ts'

const withProxy = (listen: string, from = '[127.0.0.1]') => `zones: {}
listen: [127.0.0.1:5300, "[::]:5300"]
server: { proxy_protocol: { listen: ${listen}, from: ${from} } }
`
const listOf = (length: number, item: (i: number) => string) =>
  JSON.stringify(Array.from({ length }, (_, i) => item(i)))

test('listeners for the PROXY protocol come beside the ordinary ones', async () => {
  const { configuration } = await readWritten(withProxy('[127.0.0.1:5301]', '[127.0.0.1, "2001:db8::/32"]'))
  expect(configuration!.listen).toHaveLength(2)
  expect(configuration!.proxyProtocol!.listen).toEqual([{ address: '127.0.0.1', family: 4, port: 5301 }])
  expect(configuration!.proxyProtocol!.from.map(formatPrefix)).toEqual(['127.0.0.1/32', '2001:db8::/32'])
})

test.each([
  ['an address without a port', withProxy('[127.0.0.1]'), /proxy_protocol\.listen\[0\]: needs a port/],
  ['port 0', withProxy('[127.0.0.1:0]'), /needs a port other than 0/],
  ['an ordinary listener', withProxy('[127.0.0.1:5300]'), /127\.0\.0\.1:5300 is taken by "listen"/],
  ['an address under an ordinary wildcard', withProxy('["[::1]:5300"]'), /is taken by "listen"/],
  ['a wildcard over an ordinary listener', withProxy('[0.0.0.0:5300]'), /is taken by "listen"/],
  ['an address twice', withProxy('[127.0.0.1:5301, 127.0.0.1:5301]'), /listen\[1\]: .* overlaps with an earlier/],
  ['the address of the control API', withProxy('[127.0.0.1:8053]'), /control\.listen: 127\.0\.0\.1:8053 is taken/],
  ['no listener', withProxy('[]'), /proxy_protocol\.listen: /],
  ['17 listeners', withProxy(listOf(17, (i) => `127.0.0.1:${6000 + i}`)), /proxy_protocol\.listen: .*16/],
  ['no proxy', withProxy('[127.0.0.1:5301]', '[]'), /proxy_protocol\.from: /],
  ['a name as a proxy', withProxy('[127.0.0.1:5301]', '[dnsdist]'), /from\[0\]: "dnsdist" is not a prefix/],
  [
    '1,001 proxies',
    withProxy(
      '[127.0.0.1:5301]',
      listOf(1001, () => '::1'),
    ),
    /proxy_protocol\.from: .*1,?000/,
  ],
])('server.proxy_protocol with %s is refused', async (_, text, message) => {
  expect((await readWritten(text)).configuration).toBeUndefined()
  expect(await listProblems(text)).toMatch(message)
})

test('trusting every sender is a warning, unless the listeners are on loopback', async () => {
  expect(await listProblems(withProxy('[192.0.2.53:5301]', '[0.0.0.0/0]'))).toMatch(/warning: .* claim any address/)
  expect(await listProblems(withProxy('[127.0.0.1:5301]', '[0.0.0.0/0]'))).not.toContain('claim any address')
})

test('a listener is refused if no network of "from" has its family', async () => {
  const both = '[127.0.0.1:5301, "[::1]:5301"]'
  expect(await listProblems(withProxy(both))).toMatch(/\d: server.*listen\[1\]: \[::1\]:5301 drops .* no IPv6 network/)
  expect(await listProblems(withProxy(both, '["::1"]'))).toMatch(/\d: server.*listen\[0\]: .* no IPv4 network/)
  expect(await listProblems(withProxy(both, '[127.0.0.1, "::1"]'))).not.toContain('drops every query')
})

describe('a server that listens on loopback only', () => {
  const onLoopback = (health: string) => `zones: {}\nlisten: 127.0.0.1:5300\nhealth: ${health}\n`
  const WARNING = 'health.control is off'

  test('a server behind a proxy keeps the default of health.control', async () => {
    const proxy = 'server: { proxy_protocol: { listen: [127.0.0.1:5301], from: [127.0.0.1] } }'
    const text = onLoopback('{ stores: [redis://a, redis://b] }') + proxy
    expect((await readWritten(text)).configuration!.health.control).toEqual(ROOT_SERVERS)
    expect(await listProblems(text)).not.toContain(WARNING)
  })

  test.each([
    '[redis://db.example.net]',
    '[redis://127.0.0.1, "rediss://[2001:db8::1]:6380"]',
    '["redis+sentinel://localhost,192.0.2.1/main"]',
    '[redis://127.example.net]',
  ])('the stores %s cause a warning that health.control is off', async (stores) => {
    expect(await listProblems(onLoopback(`{ stores: ${stores} }`))).toContain(WARNING)
  })

  test.each([
    '{}',
    '{ stores: [redis://127.0.0.2, redis://localhost, "redis://[::1]:6380"] }',
    '{ stores: [redis://db.example.net], control: [] }',
    '{ stores: [redis://db.example.net], control: ["192.0.2.1:53"] }',
  ])('the health settings %s cause no warning about health.control', async (health) => {
    expect(await listProblems(onLoopback(health))).not.toContain(WARNING)
  })
})
