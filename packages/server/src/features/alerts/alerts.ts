import type { AlertsBody, ParsedInput } from '@windrose/api'
import type { Grant } from '@windrose/config'
import { authorOf } from '../../control/access/caller.ts'
import { ApiError } from '../../control/api-error.ts'
import { printOverride } from '../../control/print-values.ts'
import { addRoute } from '../../control/routes.ts'
import type { Server } from '../../core/server.ts'
import { admitAlerts } from './admit-alerts.ts'
import { applyNotification } from './alert-drains.ts'
import { commitDrains, watchAlertDrains } from './commit-drains.ts'
import { parseNotifications, type SentAlert } from './read-notification.ts'

type Parts = Pick<Server, 'fleet' | 'served' | 'log' | 'now'>

/** The webhook of Alertmanager: a target is drained while an alert fires for it. */
export function startAlerts(server: Server): void {
  server.lifecycle.onStop(watchAlertDrains(server))
  server.routes.addHttp((http) => {
    // A scope of its own, because the route has its own parser.
    void http.register(async (scope) => {
      const withAlerts = parseNotifications(scope)
      addRoute(scope, 'POST /api/v1/alerts', (asked, { caller, request }) =>
        withAlerts(request, (sent) => answer(server, caller, asked, sent)),
      )
    })
  })
}

async function answer(
  parts: Parts,
  caller: Grant | undefined,
  { target = '', for: forMs, groupKey }: ParsedInput<'POST /api/v1/alerts'>,
  sent: readonly SentAlert[],
): Promise<AlertsBody> {
  const { fleet, served, log, now } = parts
  const author = authorOf(caller, 'alertmanager')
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
}

const LISTED_MAX = 1000
