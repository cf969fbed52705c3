import { once } from 'node:events'
import { Agent, createServer } from 'node:http'
import fc from 'fast-check'
import { ClusterApi, readJsonLines } from './cluster-api.ts'

async function read(chunks) {
  const values = []
  for await (const value of readJsonLines(chunks)) values.push(value)
  return values
}

test('the events of a watch are the same however its text is cut', () =>
  fc.assert(
    fc.property(fc.array(fc.json()), fc.integer({ min: 1, max: 50 }), async (lines, size) => {
      const text = lines.map((line) => `${line}\n`).join('')
      const values = await read(text.match(new RegExp(`.{1,${size}}`, 'gs')) ?? [])
      expect(values).toEqual(lines.map((line) => JSON.parse(line)))
    }),
  ))

test('a watch with an invalid, unfinished or endless line fails', async () => {
  await expect(read(['<html>\n'])).rejects.toThrow('not JSON: <html>')
  await expect(read(['{"type":'])).rejects.toThrow('ended within an event')
  await expect(read(Array(17).fill('x'.repeat(1 << 20)))).rejects.toThrow('longer than 16 MiB')
})

const NEVER = new AbortController().signal

test('a request fails if its credentials do not come, and a stop does not wait for them', async () => {
  const api = new ClusterApi('http://127.0.0.1:1', () => new Promise(() => undefined))
  await expect(api.watch('/', { signal: NEVER, silenceMs: 1 })).rejects.toThrow('no credentials within 0.001 s')
  const stop = new AbortController()
  const asked = api.request('/', { signal: stop.signal, silenceMs: 3_600_000 })
  stop.abort(new Error('stopped'))
  await expect(asked).rejects.toThrow('stopped')
})

test('a request fails if a proxy never delivers the connection', async () => {
  const agent = Object.assign(new Agent(), { createConnection: () => undefined })
  const api = new ClusterApi('http://127.0.0.1:1', async (options) => void Object.assign(options, { agent }))
  await expect(api.request('/', { signal: NEVER, silenceMs: 1 })).rejects.toThrow('no answer within 0.001 s')
})

test('a watch that is never silent and never ends fails', async () => {
  const server = createServer((_, response) => {
    const timer = setInterval(() => response.write('\n'), 1)
    response.on('close', () => clearInterval(timer))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const api = new ClusterApi(`http://127.0.0.1:${server.address().port}`, async () => undefined)
  const follow = async () => {
    for await (const _ of await api.watch('/', { signal: NEVER, silenceMs: 100 }));
  }
  let reason = 'no answer'
  // On a busy machine, the watch may look silent first.
  while (reason.startsWith('no answer')) reason = await follow().catch(({ message }) => message)
  server.close().closeAllConnections()
  expect(reason).toBe('the answer did not end within 0.2 s')
})
