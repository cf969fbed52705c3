import type { KeptToken } from '@windrose/config'
import type { Log } from '@windrose/system'
import { formatTime } from '../format-values.ts'
import type { Metric } from '../metrics/metric.ts'

/** A certificate or token that windrose depends on. Times are in epoch milliseconds. */
export interface CredentialEnd {
  /** Equal on all machines that see this credential, so that it makes one ticket. */
  readonly subject: string
  /** What it is and where, as the subject of a sentence. */
  readonly title: string
  /** From when people are told. */
  readonly dueAt: number
  readonly endsAt: number
  /** The team of a token, and the agent that has reported a certificate. */
  readonly team?: string | undefined
  readonly machine?: string
}

const DAY_MS = 86_400_000
const MARGIN_MAX_MS = 30 * DAY_MS
/** A shorter token was made for one task, and is meant to end. */
const TOKEN_LIFE_MIN_MS = 7 * DAY_MS

/**
 * When a credential is due and when it ends. Programs renew when a third or a fifth of the lifetime is left. At a sixth, the renewal is
 * overdue.
 */
export function credentialTerm(startsAt: number, endsAt: number): Pick<CredentialEnd, 'dueAt' | 'endsAt'> {
  return { dueAt: endsAt - Math.min(MARGIN_MAX_MS, (endsAt - startsAt) / 6), endsAt }
}

/** The ends of the tokens that expire. One without a known start counts as a long one: a needless ticket costs less than a missed one. */
export function listTokenEnds(tokens: readonly KeptToken[]): readonly CredentialEnd[] {
  return tokens.flatMap(({ name, team, issued, expires }) => {
    if (expires === undefined) return []
    const startsAt = issued === undefined ? 0 : Date.parse(issued)
    const endsAt = Date.parse(expires)
    if (endsAt - startsAt < TOKEN_LIFE_MIN_MS) return []
    return { subject: `token ${name}`, title: `token ${name}`, team, ...credentialTerm(startsAt, endsAt) }
  })
}

/** A credential that ends soon, or has ended. */
export interface DueEnd extends CredentialEnd {
  readonly message: string
}

/** The credentials of a server or agent. It logs each one when it becomes due, and again when it has ended. */
export class CredentialEnds {
  readonly #log: Log
  /** Each credential once, in the order in which they become due. */
  all: readonly CredentialEnd[] = []
  due: readonly DueEnd[] = []

  constructor(log: Log) {
    this.#log = log
  }

  /** Of several ends with one subject, the first gives the title. `now` is in epoch milliseconds. */
  set(ends: readonly CredentialEnd[], now: number): void {
    const logged = new Set(this.due.map(({ message }) => message))
    const bySubject = new Map(ends.toReversed().map((end) => [end.subject, end]))
    this.all = [...bySubject.values()].sort((a, b) => a.dueAt - b.dueAt)
    this.due = this.all
      .filter(({ dueAt }) => dueAt <= now)
      .map((end) => {
        const time = formatTime(end.endsAt).slice(0, 16).replace('T', ' at ')
        return { ...end, message: `${end.title} ${end.endsAt > now ? 'expires' : 'expired'} on ${time} UTC` }
      })
    for (const { subject, message } of this.due) {
      if (!logged.has(message)) this.#log.warn({ event: 'credential_expires', subject }, message)
    }
  }
}

const SERIES_MAX = 1000

/** The metrics of credentials, for servers and for agents that run without a server. */
export const END_METRICS: readonly Metric<{ readonly ends: CredentialEnds }>[] = [
  {
    name: 'windrose_credential_expiry_timestamp_seconds',
    type: 'gauge',
    labelNames: ['credential'],
    help: 'Unix time at which a certificate or token of windrose expires; at most the 1,000 that are due first. The label shows the names of tokens.',
    collect: ({ ends }) =>
      ends.all
        .slice(0, SERIES_MAX)
        .map(({ subject, endsAt }) => ({ labels: { credential: subject }, value: endsAt / 1000 })),
  },
  {
    name: 'windrose_credentials_expiring',
    type: 'gauge',
    help: 'Number of certificates and tokens of windrose with an overdue renewal, including expired ones.',
    collect: ({ ends }) => [{ labels: {}, value: ends.due.length }],
  },
]
