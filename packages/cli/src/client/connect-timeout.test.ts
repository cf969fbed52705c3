import { once } from 'node:events'
import http from 'node:http'
import { ExitCode } from '@windrose/terminal'
import { ControlClient } from './control-client.ts'

afterEach(() => jest.restoreAllMocks())

/** Lets the idle time of sockets end after a millisecond. Returns the times that the client has set. */
function shortenIdleTime(more) {
  const { request } = http
  const asked = []
  jest.spyOn(http, 'request').mockImplementation((url, options, onResponse) => {
    asked.push(options.timeout)
    return request(url, { ...options, agent: false, timeout: options.timeout && 1, ...more }, onResponse)
  })
  return asked
}

const askPatiently = (api) => new ControlClient({ api }).send({ method: 'GET', path: '/livez' }, { timeoutMs: 120_000 })

test('a request that may take minutes gives up after 10 s if it gets no connection', async () => {
  // A lookup that never ends keeps the socket connecting, as a server that is gone does, and sends no packet.
  const asked = shortenIdleTime({ lookup: () => undefined })
  await expect(askPatiently('http://localhost:8053')).rejects.toMatchObject({
    message: expect.stringContaining('no server at localhost:8053 (ETIMEDOUT)'),
    code: ExitCode.unreachable,
  })
  expect(asked).toEqual([10_000])
})

test.each([
  ['http://localhost:8053', 'start one with "windrose serve"'],
  ['http://ns2.invalid:8053', 'check that it runs and that its port is open'],
])('if nothing answers at %s, the advice is: %s', async (api, advice) => {
  shortenIdleTime({ lookup: () => undefined })
  await expect(askPatiently(api)).rejects.toThrow(advice)
})

test('a request that has its connection waits for the response beyond that time', async () => {
  const spy = jest.spyOn(http, 'request')
  const server = http.createServer((_, response) => {
    spy.mock.results[0].value.emit('timeout')
    response.setHeader('connection', 'close').end('{"isAlive":true}')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  try {
    expect(await askPatiently(`http://127.0.0.1:${server.address().port}`)).toEqual({ isAlive: true })
  } finally {
    server.close()
  }
})
