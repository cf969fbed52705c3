import { type AnyKind, isKind, KINDS } from '@windrose/api'
import { type Problem, problemKey } from '@windrose/fleet'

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

/** Whether the alarm on the answers has found a problem. */
export function isAlarm({ kind }: Pick<Problem, 'kind'>): boolean {
  return kind === 'answers_failing' || kind === 'requests_failing'
}

/** The id of a problem: `KEY@GROUP`. It is the same on all servers. Problems with one id are news only once. */
export function problemId(problem: Problem): string {
  const { kind, subject, impact } = problem
  const key = impact?.key ?? (KINDS[kind].groupBy === 'kind' ? problemKey(subject, 'down') : ONLY_KEY)
  return `${key}@${groupOf(problem)}`
}

/** The key of the only problem of a group. */
export const ONLY_KEY = 'problem'
