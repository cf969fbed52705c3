import { type Problem, printName, Rtype } from '@windrose/dns'
import type { ZoneTree } from '../build/zone-tree.ts'
import { standsBesideCname } from '../lookup/lookup.ts'
import { printTypes, refuse } from './zone-problem.ts'

/** A CNAME is alone at its name (RFC 1034 section 3.6.2), a DNAME alone of its type (RFC 6672 2.4). */
export function checkCnames(tree: ZoneTree): Problem[] {
  const crowded = (rtype: number): number[] => tree.nodesWith(rtype).filter((node) => tree.size(node) > 1)
  return [
    ...crowded(Rtype.CNAME).flatMap((node) => checkCname(tree, node)),
    ...crowded(Rtype.DNAME).flatMap((node) => checkDname(tree, node)),
  ]
}

function checkCname(tree: ZoneTree, node: number): Problem[] {
  const [cname, second] = tree.recordsOfType(node, Rtype.CNAME)
  const owner = printName(tree.owner(node))
  const problems: Problem[] = []
  if (second !== undefined) {
    problems.push(
      refuse(second.position, {
        message: `${owner} has more than one CNAME record`,
        hint: 'a name has one CNAME record at most',
      }),
    )
  }
  const beside = tree.recordsAt(node, (rtype) => rtype !== Rtype.CNAME && !standsBesideCname(rtype))
  if (beside.length > 0) {
    problems.push(
      refuse(cname!.position, {
        message: `${owner} has a CNAME record and others: ${printTypes(beside)}`,
        hint: 'a CNAME cannot coexist with other records: keep either it or the others',
      }),
    )
  }
  return problems
}

function checkDname(tree: ZoneTree, node: number): Problem[] {
  const [, second] = tree.recordsOfType(node, Rtype.DNAME)
  if (second === undefined) return []
  const message = `${printName(tree.owner(node))} has more than one DNAME record`
  return [refuse(second.position, { message, hint: 'the names below a name can lead to one name only' })]
}
