import { type Problem, printName, Rtype } from '@windrose/dns'
import { APEX } from '../build/name-table.ts'
import type { ZoneTree } from '../build/zone-tree.ts'
import type { SteeredName } from '../zone.ts'
import { findWildcard } from './resolve-target.ts'
import { printPosition, printTypes, refuse } from './zone-problem.ts'

/**
 * Checks an `_acme-challenge` name: it must have no TXT records in the file, and must not hide names from a wildcard. A name with
 * others below it exists, and a wildcard does not match an existing name (RFC 4592 section 2.2.2).
 */
export function checkChallenge(tree: ZoneTree, node: number, { owner, position }: SteeredName): Problem[] {
  const { names } = tree
  const beside = tree.recordsAt(node, (rtype) => REPLACED.has(rtype))
  if (beside.length > 0) {
    const message = `${printName(owner)} is set at run time, but has records in the zone file: ${printTypes(beside)} (${printPosition(beside[0]!.position)})`
    return [refuse(position, { message, hint: 'remove them, or remove the name from "acme"' })]
  }
  for (let below = node; names.parent(below) > APEX; below = names.parent(below)) {
    const above = names.parent(below)
    if (tree.size(above) > 0 || tree.steered.has(above)) break
    const wildcard = findWildcard(tree, names.parent(above))
    if (wildcard < 0) continue
    if (hasSibling(tree, below)) break
    const name = printName(tree.owner(above))
    const message = `the ACME name ${printName(owner)} would take ${name} from the wildcard ${printName(tree.owner(wildcard))}`
    return [refuse(position, { message, hint: `steer ${name} as well, or give it records` })]
  }
  return []
}

function hasSibling({ names }: ZoneTree, node: number): boolean {
  for (let other = APEX + 1; other < names.count; other++) {
    if (other !== node && names.parent(other) === names.parent(node)) return true
  }
  return false
}

const REPLACED: ReadonlySet<number> = new Set([Rtype.TXT, Rtype.CNAME])
