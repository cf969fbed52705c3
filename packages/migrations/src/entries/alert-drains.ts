import { isFields } from '../fields.ts'

/**
 * Upgrades a saved set of overrides. 0.2.0 made one drain for each alert, and named the alert only in the id:
 * `alert-KEY-START-NUMBER`. Each becomes a drain that this one alert holds, and the server joins those of one target.
 */
export function upgradeAlertDrains(set: unknown): unknown {
  return isFields(set) && Array.isArray(set['made']) ? { ...set, made: set['made'].map(withAlerts) } : set
}

function withAlerts(drain: unknown): unknown {
  if (!isFields(drain) || drain['alerts'] !== undefined) return drain
  const { id, reason, expiresAt: until } = drain
  const [, key, start] = (typeof id === 'string' && /^alert-(\w+)-([\da-z]+)-/.exec(id)) || []
  if (start === undefined || typeof reason !== 'string' || typeof until !== 'number') return drain
  const name = /^alert (.*?)(: |$)/s.exec(reason)?.[1] ?? ''
  const firing = [{ key, start: Number.parseInt(start, 36), joined: 0, until, name }]
  return { ...drain, alerts: { version: 0, replaces: [], firing, resolved: [] } }
}
