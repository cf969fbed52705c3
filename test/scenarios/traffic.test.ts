import type { TrafficBody } from '@windrose/api'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { findBarriers, keepPicture, signIn } from '../support/browser.ts'
import { dig } from '../support/dig.ts'
import { TestFleet } from '../support/fleet.ts'
import { eventually } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

const HOSTILE = '<img/src=x>\\027[31m.gslb.example'

describe('the traffic of a fleet', () => {
  let fleet: TestFleet
  let ams: TestServer
  let ord: TestServer

  const top = async (server: TestServer, ...args: string[]): Promise<TrafficBody> =>
    JSON.parse((await server.verb('top', '--json', ...args)).output)

  beforeAll(async () => {
    fleet = await TestFleet.start({ servers: ['ams', 'ord'] })
    const start = (vantage: string): Promise<TestServer> =>
      startServer({
        zone: ZONE,
        'windrose.yaml': `
sites: { ams: { country: NL }, ord: { country: US } }
services: { web: { policy: nearest, pools: { ams: [192.0.2.1], ord: [192.0.2.2] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
${fleet.health(vantage)}
`,
      })
    ;[ams, ord] = await Promise.all([start('ams'), start('ord')])
    for (let i = 0; i < 3; i++) await dig('127.0.0.1', ams.port, 'WWW.gslb.example', '+subnet=5.1.1.0/24')
    await dig('127.0.0.1', ams.port, 'elsewhere.example', 'TYPE4000')
    for (let i = 0; i < 2; i++) await dig('127.0.0.1', ord.port, HOSTILE, '+tcp')
    const sampled = ({ names }: TrafficBody): number => names.reduce((sum, { queries }) => sum + queries, 0)
    await eventually(
      () => top(ams),
      (traffic) => sampled(traffic) >= 6,
    )
  })

  afterAll(async () => {
    for (const server of [ams, ord]) await server.stop()
    await fleet.stop()
  })

  test('top shows the queries of all servers, with hostile names as text', async () => {
    expect(await top(ams)).toMatchObject({
      servers: ['ams/ns1', 'ord/ns1'],
      queries: 6,
      services: [{ key: 'web', queries: 3 }],
      zones: [{ key: 'gslb.example.', queries: 5 }],
      countries: expect.arrayContaining([{ key: 'DE', queries: 3 }]),
      resolversWithSubnet: [{ key: '127.0.0.1', queries: 3 }],
      rcodes: [
        { key: 'NOERROR', queries: 3 },
        { key: 'NXDOMAIN', queries: 2 },
        { key: 'REFUSED', queries: 1 },
      ],
    })
    const { output } = await ams.verb('top', '--span', 'week')
    expect(output).toContain('6 queries in the last week, on 2 servers')
    expect(output).toMatch(/^ +~3 +50 % +www\.gslb\.example\.$/m)
    expect(output).toContain(`${HOSTILE}.`)
  })

  test('a limit above 100 and an unknown span are refused', async () => {
    expect(await ams.verb('top', '--limit', '101')).toMatchObject({ code: 2 })
    for (const query of ['limit=101', 'span=year']) {
      expect((await fetchApi(`${ams.api}/api/v1/traffic?${query}`)).status).toBe(400)
    }
  })

  test('the metrics have zones, types and times, and no label that a client chose', async () => {
    const lines = (await (await fetchApi(`${ams.api}/metrics`)).text()).split('\n')
    expect(
      lines.filter((line) => /^windrose_dns_(zone|service|type|answer_duration_seconds_count)/.test(line)),
    ).toEqual([
      'windrose_dns_zone_queries_total{zone="gslb.example."} 3',
      'windrose_dns_service_queries_total{service="web"} 3',
      'windrose_dns_type_queries_total{type="other"} 1',
      'windrose_dns_type_queries_total{type="A"} 3',
      'windrose_dns_answer_duration_seconds_count 4',
    ])
  })

  test('the dashboard marks a drain, shows names as text, and changes the span', async () => {
    expect(await ams.verb('drain', 'ord', '--reason', 'power work')).toMatchObject({ code: 0 })
    const browser = await openBrowser()
    try {
      const page = await browser.newPage()
      await signIn(page, ams)
      await page.goto(`${ams.api}/#traffic`)
      await page.locator('.traffic-marks [title*="drain of ord"]').waitFor()
      await page.locator('td', { hasText: HOSTILE }).waitFor()
      expect(await page.locator('main img').count()).toBe(0)
      expect(await findBarriers(page)).toEqual([])
      await keepPicture(page, 'traffic')
      await page.getByText('Week', { exact: true }).click()
      await page.locator('h1', { hasText: '6 queries in the last week, on 2 servers.' }).waitFor()
    } finally {
      await browser.close()
    }
  })

  test('the week outlives a restart, with the queries of a server that is gone', async () => {
    await ord.halt('SIGKILL')
    await ams.halt()
    await ams.start()
    expect(await top(ams, '--span', 'week')).toMatchObject({ queries: 6 })
  })
})
