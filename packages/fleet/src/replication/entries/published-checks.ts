import { asksApplication, type Check, createTargetList, type ProbeTarget, type TargetList } from '@windrose/health'
import { AGENT_PARTS } from '@windrose/store'
import { type ForeignFields, fieldsOf } from './fields-of.ts'

/**
 * Converts a server's targets to the form in which it publishes them, as the part `checks`. Each check stands once, and targets refer to it
 * by position.
 */
export function toPublishedChecks(list: TargetList, targets: readonly ProbeTarget[]): object {
  const positions = new Map<string, number>()
  const short = targets.map((target) => {
    const text = JSON.stringify(wrapCheck(target.check))
    return { ...target, check: positions.getOrInsert(text, positions.size) }
  })
  const part = {
    list: list.hash,
    targets: short,
    checks: positions
      .keys()
      .map((text): unknown => JSON.parse(text))
      .toArray(),
  }
  if (Buffer.byteLength(JSON.stringify(part)) <= AGENT_PARTS.checks.maxOctets) return part
  // Without pools, agents still renew their connections by site. Without owners, all probes wait in one line.
  return { ...part, targets: short.map(({ pool: _, owner: __, ...target }) => target) }
}

/**
 * Reads the targets that a server has published. They are not validated, except that the list has only texts. Its hash is
 * computed here: otherwise a writer could change the order of another server's list.
 */
export function readPublishedChecks(body: unknown): {
  readonly targets: readonly unknown[]
  readonly list: TargetList
} {
  const { targets, checks } = fieldsOf(body)
  const listed: readonly unknown[] = Array.isArray(targets) ? targets : []
  const published = listed.map((target) => withCheck(fieldsOf(target), Array.isArray(checks) ? checks : []))
  const ids = published.map((target) => target['id']).filter((id) => typeof id === 'string')
  return { targets: published, list: createTargetList(ids) }
}

function withCheck(target: ForeignFields, checks: readonly unknown[]): ForeignFields {
  const { check } = target
  return { ...target, check: typeof check === 'number' ? unwrapCheck(checks[check]) : undefined }
}

/** A check as it is published. That of an application is wrapped, so that a reader which takes no turns skips it, and probes only the front. */
export function wrapCheck(check: Check): object {
  return asksApplication(check) ? { inTurns: check } : check
}

/** The check that `wrapCheck` was given. It is not validated. */
export function unwrapCheck(published: unknown): unknown {
  return fieldsOf(published)['inTurns'] ?? published
}
