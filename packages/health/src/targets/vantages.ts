import type { Check } from '../checks/check.ts'
import { TargetState } from '../target-state.ts'
import type { ProbeTarget } from './probe-target.ts'

/** Whether a vantage may vote on a check. It may not if the check names only other vantages. */
export function mayVote(vantage: string, { vantages = 'all' }: Pick<Check, 'vantages'>): boolean {
  return vantages === 'all' || vantages.includes(vantage)
}

/**
 * Whether the process with these states seems to have the address family of a target. It proves that it has IPv6 by reaching any
 * such target. It is assumed to have IPv4, unless only IPv6 has worked.
 */
export function reachesFamily(states: Uint8Array, targets: readonly ProbeTarget[], position: number): boolean {
  let known = REACHED.get(states)
  if (known?.targets !== targets) {
    known = { targets, families: new Set(targets.filter((_, i) => states[i]! > TargetState.none).map(familyOf)) }
    REACHED.set(states, known)
  }
  const family = familyOf(targets[position]!)
  const hasIpv6 = known.families.has('ipv6') || known.families.has('local ipv6')
  return family === 'name' || known.families.has(family) || (family === 'ipv4' && !hasIpv6)
}

/** The memoized families that a row of states has reached. A row never changes, and most processes keep theirs for hours. */
const REACHED = new WeakMap<Uint8Array, { readonly targets: unknown; readonly families: ReadonlySet<string> }>()

/** The family of a target. Local IPv6 counts apart, because a machine may have IPv6 within its own site, and no transit. */
function familyOf({ family, address, connectTo }: ProbeTarget): ProbeTarget['family'] | 'local ipv6' {
  if (family === 'name' && connectTo === undefined) return family
  const text = connectTo ?? address
  if (!text.includes(':')) return 'ipv4'
  return GLOBAL_UNICAST.test(text) ? 'ipv6' : 'local ipv6'
}

/** Matches an address in 2000::/3. */
const GLOBAL_UNICAST = /^[23][\da-f]{3}:/i
