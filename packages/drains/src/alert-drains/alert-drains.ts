import type { AlertsBody, ParsedInput } from '@windrose/api'
import type { Server } from '@windrose/core'
import {
  ApiError,
  addRoute,
  authorOf,
  type Call,
  logOverrideCleared,
  logOverrideMade,
  toOverrideBody,
} from '@windrose/core'
import { ALERT_ENDS_MAX } from '@windrose/fleet'
import { TimeSlice } from '@windrose/system'
import { admitAlerts } from './admit-alerts.ts'
import { type AdmittedAlerts, applyNotification, reconcileDrains } from './apply-notification.ts'
import { parseNotifications, type SentAlert } from './read-notification.ts'
import type { DrainChange, KnownEnds } from './target-drain.ts'

/** The webhook of Alertmanager: a target is drained while an alert fires for it. `TargetDrain` decides when that begins and ends. */
export function startAlertDrains(server: Server): void {
  keepDrainsReconciled(server)
  server.routes.addHttp((http) => {
    // A scope of its own, because the route has its own parser.
    void http.register(async (scope) => {
      const withAlerts = parseNotifications(scope, server.host.clock)
      addRoute(scope, 'POST /api/v1/alerts', (asked, call) =>
        withAlerts(call.request, (sent) => answer(server, call, asked, sent)),
      )
    })
  })
}

async function answer(
  server: Server,
  { caller, signal }: Call,
  { target = '', for: forMs, groupKey }: ParsedInput<'POST /api/v1/alerts'>,
  sent: readonly SentAlert[],
): Promise<AlertsBody> {
  const { host, fleet, served, log } = server
  const author = authorOf(caller, 'alertmanager')
  const slice = new TimeSlice(host.clock, signal)
  const admitted = await admitAlerts(sent, { caller, author, target }, served.current.compiled.configuration, slice)
  const notification = { ...admitted, author, forMs, isWholeGroup: groupKey !== undefined }
  const change = applyNotification(fleet.overrides.set, notification, host.clock.wallMs(), knownEnds(server))
  await Promise.all([commitDrains(server, change), commitEnds(server, notification)])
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
    made: change.made.map(toOverrideBody),
    cleared: change.cleared.map(({ override }) => toOverrideBody(override)),
    refused: refused
      .flatMap(({ alerts, problem }) => alerts.map(({ name }) => ({ alert: name, problem })))
      .slice(0, LISTED_MAX),
  }
}

const LISTED_MAX = 1000

/** Puts a change into force as a whole, so that no server is without the drain for a moment. Resolves when it is on disk. */
async function commitDrains({ fleet, log }: Server, { made, cleared }: DrainChange): Promise<void> {
  if (made.length + cleared.length === 0) return
  const clearings = cleared.map(({ override: _, ...clearing }) => clearing)
  await fleet.change(fleet.overrides, { made, cleared: clearings, isForDuration: true })
  for (const override of made) logOverrideMade(log, override)
  for (const { override, by } of cleared) logOverrideCleared(log, override, by)
}

/** Shares the ends in a notification: their starts may have gone to a server that this one does not hear. */
function commitEnds({ fleet, host }: Server, { author, forMs, ends }: AdmittedAlerts): Promise<void> {
  const createdAt = host.clock.wallMs()
  const made = []
  for (const [key, end] of ends) {
    if (made.length === ALERT_ENDS_MAX) break
    made.push({ id: `${key}-${end.toString(36)}`, key, end, author, createdAt, expiresAt: createdAt + forMs })
  }
  return fleet.change(fleet.resolved, { made, isForDuration: true })
}

function knownEnds({ fleet }: Server): KnownEnds {
  return new Map(fleet.resolved.inForce.map((end) => [end.key, end]))
}

/** Reconciles the drains of alerts after each change of the overrides or of the ends. */
function keepDrainsReconciled(server: Server): void {
  const { clock } = server.host
  const { overrides, resolved } = server.fleet
  const reconcile = (): Promise<void> =>
    commitDrains(server, reconcileDrains(overrides.set, clock.wallMs(), knownEnds(server)))
  // Not at once: a change arrives in the middle of a step of the fleet.
  let cancel = clock.after(0, reconcile)
  const reconcileSoon = (): void => {
    cancel()
    cancel = clock.after(0, reconcile)
  }
  overrides.follow(reconcileSoon)
  resolved.follow(reconcileSoon)
}
