import { Readable } from 'node:stream'
import { readLateOutcome } from '@windrose/api'
import { PatientClock } from '@windrose/server/testing/patient-clock'
import { fastify } from 'fastify'
import { sendHeadersEarly } from './send-headers-early.ts'

const PREFER = { prefer: 'wait=10, early-headers' }

/** Asks a route that takes `ms`, and then does what `finish` says. */
async function ask(ms: number, headers: Record<string, string>, finish) {
  const http = fastify({ forceCloseConnections: true })
  const clock = new PatientClock()
  sendHeadersEarly(http, clock)
  http.setErrorHandler(({ message }, _, reply) => reply.code(422).send({ detail: message }))
  http.get('/', async (_, reply) => {
    await clock.advance(ms)
    return finish(reply)
  })
  try {
    const response = await fetch(await http.listen({ host: '127.0.0.1', port: 0 }), { headers })
    return { status: response.status, text: await response.text() }
  } finally {
    await http.close()
  }
}

const create = (reply) => {
  reply.code(201)
  return { id: 1 }
}

test.each([
  ['a result', create, 201, '{"id":1}'],
  ['an error', () => Promise.reject(new Error('no')), 422, '{"detail":"no"}'],
  ['a stream', () => Readable.from(['a', 'b']), 200, 'ab'],
  ['no body', (reply) => reply.code(204).send(), 204, ''],
])(
  'a slow request gets a line feed every five seconds, and then its status with %s',
  async (_, finish, status, text) => {
    const response = await ask(16_000, PREFER, finish)
    expect(response).toEqual({ status: 202, text: `\n\n\n${status}\n${text}` })
    expect(readLateOutcome(response.text)).toEqual({ status, text })
  },
)

test.each([
  ['is quick', 4000, PREFER],
  ['does not prefer early headers', 16_000, { prefer: 'no-early-headers' }],
])('a request that %s gets an ordinary response', async (_, ms, headers) => {
  expect(await ask(ms, headers, create)).toEqual({ status: 201, text: '{"id":1}' })
})
