import { once } from 'node:events'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { statusHeadline } from '@windrose/api'
import { Verdict } from '@windrose/steering'
import { CONFIG, openFixture, type ServerFixture } from '../../testing/server.ts'
import { buildSummary } from '../status/summary.ts'
import type { Notice } from './compose-notice.ts'

let receiver: Server
let server: ServerFixture
beforeAll(async () => {
  receiver = createServer().listen(0, '127.0.0.1')
  await once(receiver, 'listening')
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`
  const config = CONFIG.replace('country: DE', 'country: DE, title: Frankfurt')
  server = await openFixture(`${config}notify: [{ url: "${url}" }]\ncontrol: { url: "https://ns1.example.com" }\n`)
})
afterAll(async () => {
  await server.close()
  receiver.close()
})

async function nextNotice(): Promise<Notice> {
  const [request, response] = (await once(receiver, 'request')) as [IncomingMessage, ServerResponse]
  const notice = (await json(request)) as Notice
  response.end()
  return notice
}

test('a message calls the site that is down by its title and says why, then what the dashboard says, and links to it', async () => {
  for (const address of ['192.0.2.1', '192.0.2.2']) await server.report(address, Verdict.up)
  const down = nextNotice()
  await server.report('192.0.2.1', Verdict.down)
  const { text, link } = await down
  const { heading } = statusHeadline(buildSummary(server, ''))
  expect(heading).toContain('Frankfurt')
  expect(text).toMatch(/^site Frankfurt is down for web: as told/)
  expect(text.endsWith(`. ${heading}`)).toBe(true)
  expect(link).toBe('https://ns1.example.com/#now')
  const up = nextNotice()
  await server.report('192.0.2.1', Verdict.up)
  expect((await up).text).toMatch(/^site Frankfurt is up again for web, after .+\. All users reach a healthy site\.$/)
})

test('the status knows the number of probe targets before the prober has reported any numbers', () => {
  const stats = server.fleet.prober.stats()
  const counting = jest.spyOn(server.fleet.prober, 'stats').mockReturnValue({ ...stats, targets: 0 })
  expect(buildSummary(server, '').prober.targets).toBe(stats.targets)
  expect(stats.targets).toBeGreaterThan(0)
  counting.mockRestore()
})
