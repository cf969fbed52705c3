import type { Grant } from '@windrose/config'
import { type OverrideTarget, printableText } from '@windrose/health'
import { knownNames, readKnownTarget, type TargetNames } from '@windrose/what-if'
import type { FastifyInstance } from 'fastify'
import type { RunningParts } from '../../running-parts.ts'
import { authorOf } from '../access/caller.ts'
import { refuseExcess } from '../access/token-limits.ts'
import { addRoute } from '../add-route.ts'
import { ApiError } from '../api-error.ts'
import { printOverride } from '../bodies/print-values.ts'
import { logCleared, logMade } from '../routes/overrides.ts'
import { AlertDrains } from './alert-drains.ts'

type Parts = Pick<RunningParts, 'fleet' | 'served' | 'log' | 'now'>

/** The webhook of Alertmanager: a firing alert drains its target, and the end of the alert ends that drain. */
export function addAlertsRoute(server: FastifyInstance, { fleet, served, log, now }: Parts): void {
  addRoute(server, 'POST /api/v1/alerts', async ({ alerts, target: usual, for: forMs }, _reply, caller) => {
    const drains = new AlertDrains(fleet.overrides.set, authorOf(caller, 'alertmanager'), now())
    const known = knownNames(served.current.compiled.configuration)
    // Reading a target looks at all endpoints, and many alerts have the same one.
    const targets = new Map<string, OverrideTarget>()
    const refused: { alert: string; status: number; problem: string }[] = []
    for (const alert of alerts) {
      const text = alert.labels['windrose_target'] || usual || ''
      try {
        if (alert.status === 'resolved') drains.resolve(alert, text)
        else {
          if (!targets.has(text)) targets.set(text, admitTarget(text, known, caller))
          drains.fire(alert, text, targets.get(text)!, forMs)
        }
      } catch (error) {
        if (!(error instanceof ApiError)) throw error
        const name = printableText(alert.labels['alertname'] ?? 'without a name', 100)
        refused.push({ alert: name, status: error.status, problem: printableText(error.message, 500) })
      }
    }
    const { made, cleared } = drains
    const clearings = cleared.map(({ override: _, ...clearing }) => clearing)
    if (made.length + cleared.length > 0) await fleet.change(fleet.overrides, { made, cleared: clearings })
    for (const override of made) logMade(log, override)
    for (const { override, by } of cleared) logCleared(log, override, by)
    const [first] = refused
    if (first !== undefined) {
      const message = `alert ${first.alert} refused: ${first.problem}`
      log.warn({ event: 'alert_refused', alert: first.alert, refused: refused.length }, message)
      // After an error Alertmanager takes all alerts for unsent, and would not report the end of the accepted ones.
      if (refused.length === alerts.length) throw new ApiError(first.status, message)
    }
    return {
      made: made.map(printOverride),
      cleared: cleared.map(({ override }) => printOverride(override)),
      refused: refused.map(({ alert, problem }) => ({ alert, problem })),
    }
  })
}

/** Throws an ApiError if there is no such target, or the caller may not drain it. */
function admitTarget(text: string, known: TargetNames, caller: Grant | undefined): OverrideTarget {
  if (text === '') throw new ApiError(400, 'no target: add the label windrose_target, or ?target= to the URL')
  if (!/^[\w*.:/-]{1,600}$/.test(text)) {
    throw new ApiError(400, `invalid target ${JSON.stringify(text.slice(0, 100))}: expected a site, or service/site`)
  }
  const read = readKnownTarget(text, known)
  if ('problem' in read) throw new ApiError(400, read.problem)
  // A site has all services, and a service is at all sites.
  refuseExcess(caller, { site: '*', service: '*', ...read.target })
  return read.target
}
