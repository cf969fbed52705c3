import type { Readable } from 'node:stream'
import { Usage } from '@windrose/system'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { RunningParts } from '../../running-parts.ts'
import { authorOf } from '../access/caller.ts'
import { addRoute } from '../add-route.ts'
import { ApiError } from '../api-error.ts'
import { printOverride } from '../bodies/print-values.ts'
import { admitAlerts } from './admit-alerts.ts'
import { applyNotification } from './alert-drains.ts'
import { commitDrains } from './commit-drains.ts'
import { readNotification, type SentAlert } from './read-notification.ts'

type Parts = Pick<RunningParts, 'fleet' | 'served' | 'log' | 'now'>

/** The webhook of Alertmanager: a target is drained while an alert fires for it. */
export function addAlertsRoute(server: FastifyInstance, parts: Parts): void {
  const { fleet, served, log, now } = parts
  // A scope of its own, because the route has its own parser.
  void server.register(async (scope) => {
    const alertsOf = parseNotifications(scope)
    addRoute(scope, 'POST /api/v1/alerts', async ({ target = '', for: forMs, groupKey }, { request }, caller) => {
      const author = authorOf(caller, 'alertmanager')
      const sent = alertsOf.get(request) ?? []
      const admitted = await admitAlerts(sent, { caller, author, target }, served.current.compiled.configuration)
      const notification = { ...admitted, author, forMs, isWholeGroup: groupKey !== undefined }
      const change = applyNotification(fleet.overrides.set, notification, now())
      await commitDrains(parts, change)
      const refused = [...admitted.refused, ...change.refused]
      const count = refused.reduce((sum, { alerts }) => sum + alerts.length, 0)
      const [first] = refused
      if (first !== undefined) {
        const { name } = first.alerts[0]!
        const message = `alert ${name} refused: ${first.problem}`
        log.warn({ event: 'alert_refused', alert: name, refused: count }, message)
        // After an error Alertmanager takes all alerts for unsent, and would not report the end of the accepted ones.
        if (count === sent.length) throw new ApiError(first.status, message)
      }
      return {
        made: change.made.map(printOverride),
        cleared: change.cleared.map(({ override }) => printOverride(override)),
        refused: refused
          .flatMap(({ alerts, problem }) => alerts.map(({ name }) => ({ alert: name, problem })))
          .slice(0, LISTED_MAX),
      }
    })
  })
}

/** Reads the JSON bodies of a scope as notifications. Returns the alerts by request. */
function parseNotifications(scope: FastifyInstance): WeakMap<FastifyRequest, readonly SentAlert[]> {
  const alertsOf = new WeakMap<FastifyRequest, readonly SentAlert[]>()
  const takers = new WeakMap<FastifyRequest, (octets: number) => void>()
  const usage = new Usage()
  scope.addHook('preParsing', async (request, { raw }) => {
    const author = authorOf(request.caller, 'alertmanager')
    let taken = 0
    raw.once('close', () => usage.add(READING, author, -taken))
    takers.set(request, (octets) => {
      if (raw.closed) throw new ApiError(400, 'the connection was closed')
      if (taken + octets > OCTETS_MAX) throw new ApiError(413, TOO_LARGE)
      const overuse = usage.findOveruse(READING, author, octets, OCTETS_MAX)
      if (overuse !== undefined) throw new ApiError(503, `${overuse}: try again later`)
      usage.add(READING, author, octets)
      taken += octets
    })
  })
  scope.removeContentTypeParser('application/json')
  scope.addContentTypeParser('application/json', async (request: FastifyRequest, stream: Readable) => {
    const { body, alerts } = await readNotification(stream, takers.get(request)!)
    alertsOf.set(request, alerts)
    return body
  })
  return alertsOf
}

const LISTED_MAX = 1000
const READING = 'octets in notifications that are being read'
const OCTETS_MAX = 256 * 1024 * 1024
const TOO_LARGE = 'the notification has more than 256 MiB, or half a million alerts: set max_alerts in Alertmanager'
