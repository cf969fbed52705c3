import { formatName, isWithin, Rtype } from '@windrose/dns'
import type { Problem } from '@windrose/text'
import { APEX } from '../image/layout.ts'
import { type CheckedZone, formatOccluder, occludingRecord } from './occlusion.ts'
import { formatPosition, formatTypes, zoneWarning } from './zone-problem.ts'

/**
 * Warns of records that can never be answered: records below a DNAME (RFC 6672 section 2.4), and records at or below a zone cut
 * that are neither the delegation nor the address of one of its name servers (glue).
 */
export function checkOccluded(zone: CheckedZone): Problem[] {
  const { tree, occluders, hiddenBy } = zone
  if (occluders.size === 0) return []
  const glue = findGlue(zone)
  const problems: Problem[] = []
  for (let node = APEX + 1; node < tree.names.count; node++) {
    const above = hiddenBy[node]!
    if (above >= 0) {
      problems.push(
        ...checkHidden(zone, node, above, occluders.get(above) === 'cut' && glue.has(node) ? ADDRESSES : NONE),
      )
    } else if (occluders.get(node) === 'cut') {
      problems.push(...checkHidden(zone, node, node, glue.has(node) ? GLUE_AT_CUT : AT_CUT))
    }
  }
  return problems
}

/** The nodes that the NS records of the apex and of the zone cuts point to. */
function findGlue({ tree, hiddenBy }: CheckedZone): ReadonlySet<number> {
  const apex = tree.owner(APEX)
  const glue = new Set<number>()
  for (const node of tree.nodesWith(Rtype.NS)) {
    if (hiddenBy[node]! >= 0 || tree.names.isWildcard(node)) continue
    for (const { rdata } of tree.recordsOfType(node, Rtype.NS))
      if (isWithin(rdata, apex)) glue.add(tree.names.find(rdata))
  }
  return glue
}

function checkHidden(zone: CheckedZone, node: number, occluder: number, seen: ReadonlySet<number>): Problem[] {
  const { tree } = zone
  const hidden = tree.recordsAt(node, (rtype) => !seen.has(rtype))
  if (hidden.length === 0) return []
  const kind = zone.occluders.get(occluder)
  const { owner, position } = occludingRecord(zone, occluder)
  const where = node === occluder ? 'is delegated' : `is below the ${formatOccluder(kind)} at ${formatName(owner)}`
  return [
    zoneWarning(hidden[0]!.position, {
      message: `${formatName(tree.owner(node))} ${where} (${formatPosition(position)}); these records are never served: ${formatTypes(hidden)}`,
      hint:
        kind === 'cut'
          ? 'they belong in the zone that the name is delegated to'
          : 'remove them, or remove the DNAME above them',
    }),
  ]
}

const NONE: ReadonlySet<number> = new Set()
const ADDRESSES: ReadonlySet<number> = new Set([Rtype.A, Rtype.AAAA])
/** Types that the parent has at a zone cut (RFC 4035 sections 2.2 to 2.4), and CNAME, which is refused anyway. */
const AT_CUT: ReadonlySet<number> = new Set([Rtype.NS, Rtype.DS, Rtype.NSEC, Rtype.RRSIG, Rtype.CNAME])
const GLUE_AT_CUT: ReadonlySet<number> = new Set([...AT_CUT, ...ADDRESSES])
