import { pipeline, Readable } from 'node:stream'
import { EARLY_HEADERS } from '@windrose/api'
import type { Cancel, Clock } from '@windrose/system'
import type { FastifyInstance, FastifyReply } from 'fastify'

/**
 * Keeps a slow request alive through a proxy, if the caller prefers `EARLY_HEADERS`. Asking again would not do: a change that
 * loses its connection also loses its compilation and its place in the queue.
 */
export function sendHeadersEarly(http: FastifyInstance, clock: Clock): void {
  const timers = new WeakMap<FastifyReply, Cancel>()
  http.addHook('preHandler', async ({ headers: { prefer = '' } }, reply) => {
    const { raw } = reply
    if (raw.closed || !PREFERRED.test(String(prefer))) return
    const cancel = clock.every(SILENCE_MS, () => {
      if (!raw.headersSent) {
        // Fastify keeps the status of the outcome in the same field.
        const { statusCode } = raw
        raw.writeHead(202, HEADERS).statusCode = statusCode
      }
      raw.write('\n')
    })
    timers.set(reply, cancel)
    raw.once('close', cancel)
  })
  http.addHook('onSend', (_request, reply, payload, done) => {
    const { raw } = reply
    const cancel = timers.get(reply)
    cancel?.()
    // Fastify would write the headers again, so a late outcome does not go back to it.
    if (cancel === undefined || !raw.headersSent) return done()
    raw.write(`${reply.statusCode}\n`)
    if (payload instanceof Readable) pipeline(payload, raw, () => undefined)
    else raw.end(payload)
  })
}

const PREFERRED = new RegExp(`(^|,) *${EARLY_HEADERS} *(,|$)`, 'i')

/** Well below the 30 s that oauth2-proxy waits. */
const SILENCE_MS = 5000

const HEADERS = {
  'preference-applied': EARLY_HEADERS,
  'content-type': 'text/plain; charset=utf-8',
  'cache-control': 'no-store',
  'x-content-type-options': 'nosniff',
}
