import { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import type { FastifyRequest } from 'fastify'
import { printControl } from '../../control/print-values.ts'
import { buildSummary, type StatusParts } from './summary.ts'

/**
 * Sends the status as server-sent events, for pages that stay open. Every event contains the whole status, so a client that was
 * disconnected has missed nothing. A stream ends as soon as `admit` throws for its request: sessions end and tokens are revoked.
 */
export function addEventsRoute(parts: StatusParts): void {
  // All clients get the same text.
  let last = { mark: '', at: Number.NEGATIVE_INFINITY, text: '' }

  parts.routes.add('GET /api/v1/events', async (_, { request, reply }) => {
    // Without this header, nginx would buffer several kilobytes of events.
    reply.type('text/event-stream').header('x-accel-buffering', 'no')
    return Readable.from(follow(request))
  })

  function isAllowed(request: FastifyRequest): boolean {
    try {
      request.server.admit(request)
      return true
    } catch {
      return false
    }
  }

  async function* follow(request: FastifyRequest): AsyncGenerator<string> {
    const control = printControl(request.socket)
    let sent: typeof last | undefined
    for (const end = performance.now() + STREAM_MS; performance.now() < end && isAllowed(request); ) {
      const mark = markOf(parts)
      if (mark !== last.mark || performance.now() - last.at >= BEAT_MS) {
        const data = JSON.stringify({ ...buildSummary(parts, control), endpoints: [] })
        last = { mark, at: performance.now(), text: `event: status\ndata: ${data}\n\n` }
      }
      if (last !== sent) yield last.text
      sent = last
      await sleep(POLL_MS, undefined, { ref: false })
    }
  }
}

/** A key that changes when answers may have changed, or when the problems have. */
export function markOf({ served, fleet, transitions, incidents, readiness }: StatusParts): string {
  const { revision } = served.current.compiled.configuration
  const overrides = [fleet.overrides.inForce, fleet.overrides.planned].map((list) => list.map(({ id }) => id))
  const problems = fleet.problems.all.map(({ kind, subject }) => `${kind} ${subject}`)
  return JSON.stringify([revision, transitions.count, overrides, problems, readiness.ready, incidents.changes])
}

const BEAT_MS = 2000
const POLL_MS = 200
/** After that the page must connect again. So a proxy in front of the server checks its user again. */
const STREAM_MS = 600_000
