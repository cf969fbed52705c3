import { type Name, Rtype } from '@windrose/dns'
import { Found, type Lookup, nodeRrsetCount } from '@windrose/zone'
import type { Exchange } from './exchange.ts'
import { ACME_SERVICE } from './steered/built-in-services.ts'
import { HEADER_LENGTH } from './wire/parse-query.ts'

/**
 * What the fleet of a server may know, while the server has never heard it. A resolver believes a denial and asks no other server,
 * so these questions get SERVFAIL. So do those for challenges.
 */
export interface Unheard {
  /** Whether a revision may have added any name and any record. */
  readonly isAnything?: boolean
  /** Whether the server knows that its files were replaced. Then every question gets SERVFAIL. */
  readonly isOutdated?: boolean
  /** By service: whether it has a pool that only sources fill. */
  readonly services: readonly boolean[]
  /** The names below which templates allow hosts, in lower case. */
  readonly templates: readonly Name[]
}

/** Whether the fleet may have an answer for the name that was found to have none. `owner` is omitted for the question's name. */
export function mayBeKnown({ packet, query }: Exchange, found: Lookup, unheard: Unheard, owner?: Name): boolean {
  if (unheard.isAnything === true) return true
  const isForAddresses = query.qtype === Rtype.A || query.qtype === Rtype.AAAA
  if (found.kind === Found.steered) {
    if (found.service === ACME_SERVICE) return query.qtype === Rtype.TXT
    return isForAddresses && unheard.services[found.service] === true
  }
  const isMissing = found.kind === Found.nxdomain
  // A host never takes a name that has records.
  if (!isMissing && !(isForAddresses && (found.wildcard || nodeRrsetCount(found.image, found.node) === 0))) return false
  const name = owner ?? packet
  const start = owner === undefined ? HEADER_LENGTH : 0
  const end = start + (owner ?? query.qname).length
  for (let i = 0; i < unheard.templates.length; i++) {
    const parent = unheard.templates[i]!
    if (endsWith(name, start, end, parent, 0, parent.length)) return true
    // NXDOMAIN also denies all names below (RFC 8020).
    if (isMissing && endsWith(parent, 0, parent.length, name, start, end)) return true
  }
  return false
}

/** Like `isWithin`, for names inside other octets: a slice would allocate. */
function endsWith(name: Uint8Array, start: number, end: number, tail: Uint8Array, from: number, to: number): boolean {
  let at = start
  while (end - at > to - from) at += name[at]! + 1
  if (end - at !== to - from) return false
  for (let i = from; i < to; i++) if (lowerCase(name[at++]!) !== lowerCase(tail[i]!)) return false
  return true
}

function lowerCase(octet: number): number {
  return octet >= 0x41 && octet <= 0x5a ? octet | 0x20 : octet
}
