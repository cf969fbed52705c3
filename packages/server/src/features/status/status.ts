import { Readable } from 'node:stream'
import { setImmediate } from 'node:timers/promises'
import { addEarlierFields, withEarlierFields } from '@windrose/compat'
import { BEAT_LOG_MS, BeatLog } from '@windrose/fleet'
import { ApiError } from '../../control/api-error.ts'
import { printControl } from '../../control/print-values.ts'
import { countedLoad } from '../../core/query-rates.ts'
import type { Server } from '../../core/server.ts'
import type { IncidentTracker } from '../incidents/incident-tracker.ts'
import { ANSWER_RATES_MS, AnswerRates } from './answer-rates.ts'
import { type EndpointChoice, listEndpoints } from './endpoints.ts'
import { addEventsRoute } from './events-route.ts'
import { addServiceRoutes } from './service-routes.ts'
import { buildSummary, type StatusParts } from './summary.ts'

/** The routes that tell how the server is. Returns a function that gives the status without its endpoints. */
export function startStatus(core: Server, incidents: IncidentTracker): () => ReturnType<typeof buildSummary> {
  const {
    host: { clock },
    routes,
    fleet,
    answering,
  } = core
  const parts = { ...core, incidents }
  const beatLog = new BeatLog(fleet)
  clock.every(BEAT_LOG_MS, () => beatLog.take())
  const answerRates = new AnswerRates(clock.monotonicMs())
  clock.every(ANSWER_RATES_MS, () => answerRates.take(countedLoad(answering), clock.monotonicMs()))
  addServiceRoutes({ ...core, beatLog, answerRates })
  addEventsRoute(parts)

  routes.add('GET /api/v1/status', async ({ endpoints, service, verdict }, { request: { socket }, reply }) => {
    const { services } = parts.served.current.compiled.configuration
    if (service !== undefined && !services.some(({ name }) => name === service)) {
      throw new ApiError(404, `no service "${service.slice(0, 100)}"`)
    }
    reply.type('application/json; charset=utf-8')
    const choice = { service, verdict, limit: LIMITS[endpoints] }
    return Readable.from(streamStatus(parts, printControl(socket), choice))
  })
  return () => buildSummary(parts, '')
}

/** The maximum number of listed endpoints. A hundred thousand take a second of the main thread. */
const LIMITS = { some: 1000, all: Number.POSITIVE_INFINITY, off: 0 } as const

/**
 * Prints the status as JSON in pieces, and lets other work run between them: a hundred thousand endpoints take a second, and
 * health and snapshots must not wait that long.
 */
async function* streamStatus(parts: StatusParts, control: string, choice: EndpointChoice): AsyncGenerator<string> {
  const { listed, leftOut } = listEndpoints(parts, choice)
  const summary = withEarlierFields('GET /api/v1/status', buildSummary(parts, control))
  let text = `${JSON.stringify({ ...summary, endpointsLeftOut: leftOut }).slice(0, -1)},"endpoints":[`
  let separator = ''
  let end = performance.now() + PIECE_MS
  for (const endpoint of listed) {
    text += separator + JSON.stringify(addEarlierFields('EndpointBody', endpoint))
    separator = ','
    if (performance.now() < end) continue
    yield text
    text = ''
    await setImmediate()
    end = performance.now() + PIECE_MS
  }
  yield `${text}]}`
}

const PIECE_MS = 5
