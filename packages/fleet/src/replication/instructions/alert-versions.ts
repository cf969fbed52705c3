import type { AlertEnd, Override } from '@windrose/overrides'
import { type Clearing, foldCleared, isExpired, type TwoPhaseSet, tidySet } from '@windrose/store'
import { findOverflow } from '@windrose/system'
import { formatOverrideTarget } from '@windrose/text'

/** The suffixes of the author's name with which an alert's drain is cleared. A clearing without one is an operator's. */
export const ALERT_ENDS = { replaced: ' (drain renewed)', resolved: ' (alert resolved)' } as const

/** Returns how the drain of an alert has ended; undefined if it is not cleared. */
export function alertEndOf(clearing: Clearing | undefined): keyof typeof ALERT_ENDS | 'undrained' | undefined {
  if (clearing === undefined) return undefined
  if (clearing.by.endsWith(ALERT_ENDS.replaced)) return 'replaced'
  return clearing.by.endsWith(ALERT_ENDS.resolved) ? 'resolved' : 'undrained'
}

/** Whether alerts have made this drain. */
export function isAlertDrain({ id }: Override): boolean {
  return id.startsWith('alert-')
}

/** The drains that alerts have made, by author and target: each list has the versions of one drain. */
export function groupAlertDrains({ made }: TwoPhaseSet<Override>): readonly (readonly Override[])[] {
  const groups = new Map<string, Override[]>()
  for (const drain of made.values()) {
    if (!isAlertDrain(drain)) continue
    const key = `${formatOverrideTarget(drain.target)} ${drain.author}`
    groups.getOrInsert(key, []).push(drain)
  }
  return [...groups.values()]
}

/** Whether a drain is in force, or has ended so lately that other servers may not know yet. A successor publishes it itself. */
export function isProtected(drain: Override, clearing: Clearing | undefined, timeMs: number): boolean {
  if (isExpired(drain, timeMs)) return false
  return clearing === undefined || (alertEndOf(clearing) !== 'replaced' && clearing.at > timeMs - PROTECTED_MS)
}

/** The room that a drain takes in the part that servers exchange, with its clearing. */
export function alertOctets(drain: Override): number {
  const octets = OCTETS.getOrInsertComputed(
    drain,
    () => Buffer.byteLength(JSON.stringify(drain) + drain.id + drain.author) + 60,
  )
  return octets
}

/**
 * Like `tidySet`, and forgets the drains of alerts sooner: a caller can make and end them without end, and the drains of all others
 * have to fit into the same part.
 */
export function tidyOverrides(set: TwoPhaseSet<Override>, timeMs: number): TwoPhaseSet<Override> {
  const known = tidySet(foldCleared(set, timeMs), timeMs)
  const groups = groupAlertDrains(known)
  if (groups.length === 0) return known
  const made = new Map(known.made)
  const cleared = new Map(known.cleared)
  const forget = ({ id }: Override): void => {
    made.delete(id)
    cleared.delete(id)
  }
  for (const versions of groups) {
    for (const { alerts, author, createdAt: at } of versions) {
      for (const id of alerts?.replaces ?? []) {
        if (made.has(id) && !cleared.has(id)) cleared.set(id, { id, by: author + ALERT_ENDS.replaced, at })
      }
    }
    for (const drain of versions) {
      const end = alertEndOf(cleared.get(drain.id))
      // An operator's clearing keeps the repeats of its alerts from draining again.
      if (end !== 'undrained' && isOutdated(drain, versions)) forget(drain)
      else if (end === 'replaced' && drain.alerts !== undefined && drain.alerts.firing.length > 0) {
        made.set(drain.id, { ...drain, alerts: { ...drain.alerts, firing: [] } })
      }
    }
  }
  const ended = made
    .values()
    .filter((drain) => isAlertDrain(drain) && !isProtected(drain, cleared.get(drain.id), timeMs))
    .toArray()
    .sort((a, b) => b.createdAt - a.createdAt || (a.id < b.id ? -1 : 1))
  for (const drain of findOverflow(ended, ENDED_OCTETS, ({ author }) => author, alertOctets)) forget(drain)
  return { ...known, made, cleared }
}

/** Keeps the last end of each alert until it expires, and of very many the latest ones. */
export function tidyAlertEnds(set: TwoPhaseSet<AlertEnd>, timeMs: number): TwoPhaseSet<AlertEnd> {
  const keys = new Set<string>()
  const latest = set.made
    .values()
    .filter((end) => !isExpired(end, timeMs))
    .toArray()
    .sort((a, b) => b.end - a.end || (a.id < b.id ? -1 : 1))
    .filter(({ key }) => !keys.has(key) && keys.add(key))
  const overflow = findOverflow(latest, ALERT_ENDS_MAX, ({ author }) => author)
  const kept = latest.filter((end) => !overflow.has(end))
  return kept.length === set.made.size ? set : { ...set, made: new Map(kept.map((end) => [end.id, end])) }
}

/** The most ends of alerts that are kept. */
export const ALERT_ENDS_MAX = 2000

/**
 * Whether enough later versions of a drain exist. Such a version needs no clearing: any server that brings it back learns of the later
 * ones, and forgets it too.
 */
function isOutdated({ alerts, createdAt }: Override, versions: readonly Override[]): boolean {
  if (alerts === undefined) return false
  let later = 0
  return versions.some(
    (version) =>
      (version.alerts?.version ?? 0) > alerts.version && version.createdAt >= createdAt && ++later === VERSIONS_KEPT,
  )
}

const OCTETS = new WeakMap<Override, number>()
/** The versions of a drain that are kept: enough to join those that servers make at the same time. */
const VERSIONS_KEPT = 8
const PROTECTED_MS = 600_000
const ENDED_OCTETS = 512 * 1024
