import { isFields } from '../fields.ts'

/**
 * Upgrades the part `checks`, whose targets have the position of their check. In format 1 each target had a copy, unless that made the part
 * too large.
 */
export function upgradeChecks(body: unknown): unknown {
  if (!isFields(body) || !Array.isArray(body['targets'])) return body
  if (Array.isArray(body['checks'])) return { ...body, checks: body['checks'].map(toPlainCheck) }
  const checks = body['targets'].map((target) => isFields(target) && toPlainCheck(target['check']))
  const targets = body['targets'].map((target, check) => (isFields(target) ? { ...target, check } : target))
  return { ...body, targets, checks }
}

/**
 * Upgrades the checks in a level of `wants`. A level of `wants` is `[floor, ...entries]`, and an entry is `[sequence, key, value]`. The
 * values that are objects are checks.
 */
export function upgradeWants(body: unknown): unknown {
  if (!Array.isArray(body)) return body
  return body.map((entry) =>
    Array.isArray(entry) && isFields(entry[2]) ? entry.with(2, toPlainCheck(entry[2])) : entry,
  )
}

/**
 * Up to 0.7.0, a check with `proxy_protocol` or `passive_when` had a suffix on its type, so that older agents abstained. One with
 * `down_after` had a slower timing for them, and its own in `ownTiming`.
 */
function toPlainCheck(published: unknown): unknown {
  if (!isFields(published) || typeof published['type'] !== 'string') return published
  const { ownTiming, ...check } = published
  const type = published['type'].replace(/ (with proxy_protocol|(with|using) passive_when)/g, '')
  return { ...check, type, ...(isFields(ownTiming) && ownTiming) }
}
