import { once } from 'node:events'
import { request } from 'node:http'
import { realClock } from '@windrose/system'
import { fastify } from 'fastify'
import { parseNotifications } from './read-notification.ts'

const server = fastify({ forceCloseConnections: true })
const work = jest.fn()
beforeAll(async () => {
  server.addHook('onRequest', async (asked) => {
    asked.caller = { name: asked.headers['x-caller'] }
  })
  const withAlerts = parseNotifications(server, realClock, 1)
  server.post('/', (asked) => withAlerts(asked, async ({ length }) => (await work(asked)) ?? length))
  await server.listen({ host: '127.0.0.1', port: 0 })
})
afterAll(() => server.close())

const ALERT = '{"status": "firing", "labels": {}}'

/** Sends all but the end of a notification. A mebibyte has room for 2,048 alerts. */
function begin(count: number, caller = 'am') {
  const headers = { 'content-type': 'application/json', 'x-caller': caller }
  const sent = request({ host: '127.0.0.1', port: server.server.address().port, method: 'POST', headers })
  sent.on('error', () => undefined).write(`{"alerts": [${Array(count).fill(ALERT)}`)
  const status = new Promise((resolve) => sent.on('response', (response) => resolve(response.resume().statusCode)))
  return { sent, status, finish: () => sent.end(']}') && status }
}

test('a notification past the limit is refused, and its memory is free for the next', async () => {
  expect(await begin(2049).finish()).toBe(413)
  for (const _again of [1, 2]) expect(await begin(2000).finish()).toBe(200)
})

test('the unfinished notifications of a caller use up only its own part of the memory', async () => {
  const both = [begin(1500), begin(1500)]
  expect(await Promise.race(both.map(({ status }) => status))).toBe(503)
  expect(await begin(1000, 'other').finish()).toBe(200)
  await Promise.all(both.map(({ finish }) => finish()))
})

test('a notification counts until it has been applied, also if its caller has hung up', async () => {
  let finishWork: () => void
  const first = begin(1500, 'impatient')
  const asked = await new Promise((resolve) => {
    work.mockImplementationOnce((input) => {
      resolve(input)
      return new Promise((done) => {
        finishWork = done
      })
    })
    first.finish()
  })
  first.sent.destroy()
  await once(asked.raw.socket, 'close')
  expect(await begin(1500, 'impatient').finish()).toBe(503)
  finishWork()
  expect(await begin(1500, 'impatient').finish()).toBe(200)
})
