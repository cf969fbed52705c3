import { createHash } from 'node:crypto'
import type { REQUESTS, Read } from '@windrose/api'
import {
  type Clearing,
  type GrowingSet,
  isExpired,
  type Override,
  type OverrideTarget,
  printableText,
} from '@windrose/health'
import { maxOf } from '@windrose/system'
import { ApiError } from '../api-error.ts'

/** One alert of a notification. */
export type Alert = Read<(typeof REQUESTS)['POST /api/v1/alerts']>['alerts'][number]

/**
 * Turns the alerts of one notification into drains and their ends.
 *
 * Each alert has drains of its own, with ids of the form `alert-KEY-START-NUMBER`. The key is a hash of the caller, the target and
 * the labels, so every server finds the same ids, and an alert can end nothing but its own drains. An override never changes, so
 * a renewal is a drain with the next number.
 */
export class AlertDrains {
  readonly made: Override[] = []
  readonly cleared: (Clearing & { readonly override: Override })[] = []
  readonly #clearings: GrowingSet<Override>['cleared']
  readonly #byKey = new Map<string, Drain[]>()
  readonly #author: string
  readonly #timeMs: number
  #room = DRAINS_MAX

  constructor({ made, cleared }: GrowingSet<Override>, author: string, timeMs: number) {
    this.#clearings = cleared
    this.#author = author
    this.#timeMs = timeMs
    for (const override of made.values()) this.#know(override)
  }

  /** Makes or renews the drain of a firing alert. Throws an ApiError if it cannot. */
  fire(alert: Alert, text: string, target: OverrideTarget, forMs: number): void {
    const key = this.#keyOf(alert, text)
    const start = Math.max(0, alert.startsAt)
    const drains = (this.#byKey.get(key) ?? []).filter((drain) => drain.start === start)
    for (const { by, at } of drains.flatMap(({ override }) => this.#clearings.get(override.id) ?? [])) {
      if (by.endsWith(RENEWED)) continue
      // An operator has decided that the target serves in spite of this alert.
      if (!by.endsWith(RESOLVED)) return
      // Replicas of Alertmanager may arrive out of order. If the alert does fire again, it is retried.
      if (this.#timeMs - at < LATE_MS) throw new ApiError(503, 'this alert was resolved a moment ago: try again later')
    }
    const standing = drains.map(({ override }) => override).filter((override) => this.#stands(override))
    if (standing.some(({ expiresAt }) => expiresAt! > this.#timeMs + 0.75 * forMs)) return
    if (this.#room <= 0) {
      throw new ApiError(429, `alerts have made ${DRAINS_MAX} drains that ended less than a day ago: try again later`)
    }
    const number = Math.max(0, maxOf(drains.map((drain) => drain.number))) + 1
    const { alertname = 'without a name' } = alert.labels
    const { summary } = alert.annotations ?? {}
    const override: Override = {
      id: `alert-${key}-${start.toString(36)}-${number}`,
      target,
      action: 'drain',
      reason: printableText(`alert ${alertname}${summary ? `: ${summary}` : ''}`, 200),
      author: this.#author,
      createdAt: this.#timeMs,
      expiresAt: this.#timeMs + forMs,
    }
    this.made.push(override)
    this.#know(override)
    for (const old of standing) this.#clear(old, RENEWED)
  }

  /** Ends the drains of an alert, also those of earlier times whose end was lost, but not those of a later time. */
  resolve(alert: Alert, text: string): void {
    const end = Math.max(0, alert.startsAt, alert.endsAt)
    for (const { override, start } of this.#byKey.get(this.#keyOf(alert, text)) ?? []) {
      if (start <= end && this.#stands(override)) this.#clear(override, RESOLVED)
    }
  }

  #keyOf({ labels }: Alert, text: string): string {
    const sorted = Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1))
    return createHash('sha256')
      .update(JSON.stringify([this.#author, text, sorted]))
      .digest('hex')
      .slice(0, 12)
  }

  #know(override: Override): void {
    const [, key, start = '', number] = /^alert-(\w+)-(\w+)-(\d+)$/.exec(override.id) ?? []
    if (key === undefined) return
    if (!this.#byKey.has(key)) this.#byKey.set(key, [])
    this.#byKey.get(key)!.push({ override, start: Number.parseInt(start, 36), number: Number(number) })
    if (!isExpired(override, this.#timeMs - DAY_MS)) this.#room--
  }

  #stands(override: Override): boolean {
    const { id } = override
    return !isExpired(override, this.#timeMs) && !this.#clearings.has(id) && !this.cleared.some((one) => one.id === id)
  }

  #clear(override: Override, why: string): void {
    this.cleared.push({ id: override.id, by: `${this.#author}${why}`, at: this.#timeMs, override })
  }
}

interface Drain {
  readonly override: Override
  /** When the alert began to fire, by the clock of its sender. */
  readonly start: number
  readonly number: number
}

const RENEWED = ' (drain renewed)'
const RESOLVED = ' (alert resolved)'
const LATE_MS = 30_000
/** Servers exchange an override until a day after its end. */
const DAY_MS = 86_400_000
const DRAINS_MAX = 2000
