import { type FileRr, isWithin, nameInRdata, type Problem, printName, printRtype, Rtype } from '@windrose/dns'
import { APEX } from '../build/name-table.ts'
import type { ZoneTree } from '../build/zone-tree.ts'
import type { CheckedZone } from './occlusion.ts'
import { resolveTarget } from './resolve-target.ts'
import { warn } from './zone-problem.ts'

/**
 * Warns of name servers without addresses, and of NS, MX and SRV records that point to a CNAME (RFC 2181 section 10.3, RFC 2782).
 */
export function checkTargets(zone: CheckedZone): Problem[] {
  const { tree, hiddenBy } = zone
  const problems: Problem[] = []
  for (const rtype of [Rtype.NS, Rtype.MX, Rtype.SRV]) {
    for (const node of tree.nodesWith(rtype)) {
      if (hiddenBy[node]! >= 0) continue
      for (const record of tree.recordsOfType(node, rtype)) {
        if (rtype === Rtype.NS) problems.push(...checkNameServer(zone, node, record))
        problems.push(...checkCname(zone, record))
      }
    }
  }
  return problems
}

/** A name server in this zone must have an address; one inside a delegated zone must have glue. */
function checkNameServer(zone: CheckedZone, node: number, ns: FileRr): Problem[] {
  const target = nameInRdata(ns.rtype, ns.rdata)
  if (target === undefined) return []
  const name = printName(target)
  if (node !== APEX && isWithin(target, ns.owner)) {
    const glue = zone.tree.names.find(target)
    if (glue >= 0 && hasAddress(zone.tree, glue)) return []
    return [
      warn(ns.position, {
        message: `${printName(ns.owner)} is delegated to ${name}, a name below the zone cut, and there is no address (glue) for it`,
        hint: `add one, such as: ${name} 3600 IN A 192.0.2.1`,
      }),
    ]
  }
  const found = resolveTarget(zone, target)
  const isCname = found.kind === 'found' && zone.tree.has(found.node, Rtype.CNAME)
  const hasNone = found.kind === 'missing' || (found.kind === 'found' && !isCname && !hasAddress(zone.tree, found.node))
  if (!hasNone) return []
  return [
    warn(ns.position, {
      message: `the name server ${name} of ${printName(ns.owner)} is in this zone, but has no address`,
      hint: `add one, such as: ${name} 3600 IN A 192.0.2.1`,
    }),
  ]
}

function checkCname(zone: CheckedZone, record: FileRr): Problem[] {
  const target = nameInRdata(record.rtype, record.rdata)
  const found = target && resolveTarget(zone, target)
  const isCname =
    (found?.kind === 'found' && zone.tree.has(found.node, Rtype.CNAME)) ||
    (found?.kind === 'hidden' && found.by === 'dname')
  if (target === undefined || !isCname) return []
  return [
    warn(record.position, {
      message: `the ${printRtype(record.rtype)} record points at ${printName(target)}, which has a CNAME record`,
      hint: 'name the host itself: resolvers may not follow a CNAME here',
    }),
  ]
}

/** A steered name gets its addresses from steering. */
function hasAddress(tree: ZoneTree, node: number): boolean {
  return tree.steered.has(node) || tree.has(node, Rtype.A) || tree.has(node, Rtype.AAAA)
}
