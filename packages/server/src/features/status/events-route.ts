import { Readable } from 'node:stream'
import type { FastifyRequest } from 'fastify'
import type { Call } from '../../core/routes.ts'
import type { Server } from '../../core/server.ts'
import type { IncidentTracker } from '../incidents/incident-tracker.ts'
import { printControl, type Summary } from './summary.ts'

/**
 * Sends the status as server-sent events, for pages that stay open. Every event contains the whole status, so a client that was
 * disconnected has missed nothing. A stream ends as soon as `admit` throws for its request: sessions end and tokens are revoked.
 */
export function addEventsRoute(
  server: Server,
  incidents: IncidentTracker,
  summary: (control: string) => Summary,
): void {
  const { clock } = server.host
  // All clients get the same text.
  let last = { mark: '', at: Number.NEGATIVE_INFINITY, text: '' }

  server.routes.add('GET /api/v1/events', async (_, call) => {
    // Without this header, nginx would buffer several kilobytes of events.
    call.reply.type('text/event-stream').header('x-accel-buffering', 'no')
    return Readable.from(follow(call))
  })

  async function* follow({ request, signal }: Call): AsyncGenerator<string> {
    const control = printControl(request.socket)
    let sent: typeof last | undefined
    const end = clock.monotonicMs() + STREAM_MS
    while (clock.monotonicMs() < end && !signal.aborted && isAllowed(request)) {
      const mark = markOf(server, incidents)
      if (mark !== last.mark || clock.monotonicMs() - last.at >= BEAT_MS) {
        const data = JSON.stringify({ ...summary(control), endpoints: [] })
        last = { mark, at: clock.monotonicMs(), text: `event: status\ndata: ${data}\n\n` }
      }
      if (last !== sent) yield last.text
      sent = last
      await clock.sleep(POLL_MS)
    }
  }
}

function isAllowed(request: FastifyRequest): boolean {
  try {
    request.server.admit(request)
    return true
  } catch {
    return false
  }
}

/** A key that changes when answers may have changed, or when the problems have. */
function markOf({ served, fleet, transitions, readiness }: Server, incidents: IncidentTracker): string {
  const { revision } = served.current.compiled.configuration
  const overrides = [fleet.overrides.inForce, fleet.overrides.planned].map((list) => list.map(({ id }) => id))
  const problems = fleet.problems.all.map(({ kind, subject }) => `${kind} ${subject}`)
  return JSON.stringify([revision, transitions.count, overrides, problems, readiness.ready, incidents.changes])
}

const BEAT_MS = 2000
const POLL_MS = 200
/** After that the page must connect again. So a proxy in front of the server checks its user again. */
const STREAM_MS = 600_000
