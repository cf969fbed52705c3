import type { Browser } from 'playwright-core'
import { openBrowser } from '../../bench/src/measure/open-browser.ts'
import { RedisServer } from '../../packages/store/src/testing/redis-server.ts'
import { findBarriers, keepPicture } from '../support/browser.ts'
import { dig } from '../support/dig.ts'
import { Running, WINDROSE } from '../support/processes.ts'
import { startServer, type TestServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

describe('the dashboard of a server in a fleet', () => {
  const servers: TestServer[] = []
  let redis: RedisServer
  let agent: Running
  let browser: Browser

  const configurationOf = (vantage: string, ttl: string): string => `
sites: { ams: { country: NL }, ord: { country: US } }
checks: { redis: { type: tcp, port: ${redis.port}, interval: 1s } }
services: { web: { policy: failover, ttl: ${ttl}, checks: [redis], pools: { ams: [127.0.0.1], ord: [127.0.0.2] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
health: { stores: ["${redis.url}"], vantage: ${vantage}, name: ns1 }
`

  beforeAll(async () => {
    redis = await RedisServer.start()
    const start = async (vantage: string): Promise<TestServer> => {
      const control = (own: string): string => `listen: ${own}, url: "http://${own}"`
      return startServer({ 'windrose.yaml': configurationOf(vantage, '30s'), zone: ZONE }, { control })
    }
    servers.push(...(await Promise.all(['ams', 'ord', 'sin'].map(start))))
    const name = ['--vantage', 'eu', '--name', 'probe-1', '--state-dir', `${servers[0]!.folder}/agent`]
    agent = new Running(process.execPath, [WINDROSE, 'agent', ...name, '--store', redis.url])
    browser = await openBrowser()
  })

  afterAll(async () => {
    await browser.close()
    await agent.stop()
    for (const server of servers) await server.stop()
    await redis.stop()
  })

  test('names the server that differs and the one that is silent, and leads to another one when its own is lost', async () => {
    const [ams, ord, sin] = servers as [TestServer, TestServer, TestServer]
    const page = await browser.newPage()
    page.setDefaultTimeout(120_000)
    await page.clock.install()
    await page.goto(`${ams.api}/#fleet`)
    const heading = (text: string) => page.locator('h1', { hasText: text }).first().waitFor()
    await heading('All 3 servers give the same answers.')
    await page.locator('tr', { hasText: 'probe-1' }).filter({ hasText: 'voting' }).waitFor()
    for (let i = 0; i < 20; i++) await dig('127.0.0.1', ord.port, 'www.gslb.example')
    const queries = page.locator('tr', { hasText: 'ord' }).locator('[data-label="Queries"]')
    await queries.filter({ hasText: /[1-9].*\/s/ }).waitFor()

    sin.write('windrose.yaml', configurationOf('sin', '60s'))
    expect(await sin.verb('reload')).toMatchObject({ code: 0 })
    await heading('sin/ns1 has another configuration than this server.')
    await ord.halt('SIGKILL')
    await page.locator('.lead', { hasText: 'ord/ns1 is silent.' }).waitFor()
    expect(await findBarriers(page)).toEqual([])
    await keepPicture(page, 'fleet')
    await page.setViewportSize({ width: 390, height: 844 })
    await keepPicture(page, 'fleet-phone')

    await ams.halt('SIGKILL')
    await page.clock.fastForward(11_000)
    await heading('Not known: no connection to this server since')
    expect(await page.locator('.actions a').allInnerTexts()).toEqual(['Ask sin/ns1 instead'])
    await page.getByRole('link', { name: 'Ask sin/ns1 instead' }).click()
    await page.waitForURL(`${sin.api}/#fleet`)
    await page.getByText('From sin/ns1').waitFor()
  })
})
