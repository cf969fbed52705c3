import { equalNames, type FileRr, formatName, isWithin, type Name, Rtype } from '@windrose/dns'
import type { Position, Problem } from '@windrose/text'
import type { ZoneTree } from '../build/zone-tree.ts'
import { APEX } from '../image/layout.ts'
import { standsBesideCname } from '../lookup/lookup.ts'
import type { CheckedZone } from './occlusion.ts'
import { formatTypes, zoneError, zoneWarning } from './zone-problem.ts'

/**
 * Checks that there is one SOA record at the apex and none elsewhere, and that the apex has NS records (RFC 1034 section 4.2.1, RFC 1035
 * 5.2).
 */
export function checkApex(tree: ZoneTree, position: Position): Problem[] {
  const apex = formatName(tree.owner(APEX))
  const soas = tree.recordsOfType(APEX, Rtype.SOA)
  const problems: Problem[] = []
  if (soas.length === 0) {
    problems.push(
      zoneError(position, {
        message: `the zone ${apex} has no SOA record`,
        hint: `begin the file with one, such as: ${apex} 3600 IN SOA ns1.${suffix(apex)} hostmaster.${suffix(apex)} 1 7200 1800 1209600 300`,
      }),
    )
  }
  for (const soa of soas.slice(1)) {
    problems.push(
      zoneError(soa.position, { message: `the zone ${apex} has more than one SOA record`, hint: 'keep one of them' }),
    )
  }
  for (const node of tree.nodesWith(Rtype.SOA)) {
    if (node === APEX) continue
    for (const soa of tree.recordsOfType(node, Rtype.SOA)) {
      problems.push(
        zoneError(soa.position, {
          message: `the SOA record of ${formatName(soa.owner)} is not at the apex, ${apex}`,
          hint: 'check the owner, or make the name a zone of its own',
        }),
      )
    }
  }
  if (!tree.has(APEX, Rtype.NS)) {
    problems.push(
      zoneError(soas[0]?.position ?? position, {
        message: `the zone ${apex} has no NS record at its apex`,
        hint: `name its servers, such as: ${apex} 3600 IN NS ns1.${suffix(apex)}`,
      }),
    )
  }
  return problems
}

/** What follows a label in a name below the apex. */
function suffix(apex: string): string {
  return apex === '.' ? '' : apex
}

/** Checks that a CNAME is alone at its name (RFC 1034 section 3.6.2), and a DNAME alone of its type (RFC 6672 2.4). */
export function checkCnames(tree: ZoneTree): Problem[] {
  const crowded = (rtype: number): number[] => tree.nodesWith(rtype).filter((node) => tree.size(node) > 1)
  return [
    ...crowded(Rtype.CNAME).flatMap((node) => checkCname(tree, node)),
    ...crowded(Rtype.DNAME).flatMap((node) => checkDname(tree, node)),
  ]
}

function checkCname(tree: ZoneTree, node: number): Problem[] {
  const [cname, second] = tree.recordsOfType(node, Rtype.CNAME)
  const owner = formatName(tree.owner(node))
  const problems: Problem[] = []
  if (second !== undefined) {
    problems.push(
      zoneError(second.position, {
        message: `${owner} has more than one CNAME record`,
        hint: 'a name has one CNAME record at most',
      }),
    )
  }
  const beside = tree.recordsAt(node, (rtype) => rtype !== Rtype.CNAME && !standsBesideCname(rtype))
  if (beside.length > 0) {
    problems.push(
      zoneError(cname!.position, {
        message: `${owner} has a CNAME record and others: ${formatTypes(beside)}`,
        hint: 'a CNAME cannot coexist with other records: keep either it or the others',
      }),
    )
  }
  return problems
}

function checkDname(tree: ZoneTree, node: number): Problem[] {
  const [, second] = tree.recordsOfType(node, Rtype.DNAME)
  if (second === undefined) return []
  const message = `${formatName(tree.owner(node))} has more than one DNAME record`
  return [zoneError(second.position, { message, hint: 'the names below a name can lead to one name only' })]
}

/** Reports what a wildcard cannot do: delegate (RFC 4592 section 4.2), or redirect the names that it matches (section 4.4). */
export function checkWildcards({ tree, hiddenBy }: CheckedZone): Problem[] {
  const problems: Problem[] = []
  for (let node = 0; node < tree.names.count; node++) {
    if (!tree.names.isWildcard(node) || hiddenBy[node]! >= 0) continue
    const owner = formatName(tree.owner(node))
    const [ns] = tree.recordsOfType(node, Rtype.NS)
    if (ns !== undefined) {
      problems.push(
        zoneError(ns.position, {
          message: `${owner} has NS records, but a wildcard cannot delegate`,
          hint: 'delegate each name separately',
        }),
      )
    }
    const [dname] = tree.recordsOfType(node, Rtype.DNAME)
    if (dname !== undefined) {
      problems.push(
        zoneWarning(dname.position, {
          message: `the DNAME of ${owner} redirects only names below a literal asterisk`,
          hint: 'put the DNAME at the name above, or use a wildcard CNAME',
        }),
      )
    }
  }
  return problems
}

/** Why a record is left out: its name is outside the zone, or it belongs to the parent zone. Undefined for all others. */
export function findMisfit(apex: Name, record: FileRr): Problem | undefined {
  if (!isWithin(record.owner, apex)) {
    return zoneWarning(record.position, {
      message: `${formatName(record.owner)} is not in the zone ${formatName(apex)}; the record is left out`,
      hint: 'check the $ORIGIN and the final dot of the name',
    })
  }
  if (record.rtype === Rtype.DS && equalNames(record.owner, apex)) {
    return zoneWarning(record.position, {
      message: `a DS record of ${formatName(apex)} belongs in its parent's zone (RFC 4035 section 2.4); the record is left out`,
      hint: 'hand it to the operator of the parent zone',
    })
  }
  return undefined
}
