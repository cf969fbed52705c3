import { formatRtype, isMadeBySigner, Rtype } from '@windrose/dns'
import type { Problem } from '@windrose/text'
import type { ZoneTree } from '../build/zone-tree.ts'
import { zoneError } from './zone-problem.ts'

/**
 * Refuses a zone file that is already signed: its signatures do not cover the records of steered names, and its NSEC chain may
 * deny these names. With a DS record in the parent zone, every validating resolver would reject such answers (RFC 4035 section
 * 5).
 */
export function checkSigned({ table }: ZoneTree, isSigned: boolean): Problem[] {
  const made: number[] = []
  for (let row = 0; row < table.count; row++) {
    if (table.node(row) >= 0 && isMadeBySigner(table.rtype(row))) made.push(row)
  }
  const signatures = made.filter((row) => table.rtype(row) === Rtype.RRSIG)
  const [first] = signatures
  if (first !== undefined) {
    return [
      zoneError(table.position(first), {
        message: `the file is signed already (${signatures.length} RRSIG records): presigned zones are not supported`,
        hint: 'have windrose sign with the same keys: "windrose keys dnssec import", and "dnssec.keys" in the zone',
      }),
    ]
  }
  const [chain] = made
  if (!isSigned || chain === undefined) return []
  return [
    zoneError(table.position(chain), {
      message: `windrose signs the zone and makes its NSEC records, but the file has an ${formatRtype(table.rtype(chain))} record`,
      hint: 'use the file as it was before signing',
    }),
  ]
}
