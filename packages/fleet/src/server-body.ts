import { printableText } from '@windrose/health'
import type { SiteFlow } from './capacity/step-capacity.ts'

/** Queries a second of one server, as the mean of the last minute. */
export interface QueryRates {
  readonly answered: number
  /** Queries that the kernel dropped because a receive buffer was full, and responses that could not be sent; null if not known. */
  readonly lost: number | null
}

/** The checks that a process cannot run, and the reason for the first of them. */
export interface BlindChecks {
  readonly count: number
  readonly reason: string
}

/** The body of a beat of a server. An agent sends only the first fields, up to `blind`. */
export interface ServerBody {
  /** The process was stopped on purpose, so it is not reported as lost. */
  readonly left?: boolean
  /** The process is cut off: no control server answers, and it does not vote. */
  readonly cut: boolean
  /** Its check results, packed, by the hash of the target list. */
  readonly words: Readonly<Record<string, string>>
  /** The version of windrose. */
  readonly version: string
  /** Release b7b9a8c8 does not send it. */
  readonly commit?: string | undefined
  /** Only of agents: due probes that were skipped in the last hour. Older releases do not send it. */
  readonly skipped?: number
  /** Its time of day in epoch milliseconds, rounded to CLOCK_STEP_MS. Release b7b9a8c8 sends neither this nor `blind`. */
  readonly time?: number
  /** Absent if it can run all its checks. */
  readonly blind?: BlindChecks
  /** For how many milliseconds it has run without a pause or a cut. */
  readonly steady?: number
  readonly revision: string
  /** A digest of all verdicts that it steers by. Servers with the same revision and digest give the same answers. */
  readonly digest: string
  /** When the digest last changed, in epoch milliseconds. Older releases do not send it. */
  readonly digestAt?: number
  /** The time of its LivedClock, from which others compute the age of its pushes. */
  readonly lived: number
  /** Older releases do not send it. */
  readonly queries?: QueryRates
  /** Its answer rates by site. */
  readonly load: Readonly<Record<string, SiteFlow>>
  /** The shares of clients that full sites keep and take, if this server decides on them. */
  readonly shares?: unknown
}

/** Reads the body of another process. Missing fields and those of a wrong type become empty; unknown fields are dropped. */
export function readServerBody(body: unknown): ServerBody {
  const { left, cut, words, version, commit, skipped, revision, digest, digestAt, lived, queries, load, shares } =
    fieldsOf(body)
  const { time, blind, steady } = fieldsOf(body)
  const { count, reason } = fieldsOf(blind)
  return {
    left: left === true,
    cut: cut === true,
    words: textsOf(words),
    version: textOf(version),
    ...(commit === undefined ? {} : { commit: textOf(commit) }),
    ...(Number.isFinite(skipped) ? { skipped: numberOf(skipped) } : {}),
    ...(isTime(time) ? { time: time as number } : {}),
    ...(numberOf(count) > 0 ? { blind: { count: numberOf(count), reason: textOf(reason) } } : {}),
    steady: numberOf(steady),
    revision: textOf(revision),
    digest: textOf(digest),
    ...(isTime(digestAt) ? { digestAt: numberOf(digestAt) } : {}),
    lived: numberOf(lived),
    ...ratesOf(queries),
    load: flowsOf(load),
    ...(shares === undefined ? {} : { shares }),
  }
}

export function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Record<string, unknown>) : {}
}

/** Whether a value is a time in epoch milliseconds that a Date can hold (ECMA-262, 21.4.1.1). */
export function isTime(value: unknown): boolean {
  return Number.isFinite(value) && Math.abs(value as number) <= 8.64e15
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? printableText(value) : ''
}

export function numberOf(value: unknown): number {
  return Number.isFinite(value) ? Math.max(0, value as number) : 0
}

function textsOf(value: unknown): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(fieldsOf(value)).filter((entry): entry is [string, string] => typeof entry[1] === 'string'),
  )
}

function ratesOf(value: unknown): Pick<ServerBody, 'queries'> {
  const { answered, lost } = fieldsOf(value)
  if (!Number.isFinite(answered)) return {}
  return { queries: { answered: numberOf(answered), lost: Number.isFinite(lost) ? numberOf(lost) : null } }
}

function flowsOf(value: unknown): Readonly<Record<string, SiteFlow>> {
  return Object.fromEntries(
    Object.entries(fieldsOf(value)).map(([site, flow]) => {
      const { fixed, own, taken, gone } = fieldsOf(flow)
      return [site, { fixed: numberOf(fixed), own: numberOf(own), taken: numberOf(taken), gone: numberOf(gone) }]
    }),
  )
}
