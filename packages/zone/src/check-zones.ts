import { formatName, isWithin, type Name, nameKey } from '@windrose/dns'
import type { Problem } from '@windrose/text'
import { zoneRecords } from './build/edit-zone.ts'
import { formatPosition, sortProblems, zoneError, zoneWarning } from './checks/zone-problem.ts'
import { nodeCut } from './image/image.ts'
import { findNode } from './lookup/find-node.ts'
import { findName } from './lookup/lookup.ts'
import { QnameScan, scanName } from './lookup/qname-scan.ts'
import { childApexes, linkZones } from './lookup/zone-set.ts'
import type { Zone } from './zone.ts'

/**
 * Checks zones against each other; each was built without errors and has an apex of its own. A zone inside another one must be
 * delegated there, and must not contain a steered name of the other zone: a name belongs to the zone with the closest apex.
 */
export function checkZones(zones: readonly Zone[]): Problem[] {
  const set = linkZones(zones)
  const byApex = new Map(zones.map((zone) => [nameKey(zone.apex), zone]))
  const problems: Problem[] = []
  for (const [i, children] of childApexes(zones.map(({ apex }) => apex)).entries()) {
    if (children.length === 0) continue
    for (const apex of children) problems.push(...checkDelegated(byApex.get(nameKey(apex))!, zones[i]!))
    for (const { owner, position } of zones[i]!.steered) {
      const { zone } = findName(set, owner)!
      if (zone === i) continue
      problems.push(
        zoneError(position, {
          message: `the steered name ${formatName(owner)} belongs to the zone ${formatName(zones[zone]!.apex)}, which is served here too`,
          hint: 'steer it in that zone',
        }),
      )
    }
  }
  return sortProblems(problems)
}

/**
 * Checks that a parent zone delegates a served child. Resolvers that know the parent find such a child only because the same server answers
 * for both zones.
 */
function checkDelegated(child: Zone, parent: Zone): Problem[] {
  if (isDelegated(parent, child.apex)) return []
  if (parent.isSigned) {
    return [
      zoneError(child.soaPosition, {
        message: `the zone ${formatName(child.apex)} is inside ${formatName(parent.apex)}, which is signed and denies that it exists`,
        hint: `add NS records for ${formatName(child.apex)} to ${formatPosition(parent.soaPosition)}`,
      }),
    ]
  }
  let shadowed = 0
  for (const { owner } of zoneRecords(parent)) if (isWithin(owner, child.apex)) shadowed++
  const lost = shadowed === 0 ? '' : `; ${shadowed} of its records are at or below that name and never answered`
  return [
    zoneWarning(child.soaPosition, {
      message: `the zone ${formatName(child.apex)} is inside ${formatName(parent.apex)}, which does not delegate it${lost}`,
      hint: `add NS records for ${formatName(child.apex)} to ${formatPosition(parent.soaPosition)}`,
    }),
  ]
}

function isDelegated({ image }: Zone, name: Name): boolean {
  const scan = new QnameScan()
  scanName(name, scan)
  let node = -1
  for (let label = 0; node < 0; label++) node = findNode(image, scan, label)
  return nodeCut(image, node) >= 0
}
