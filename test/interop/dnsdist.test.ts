import { join } from 'node:path'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { addresses, dig } from '../support/dig.ts'
import { eventually, Running } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { metric } from '../support/status.ts'
import { ASHBURN, SINGAPORE, THREE_SITES, ZONE } from '../support/zone.ts'

const RESOLVER = '127.0.1.1'
const OTHER = '127.0.2.1'

describe.each([
  ['as they came', ''],
  ['over TCP only', ', tcpOnly=true'],
])('behind dnsdist, which forwards queries %s with the PROXY protocol', (_, options) => {
  let server: TestServer
  let dnsdist: Running
  let port: number
  const ask = (client: string, ...question: string[]) => dig('127.0.0.1', port, '-b', client, ...question)

  beforeAll(async () => {
    port = await freePort()
    const backend = `127.0.0.1:${await freePort()}`
    server = await startServer({
      'gslb.example.zone': ZONE,
      'windrose.yaml': `${THREE_SITES}    secondaries: { allow: [${RESOLVER}] }
geo: { networks: [{ prefix: 127.0.1.0/24, sites: [iad] }, { prefix: 127.0.2.0/24, sites: [sin] }] }
health: { control: [] }
server: { proxy_protocol: { listen: ["${backend}"], from: [127.0.0.1] } }
`,
      'dnsdist.conf': `setSecurityPollSuffix("")
setLocal("127.0.0.1:${port}")
newServer({address="${backend}", useProxyProtocol=true, checkName="gslb.example.", checkType="SOA", checkTimeout=30000${options}})
addAction(AllRule(), SetProxyProtocolValuesAction({["224"]="a value of the operator"}))
`,
    })
    dnsdist = new Running('dnsdist', ['--supervised', '--disable-syslog', '-C', join(server.folder, 'dnsdist.conf')])
    await eventually(
      () => dnsdist.output,
      (output) => output.includes("as 'up'"),
    )
  })

  afterAll(async () => {
    await dnsdist.stop()
    for (const reason of ['untrusted_sender', 'missing_header', 'invalid_header'])
      expect(await metric(server, `windrose_dns_proxy_dropped_total{reason="${reason}"}`)).toBe(0)
    expect(await server.stop()).toBe(0)
  })

  test.each(['+notcp', '+tcp'])('each resolver gets its own site with %s, also with a useless subnet', async (how) => {
    for (const subnet of ['+nosubnet', '+subnet=0.0.0.0/0']) {
      expect(addresses(await ask(RESOLVER, 'www.gslb.example', how, subnet))).toEqual([ASHBURN])
      expect(addresses(await ask(OTHER, 'www.gslb.example', how, subnet))).toEqual([SINGAPORE])
    }
  })

  test('a long response is truncated for a resolver over UDP, and complete over TCP', async () => {
    expect((await ask(RESOLVER, 'big.gslb.example', 'TXT', '+ignore')).flags).toContain('tc')
    expect((await ask(RESOLVER, 'big.gslb.example', 'TXT')).answer).toHaveLength(1)
  })

  test('only the allowed secondary can transfer the zone', async () => {
    expect((await ask(RESOLVER, 'gslb.example', 'AXFR')).text).toContain('XFR size')
    expect((await ask(OTHER, 'gslb.example', 'AXFR')).text).toContain('Transfer failed')
  })
})
