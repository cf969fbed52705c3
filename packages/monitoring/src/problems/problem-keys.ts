import { hash } from 'node:crypto'
import { type AnyKind, isKind, KINDS } from '@windrose/api'
import type { Impact, Problem } from '@windrose/fleet'

/** The problems that share their notifications, as the alerts of a group do in Alertmanager. */
export type Group = Pick<Problem, 'kind' | 'subject'>

/** The name of a problem's group in the notification log. That of an incident is its bare site. */
export function groupOf({ kind, subject }: Group): string {
  return kind === 'site_down' ? subject : `${kind}:${KINDS[kind].groupBy === 'subject' ? subject : ''}`
}

/** Parses the name of a group. Undefined for a kind of a later release. */
export function readGroup(name: string): Group | undefined {
  const colon = name.indexOf(':')
  const kind: AnyKind | string = colon < 0 ? 'site_down' : name.slice(0, colon)
  return isKind(kind) ? { kind, subject: name.slice(colon + 1) } : undefined
}

/** The id of a problem: `KEY@GROUP`. It is the same on all servers. Problems with one id are news only once. */
export function idOf(problem: Problem): string {
  const { kind, subject, impact } = problem
  const key = impact?.key ?? (KINDS[kind].groupBy === 'kind' ? problemKey(subject, 'down') : ONLY_KEY)
  return `${key}@${groupOf(problem)}`
}

/** The key of the only problem of a group. */
export const ONLY_KEY = 'problem'

/** The key of a problem within its group. It is short, because the log has thousands. Open alerts have these keys, so they must not change. */
export function problemKey(subject: string, kind: Impact['kind'], part = ''): string {
  return hash('sha256', `${subject} ${kind} ${part}`, 'base64url').slice(0, 8)
}

/**
 * The key of an unreliable pool. The pools of a sick site become unreliable one by one, over minutes. They share a key, so that
 * a receiver is paged once. A pool that comes much later than the first has a cause of its own.
 */
export function unreliableKey(subject: string, part: string, afterFirstMs: number): string {
  return problemKey(afterFirstMs < TOGETHER_MS ? '' : subject, 'partial', `unreliable ${part}`)
}

const TOGETHER_MS = 600_000
