import { setTimeout as sleep } from 'node:timers/promises'
import { dig } from '../support/dig.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { metric } from '../support/status.ts'
import { UdpClient } from '../support/udp-client.ts'
import { ASHBURN, FRANKFURT, SAMPLETON, TESTBURG, THREE_SITES, ZONE } from '../support/zone.ts'

/** The capacity of Frankfurt in answers a second, below the rate of this test on any machine. */
const CAPACITY = 20
/** Networks in Germany, which prefer Frankfurt. */
const GERMANS = Array.from({ length: 100 }, (_, i) => `5.${i % 32}.${i}.0/24`)

describe('a server with a site that is too small', () => {
  let server: TestServer
  let client: UdpClient

  beforeAll(async () => {
    const configuration = THREE_SITES.replace('country: DE', `country: DE, capacity: ${CAPACITY}`)
    server = await startServer({ 'windrose.yaml': configuration, 'gslb.example.zone': ZONE })
    client = new UdpClient('127.0.0.1', server.port)
  })
  afterAll(async () => {
    client.close()
    expect(await server.stop()).toBe(0)
  })

  const answeredBy = (site: string) => metric(server, `windrose_steered_answers_total{service="web",site="${site}"}`)

  test('counts answers by service and site, over UDP and TCP, cached or not, and continues after a reload', async () => {
    const ask = async (times: number): Promise<void> => {
      for (let i = 0; i < times; i++) await client.ask({ name: 'www.gslb.example', subnet: TESTBURG })
    }
    await ask(7)
    await dig('127.0.0.1', server.port, 'www.gslb.example', 'A', '+tcp', `+subnet=${TESTBURG}`)
    // No site has an address of this type, so it leads nowhere.
    await dig('127.0.0.1', server.port, 'www.gslb.example', 'MX', `+subnet=${TESTBURG}`)
    expect(await answeredBy('fra')).toBe(8)
    server.write('windrose.yaml', server.read('windrose.yaml').replace('iad: [198', 'iad: [198.51.100.11, 198'))
    expect(await server.verb('reload')).toMatchObject({ code: 0 })
    await ask(3)
    expect([await answeredBy('fra'), await answeredBy('iad')]).toEqual([11, 0])
    server.write('windrose.yaml', server.read('windrose.yaml').replace('198.51.100.11, ', ''))
    expect(await server.verb('reload')).toMatchObject({ code: 0 })
  })

  test('sends some of its clients to the next site, and reports it', async () => {
    const sent = await eventually(
      async () => {
        await sleep(100)
        const answers = await client.askAll(GERMANS.map((subnet) => ({ name: 'www.gslb.example', subnet })))
        return answers.map((answer) => answer?.addresses)
      },
      (addresses) => addresses.filter((address) => address === FRANKFURT).length < 0.85 * GERMANS.length,
    )
    expect([...new Set(sent)].sort()).toEqual([FRANKFURT, ASHBURN].sort())
    expect((await client.ask({ name: 'www.gslb.example', subnet: SAMPLETON }))?.addresses).toBe(ASHBURN)
    expect((await server.verb('status')).output).toMatch(/^fra +[\d.]+ .* keeps \d+ % of its clients/m)
  })
})
