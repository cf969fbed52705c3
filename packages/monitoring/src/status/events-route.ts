import { Readable } from 'node:stream'
import { type Call, requireTeam, type Server } from '@windrose/core'
import type { FastifyRequest } from 'fastify'
import type { IncidentTracker } from '../incidents/incident-tracker.ts'
import { formatControl, type StatusSummary } from './summary.ts'

/**
 * Sends the status as server-sent events, for pages that stay open. Every event contains the whole status, so a client that was
 * disconnected has missed nothing. A stream ends as soon as `admit` throws for its request: sessions end and tokens are revoked.
 *
 * All tabs of a browser share six connections to a server, so the dashboard must not hold one. With `poll` each response ends at once,
 * and its `retry` makes the browser's EventSource ask again (HTML standard, section 9.2.3).
 */
export function addEventsRoute(
  server: Server,
  incidents: IncidentTracker,
  summary: (control: string, team?: string) => StatusSummary,
): void {
  const { clock } = server.host
  // All clients that ask for the same team, or for none, get the same text.
  let last = { mark: '', at: Number.NEGATIVE_INFINITY, transitions: 0, texts: new Map<string | undefined, Buffer>() }
  let restsUntil = Number.NEGATIVE_INFINITY

  server.routes.add('GET /api/v1/events', async ({ team, poll }, call) => {
    if (team !== undefined) requireTeam(server.served.current.compiled.configuration, team)
    // Without this header, nginx would buffer several kilobytes of events.
    call.reply.type('text/event-stream').header('x-accel-buffering', 'no')
    return Readable.from(poll === 'on' ? answerPoll(call, team) : follow(call, team))
  })

  function answerPoll({ request }: Call, team: string | undefined): readonly (string | Buffer)[] {
    const seen = request.headers['last-event-id']
    if (seen === undefined || clock.monotonicMs() >= restsUntil) renew()
    const id = String(last.at)
    return [`retry: ${RETRY_MS}\nid: ${id}\n`, id === seen ? '\n' : textFor(formatControl(request.socket), team)]
  }

  function renew(): void {
    const mark = markOf(server, incidents)
    const at = clock.monotonicMs()
    restsUntil = Math.max(restsUntil, at + REST_MS)
    if (mark === last.mark && at - last.at < BEAT_MS) return
    const transitions = server.transitions.count
    restsUntil = at + Math.min(BEAT_MS, REST_MS + (transitions - last.transitions) * REST_PER_TRANSITION_MS)
    last = { mark, at, transitions, texts: new Map() }
  }

  function textFor(control: string, team: string | undefined): Buffer {
    if (!last.texts.has(team)) {
      const data = JSON.stringify({ ...summary(control, team), endpoints: [] })
      last.texts.set(team, Buffer.from(`event: status\ndata: ${data}\n\n`))
    }
    return last.texts.get(team)!
  }

  /** The platform may remove a team while its page is open. */
  function exists(team: string | undefined): boolean {
    const { teams = [] } = server.served.current.compiled.configuration
    return team === undefined || teams.some(({ name }) => name === team)
  }

  async function* follow({ request, signal }: Call, team: string | undefined): AsyncGenerator<Buffer> {
    const control = formatControl(request.socket)
    let sent: typeof last | undefined
    const end = clock.monotonicMs() + STREAM_MS
    while (clock.monotonicMs() < end && !signal.aborted && isAllowed(request) && exists(team)) {
      // A new client begins with the present state, even during a rest.
      if (sent === undefined || clock.monotonicMs() >= restsUntil) renew()
      if (last !== sent) yield textFor(control, team)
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
/** The pause between two requests of a page. */
const RETRY_MS = 500
/** Each stream polls at its own times. When one has looked for changes, the others take its result for this long. */
const REST_MS = 150
/** Every page answers an event with several requests. While a large site fails, the probes need that processor time. */
const REST_PER_TRANSITION_MS = 20
/** After that the client must connect again. So a proxy in front of the server checks its user again. */
const STREAM_MS = 600_000
