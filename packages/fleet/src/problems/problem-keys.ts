import { hash } from 'node:crypto'
import type { Impact } from './problems.ts'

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
