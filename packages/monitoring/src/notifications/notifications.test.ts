import { once } from 'node:events'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

const clock = new TestClock()
let receiver: Server
let server: ServerFixture
beforeAll(async () => {
  receiver = createServer().listen(0, '127.0.0.1')
  await once(receiver, 'listening')
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`
  const config = CONFIG.replace('country: DE', 'country: DE, title: Frankfurt')
  server = await openFixture(`${config}notify: [{ url: "${url}" }]\ncontrol: { url: "https://ns1.example.com" }\n`, {
    clock,
  })
})
afterAll(async () => {
  await server.close()
  receiver.close()
})

function samplesOf(metric: string, label: string): object {
  const { samples } = [...server.metrics.collect()].find(({ name }) => name === metric)
  return Object.fromEntries([...samples].map(({ labels, value }) => [labels[label], value]))
}

const siteDown = () => samplesOf('windrose_site_down', 'site')

async function nextNotice() {
  const requested = once(receiver, 'request')
  // Beats pass until it arrives. The short real pause is for the disk and the socket.
  while ((await Promise.race([requested, sleep(10)])) === undefined) await clock.advance(2000)
  const [request, response] = (await requested) as [IncomingMessage, ServerResponse]
  const notice = await json(request)
  response.end()
  return notice
}

test('a message calls the site that is down by its title with the reason, and links to the dashboard', async () => {
  for (const address of ['192.0.2.1', '192.0.2.2']) await server.report(address, Verdict.up)
  const down = nextNotice()
  await server.report('192.0.2.1', Verdict.down)
  const { text, link } = await down
  expect(text).toMatch(/^New: .*site Frankfurt is down for web: as told/)
  expect(link).toBe('https://ns1.example.com/#now')
  expect(siteDown()).toEqual({ fra: 1, iad: 0, sin: 0 })
  const up = nextNotice()
  await server.report('192.0.2.1', Verdict.up)
  expect((await up).text).toMatch(/^Resolved: site Frankfurt is up again for web, after/)
  expect(siteDown()).toEqual({ fra: 0, iad: 0, sin: 0 })
})

test('the metric of notes counts those that make a ticket', () => {
  const note = { subject: 'fra', about: {}, message: '' }
  server.fleet.problems.watch('path_unreliable', () => [note, { ...note, isDormant: true }])
  expect(samplesOf('windrose_notes', 'kind')).toMatchObject({ path_unreliable: 1, tokens_differ: 0 })
})
