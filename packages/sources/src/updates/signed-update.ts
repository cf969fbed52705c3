import type { UpdateRule } from '@windrose/config'
import { formatName, type Name, nameKey, Rcode } from '@windrose/dns'
import type { Served } from '@windrose/snapshot'
import { findName } from '@windrose/zone'
import type { DnsUpdate } from './read-update.ts'
import { prohibited, type UpdateOutcome, updateRefusal } from './update-outcome.ts'

/** The signature of an update, with the rule of its key. */
export interface SignedUpdate {
  readonly rule: UpdateRule
  /** The signature in hexadecimal: the same for all copies of the message. */
  readonly mac: string
  /** The end of the second in which it was signed, in epoch milliseconds by the client's clock. */
  readonly signedBy: number
}

/** Refuses an update with a name that belongs to a zone below that of the rule. */
export function checkZone(served: Served, { apex }: UpdateRule, { prerequisites, changes }: DnsUpdate): UpdateOutcome {
  const { snapshot, compiled } = served.current
  const own = formatName(apex).toLowerCase()
  for (const { owner } of [...prerequisites, ...changes]) {
    const zone = compiled.configuration.zones[findName(snapshot.zones, owner)?.zone ?? -1]?.apex
    if (zone?.toLowerCase() !== own)
      return updateRefusal(Rcode.NOTZONE, `${formatName(owner)} belongs to the zone ${zone}`)
  }
  return undefined
}

/** Why a key may not change this owner, whatever records it has. */
export function checkOwner({ rule }: SignedUpdate, owner: Name): UpdateOutcome {
  if (rule.names === undefined || rule.names.includes(nameKey(owner))) return undefined
  const hosts = rule.templates === undefined ? '' : ', and is not a host of its "templates"'
  return prohibited(`${formatName(owner)} is not among the "names" of the key${hosts}`)
}
