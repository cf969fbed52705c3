import { readPublishedChecks } from '@windrose/fleet'
import type { ProbeTarget, TargetList } from '@windrose/health'
import type { PeerEntry } from '@windrose/store'

/** The checks that servers have published. */
export interface CheckLists {
  /** The targets of all lists, without duplicates. */
  readonly targets: readonly ProbeTarget[]
  /** The distinct lists. */
  readonly lists: readonly TargetList[]
}

/**
 * Returns the servers whose check lists count: those that have written within the last 10 minutes. If there are none, all known
 * servers count, because then this process is probably cut off. `now` is in milliseconds of LivedClock.
 */
export function serversWithChecks(received: Iterable<PeerEntry>, now: number): readonly PeerEntry[] {
  const servers = [...received].filter(({ kind, parts }) => kind === 'server' && parts.has('checks'))
  // An entry that was already there at the start may be recent.
  const alive = servers.filter(({ receivedAt }) => now - Math.max(receivedAt, 0) < FORGET_MS)
  return alive.length > 0 ? alive : servers
}

/** Joins the checks that these servers have published. */
export function joinCheckLists(servers: readonly PeerEntry[]): CheckLists {
  const lists = new Map<string, TargetList>()
  const targets = new Map<string, ProbeTarget>()
  for (const { parts } of servers) {
    const { targets: wanted, list } = readPublishedChecks(parts.get('checks')?.body)
    lists.getOrInsert(list.hash, list)
    for (const target of wanted) {
      if (!isProbeTarget(target)) continue
      const known = targets.get(target.id)
      if (known === undefined || (!hasNames(known) && hasNames(target))) targets.set(target.id, target)
    }
  }
  return { targets: [...targets.values()], lists: [...lists.values()] }
}

/**
 * Whether a target has the names to ask for. Of targets with one id, such a one is preferred: the id does not cover the names, and some
 * servers may publish none.
 */
export function hasNames({ check }: ProbeTarget): boolean {
  return 'impliedHosts' in check
}

/** Checks the fields that the scheduler needs. If the check itself makes no sense, its probes report that. */
export function isProbeTarget(value: unknown): value is ProbeTarget {
  const { id, address, check, site = '', pool = '', owner = '' } = (value ?? {}) as Partial<ProbeTarget>
  if (typeof id !== 'string' || typeof address !== 'string' || typeof check !== 'object' || check === null) return false
  const { type, name, intervalMs, timeoutMs, rise, fall, jitter, downAfterMs = 0 } = check
  return (
    typeof type === 'string' &&
    typeof name === 'string' &&
    typeof site === 'string' &&
    typeof pool === 'string' &&
    typeof owner === 'string' &&
    (type === 'push' || intervalMs >= MIN_INTERVAL_MS) &&
    [intervalMs, timeoutMs, rise, fall, jitter, downAfterMs].every((figure) => Number.isFinite(figure) && figure >= 0)
  )
}

const FORGET_MS = 600_000
/** The minimum of the configuration. */
const MIN_INTERVAL_MS = 100
