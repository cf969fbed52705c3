import type { UpdateRule } from '@windrose/config'
import { type Name, nameKey, printName, Rcode } from '@windrose/dns'
import type { Served } from '@windrose/snapshot'
import { findName } from '@windrose/zone'
import type { Update } from './read-update.ts'
import { prohibited, refusal, type UpdateOutcome } from './update-outcome.ts'

/** An update, with the rule of its key. */
export interface SignedUpdate extends Update {
  readonly rule: UpdateRule
  /** The signature in hexadecimal: the same for all copies of the message. */
  readonly mac: string
  /** The end of the second in which it was signed, in epoch milliseconds by the client's clock. */
  readonly signedBy: number
}

/** Why a key may not touch this owner, whatever records it has. */
export function checkOwner(served: Served, { rule }: SignedUpdate, owner: Name): UpdateOutcome {
  const { snapshot, compiled } = served.current
  const zone = compiled.configuration.zones[findName(snapshot.zones, owner)?.zone ?? -1]?.apex
  if (zone?.toLowerCase() !== printName(rule.apex).toLowerCase()) {
    return refusal(Rcode.NOTZONE, `${printName(owner)} belongs to the zone ${zone}`)
  }
  if (rule.names === undefined || rule.names.includes(nameKey(owner))) return undefined
  return prohibited(`${printName(owner)} is not among the "names" of the key`)
}
