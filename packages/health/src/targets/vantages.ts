import type { Check } from '../checks/check.ts'
import { TargetState } from '../target-state.ts'
import type { ProbeTarget } from './probe-target.ts'

/** False if the check names only other vantages. */
export function mayVote(vantage: string, { vantages = 'all' }: Pick<Check, 'vantages'>): boolean {
  return vantages === 'all' || vantages.includes(vantage)
}

/**
 * Whether the process with these states seems to have the address family of a target. It proves that it has IPv6 by reaching any
 * such target. It is assumed to have IPv4, unless only IPv6 has worked.
 */
export function hasFamily(states: Uint8Array, targets: readonly ProbeTarget[], position: number): boolean {
  let known = REACHED.get(states)
  if (known?.targets !== targets) {
    known = { targets, families: new Set(targets.filter((_, i) => states[i]! > TargetState.none).map(familyOf)) }
    REACHED.set(states, known)
  }
  const family = familyOf(targets[position]!)
  return family === 'name' || known.families.has(family) || (family === 'ipv4' && !known.families.has('ipv6'))
}

/** A row of states never changes, and most processes keep theirs for hours. */
const REACHED = new WeakMap<Uint8Array, { readonly targets: unknown; readonly families: ReadonlySet<string> }>()

function familyOf({ family, connectTo }: ProbeTarget): ProbeTarget['family'] {
  if (connectTo === undefined) return family
  return connectTo.includes(':') ? 'ipv6' : 'ipv4'
}
