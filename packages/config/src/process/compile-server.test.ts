import { readWritten } from '../testing/written-configuration.ts'

async function checksOf(listen: string, keys: string): Promise<string> {
  const { configuration } = await readWritten(`listen: [${listen}]\nserver: { ${keys} }`)
  const { checkDelegationMs, checkDsMs, checksNameServers, impliedChecks } = configuration!.server
  return [
    checkDelegationMs && `delegation ${checkDelegationMs / 60_000}m${impliedChecks.delegation ? ' implied' : ''}`,
    checkDsMs && `ds ${checkDsMs / 60_000}m`,
    checksNameServers && `name servers${impliedChecks.nameServers ? ' implied' : ''}`,
  ]
    .filter(Boolean)
    .join(', ')
}

const BOTH = 'delegation 5m implied, name servers implied'
const proxyAt = (address: string): string => `proxy_protocol: { listen: ["${address}:5353"], from: [127.0.0.1] }`

test.each([
  ['0.0.0.0:53', '', BOTH],
  ['127.0.0.1:53, 192.0.2.53:5300', '', BOTH],
  ['127.0.0.1:53', proxyAt('192.0.2.53'), BOTH],
  ['127.0.0.1:53, "[::1]:53"', '', ''],
  ['127.0.0.1:53', proxyAt('127.0.0.1'), ''],
  ['127.0.0.1:53', 'check_delegation: 1h, check_name_servers: on', 'delegation 60m, name servers'],
  ['0.0.0.0:53', 'check_delegation: off, check_name_servers: off', ''],
  ['0.0.0.0:53', 'check_delegation: false, check_name_servers: false', ''],
  ['0.0.0.0:53', 'check_ds: off', 'name servers implied'],
  ['0.0.0.0:53', 'check_ds: 5m, check_name_servers: on', 'ds 5m, name servers'],
  ['0.0.0.0:53', 'check_delegation: off, check_ds: 1m', 'ds 1m, name servers implied'],
])('a server at %s with { %s } runs these checks of its zones: %s', async (listen, keys, expected) => {
  expect(await checksOf(listen, keys)).toBe(expected)
})

test.each(['check_delegation: on', 'check_delegation: 1m', 'check_ds: 30s', 'check_ds: 5'])(
  '%s is refused, because it is neither off nor an allowed interval',
  async (key) => {
    const { problems } = await readWritten(`server: { ${key} }`)
    expect(problems).toMatchObject([{ severity: 'error', message: expect.stringMatching(/expected|at least/) }])
  },
)
