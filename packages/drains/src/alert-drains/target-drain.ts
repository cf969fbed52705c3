import { hash } from 'node:crypto'
import { ALERT_ENDS, alertEndOf } from '@windrose/fleet'
import type { AlertEnd, FiringAlert, Override } from '@windrose/overrides'
import { type Clearing, isExpired, type TwoPhaseSet } from '@windrose/store'
import { maxOf } from '@windrose/system'

/** One alert of a notification. Times are in epoch milliseconds, by the clock of its sender. */
export interface ReceivedAlert extends Pick<FiringAlert, 'key' | 'start' | 'name'> {
  readonly end: number
  readonly summary: string
}

/** New drains, and the ends of others. */
export interface DrainChange {
  readonly made: readonly Override[]
  readonly cleared: readonly (Clearing & { readonly override: Override })[]
}

/** For the key of each alert, the latest "resolved" message that any server has received. */
export type KnownEnds = ReadonlyMap<string, Pick<AlertEnd, 'end' | 'createdAt'>>

/** The most alerts that a drain knows. */
export const FIRING_MAX = 1000
/**
 * The most alerts that a drain knows of one group of Alertmanager. A sample is enough: every notification has the whole group, so others
 * take the place of those that are resolved.
 */
export const SAMPLE_MAX = 20

/**
 * The drain that the alerts of one caller hold on one target. It is read from all its versions, and a change is a new version that
 * replaces those in force. Servers that make the same change make the same id.
 */
export class TargetDrain {
  readonly #owner: Pick<Override, 'author' | 'target'>
  readonly #timeMs: number
  readonly #ends: KnownEnds
  readonly #version: number
  readonly #inForce: readonly Override[]
  /** By tag. */
  readonly #firing = new Map<string, FiringAlert>()
  readonly #resolved: FiringAlert[] = []
  /** By id: the summaries in this notification, when alerts were resolved, and who has undrained in spite of them. */
  readonly #summaries = new Map<string, string>()
  readonly #resolvedAt = new Map<string, number>()
  readonly #undrainedBy = new Map<string, string>()
  /**
   * By the name of an alert: when a drain that knew only a sample was last resolved or undrained. That also holds for the earlier
   * alerts that come together with such a one.
   */
  readonly #sample = { resolvedAt: new Map<string, number>(), undrainedAt: new Map<string, number>() }
  #endedBy: string
  #isChanged: boolean

