import { readTime } from '@windrose/system'

/**
 * When a key is published, signs and is removed, in the format of BIND's key files (dnssec-settime): epoch seconds. These dates
 * are the only state, so servers with the same files and correct clocks agree without communication.
 */
export interface KeyTimes {
  readonly Created?: number
  /** From this time on the key is in the DNSKEY RRset. */
  readonly Publish?: number
  /** From this time on the key signs. */
  readonly Activate?: number
  readonly Inactive?: number
  /** From this time on the key is removed. */
  readonly Delete?: number
}

/** The name of one of a key's dates. */
export type KeyTime = keyof KeyTimes

const NAMES: readonly KeyTime[] = ['Created', 'Publish', 'Activate', 'Inactive', 'Delete']

/** The stage of its life in which a key is. */
export type KeyState = 'not yet published' | 'published' | 'active' | 'retired' | 'deleted'

/** The state of a key at a time. A key without dates is active. */
export function keyState({ Publish, Activate, Inactive, Delete }: KeyTimes, now: number): KeyState {
  const isOver = (time: number | undefined): boolean => time !== undefined && time <= now
  if (isOver(Delete)) return 'deleted'
  if (isOver(Inactive)) return 'retired'
  if (isOver(Activate) || (Activate === undefined && Publish === undefined)) return 'active'
  return isOver(Publish) ? 'published' : 'not yet published'
}

/** Reads lines such as `Publish: 20261217120000` of a `.private` file; other lines are ignored. */
export function readTimes(lines: ReadonlyMap<string, string>): KeyTimes | { readonly problem: string } {
  const times: Partial<Record<KeyTime, number>> = {}
  for (const name of NAMES) {
    const text = lines.get(name)
    if (text === undefined) continue
    const time = readTime(text, { zone: 'utc' })
    if (typeof time !== 'number') return { problem: `${name}: ${time.problem}` }
    times[name] = time / 1000
  }
  return times
}

/** Formats the dates of a key as lines of a `.private` file. */
export function formatTimes(times: KeyTimes): string {
  return NAMES.flatMap((name) => (times[name] === undefined ? [] : [`${name}: ${formatTime(times[name])}\n`])).join('')
}

/** `20261217120000`, in UTC. */
function formatTime(seconds: number): string {
  return new Date(seconds * 1000).toISOString().replace(/\.\d+Z$|\D/g, '')
}
