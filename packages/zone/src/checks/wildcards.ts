import { type Problem, printName, Rtype } from '@windrose/dns'
import type { CheckedZone } from './occlusion.ts'
import { refuse, warn } from './zone-problem.ts'

/** Reports what a wildcard cannot do: delegate (RFC 4592 section 4.2), or redirect the names that it matches (section 4.4). */
export function checkWildcards({ tree, hiddenBy }: CheckedZone): Problem[] {
  const problems: Problem[] = []
  for (let node = 0; node < tree.names.count; node++) {
    if (!tree.names.isWildcard(node) || hiddenBy[node]! >= 0) continue
    const owner = printName(tree.owner(node))
    const [ns] = tree.recordsOfType(node, Rtype.NS)
    if (ns !== undefined) {
      problems.push(
        refuse(ns.position, {
          message: `${owner} has NS records, but a wildcard cannot delegate`,
          hint: 'delegate each name separately',
        }),
      )
    }
    const [dname] = tree.recordsOfType(node, Rtype.DNAME)
    if (dname !== undefined) {
      problems.push(
        warn(dname.position, {
          message: `the DNAME of ${owner} redirects only names below a literal asterisk`,
          hint: 'put the DNAME at the name above, or use a wildcard CNAME',
        }),
      )
    }
  }
  return problems
}