  constructor(
    owner: Pick<Override, 'author' | 'target'>,
    versions: readonly Override[],
    clearings: TwoPhaseSet<Override>['cleared'],
    timeMs: number,
    ends: KnownEnds,
  ) {
    this.#ends = ends
    this.#owner = owner
    this.#timeMs = timeMs
    this.#version = Math.max(0, maxOf(versions.map(({ alerts }) => alerts?.version ?? 0))) + 1
    this.#inForce = versions.filter((version) => !clearings.has(version.id) && !isExpired(version, timeMs))
    // Rival versions are joined. A stored drain with version 0 holds one alert of its own, and stays until an alert changes.
    this.#isChanged = this.#inForce.filter(({ alerts }) => alerts?.version !== 0).length > 1
    this.#endedBy = owner.author + ALERT_ENDS.resolved
    const ended = new Set(versions.flatMap((version) => this.#readEnds(version, clearings.get(version.id))).map(tagOf))
    for (const alert of this.#inForce.flatMap(firingOf)) {
      const undrainedBy = this.#undrainedBy.get(idOf(alert))
      this.#endedBy = undrainedBy ?? this.#endedBy
      // Another server may have made a version without knowing of that end.
      const isResolved = ended.has(tagOf(alert)) || (this.#endOf(alert)?.end ?? NEVER) > (alert.after ?? NEVER)
      if (undrainedBy !== undefined || isResolved) this.#isChanged = true
      else if (alert.until > (this.#firing.get(tagOf(alert))?.until ?? timeMs)) this.#firing.set(tagOf(alert), alert)
    }
  }

  get isHeld(): boolean {
    return this.#firing.size > 0
  }

  /** Whether `resolve` has ended an alert. Another one can take its place without taking more room. */
  get hasShrunk(): boolean {
    return this.#resolved.length > 0
  }

  /** Ends alerts, also their earlier times whose end was lost, but not later ones. `ends` has the time of each end by key. */
  resolve(ends: ReadonlyMap<string, number>): void {
    const hasEnded = ({ key, start }: FiringAlert): boolean => start <= (ends.get(key) ?? -1)
    for (const [tag, alert] of this.#firing) {
      if (!hasEnded(alert)) continue
      this.#firing.delete(tag)
      this.#resolved.push(alert)
      this.#isChanged = true
    }
  }

  /**
   * Renews the alerts that hold the drain, and adds others until `room` of these alerts hold it. `late` are those that were resolved
   * a moment ago: replicas of Alertmanager may arrive out of order. `ignored` found no room, and no other one holds it for them.
   */
  fire(
    alerts: readonly ReceivedAlert[],
    forMs: number,
    room: number,
  ): Record<'late' | 'ignored', readonly ReceivedAlert[]> {
    const until = this.#timeMs + forMs
    const sent = new Map(alerts.map((alert) => [idOf(alert), alert]))
    const known = this.#firing
      .values()
      .filter((alert) => sent.has(idOf(alert)))
      .toArray()
    const isFresh = (alert: FiringAlert): boolean => alert.until > until - forMs / 4
    const isDue = !known.every(isFresh)
    this.#isChanged ||= isDue
    for (const alert of known) {
      if (isDue) this.#firing.set(tagOf(alert), { ...alert, until: Math.max(alert.until, until) })
      this.#summaries.set(idOf(alert), sent.get(idOf(alert))!.summary)
    }
    const lastOf = (times: ReadonlyMap<string, number>): number =>
      maxOf(alerts.map(({ name }) => times.get(name) ?? NEVER))
    const resolvedAt = lastOf(this.#sample.resolvedAt)
    const undrainedAt = lastOf(this.#sample.undrainedAt)
    const late: ReceivedAlert[] = []
    const left: ReceivedAlert[] = []
    for (const [id, alert] of sent) {
      const { key, start, name, summary } = alert
      if (this.#summaries.has(id) || this.#undrainedBy.has(id) || start <= undrainedAt) continue
      const known = this.#endOf(alert)
      const at = this.#resolvedAt.get(id) ?? (start <= resolvedAt ? resolvedAt : NEVER)
      // A time that is further ahead comes from a wrong clock.
      if ([at, known?.createdAt ?? NEVER].some((time) => Math.abs(this.#timeMs - time) < LATE_MS)) late.push(alert)
      else if (this.#summaries.size < room && this.#firing.size < FIRING_MAX) {
        const joining = { key, start, joined: this.#version, ...(known && { after: known.end }), until, name }
        this.#firing.set(tagOf(joining), joining)
        this.#summaries.set(id, summary)
        this.#isChanged = true
      } else left.push(alert)
    }
    return { late, ignored: this.#summaries.size === 0 ? left : [] }
  }

  get change(): DrainChange {
    const { author } = this.#owner
    const by = this.isHeld ? author + ALERT_ENDS.replaced : this.#endedBy
    return {
      made: this.#isChanged && this.isHeld ? [this.#nextVersion()] : [],
      cleared: this.#isChanged
        ? this.#inForce.map((override) => ({ id: override.id, by, at: this.#timeMs, override }))
        : [],
    }
  }

  /** The end that some server has got for this time of an alert, or for a later one. */
  #endOf({ key, start }: Pick<FiringAlert, 'key' | 'start'>): ReturnType<KnownEnds['get']> {
    const known = this.#ends.get(key)
    return known !== undefined && start <= known.end ? known : undefined
  }

  #nextVersion(): Override {
    const firing = [...this.#firing.values()].sort(
      (a, b) => a.start - b.start || a.name.localeCompare(b.name, 'en') || (tagOf(a) < tagOf(b) ? -1 : 1),
    )
    const first = firing[0]!
    const summary = this.#summaries.get(idOf(first))
    const others = new Set(firing.map(idOf)).size - 1
    const more = others === 0 ? '' : ` (and ${others + 1 < SAMPLE_MAX ? '' : 'at least '}${others} more)`
    const digest = hash('sha256', `${this.#version} ${firing.map(tagOf)}`, 'buffer')
    const { author, target } = this.#owner
    return {
      id: `alert-${first.key}-${first.start.toString(36)}-${digest.readUIntBE(0, 5)}`,
      target,
      action: 'drain',
      alerts: { version: this.#version, replaces: this.#inForce.map(({ id }) => id), firing, resolved: this.#resolved },
      reason: `alert ${first.name}${summary ? `: ${summary}` : ''}`.slice(0, REASON_MAX - more.length) + more,
      author,
      createdAt: this.#timeMs,
      expiresAt: maxOf(firing.map(({ until }) => until)),
    }
  }

  /** Notes how the alerts of a version have ended, and returns those that were resolved. */
  #readEnds(version: Override, clearing: Clearing | undefined): readonly FiringAlert[] {
    const note = (alerts: readonly FiringAlert[], at: number): readonly FiringAlert[] => {
      for (const id of alerts.map(idOf)) this.#resolvedAt.set(id, Math.max(at, this.#resolvedAt.get(id) ?? at))
      return alerts
    }
    const before = note(version.alerts?.resolved ?? [], version.createdAt)
    const end = alertEndOf(clearing)
    if (clearing === undefined || end === 'replaced') return before
    const firing = firingOf(version)
    const isResolved = end === 'resolved'
    const times = this.#sample[isResolved ? 'resolvedAt' : 'undrainedAt']
    // The time of a clock that is ahead would hold back the alerts that begin until then.
    if (firing.length >= SAMPLE_MAX && clearing.at < this.#timeMs + LATE_MS)
      for (const { name } of firing) times.set(name, Math.max(clearing.at, times.get(name) ?? NEVER))
    if (isResolved) return [...before, ...note(firing, clearing.at)]
    for (const alert of firing) this.#undrainedBy.set(idOf(alert), clearing.by)
    return before
  }
}

function firingOf({ alerts }: Override): readonly FiringAlert[] {
  return alerts?.firing ?? []
}

function idOf({ key, start }: Pick<FiringAlert, 'key' | 'start'>): string {
  return `${key} ${start}`
}

function tagOf(alert: FiringAlert): string {
  return `${idOf(alert)} ${alert.joined}`
}

/** The most characters in the reason of a drain by alerts. */
export const REASON_MAX = 200
const NEVER = Number.NEGATIVE_INFINITY
const LATE_MS = 30_000
