import { equalNames, type FileRr, isWithin, type Name, type Problem, printName, Rtype } from '@windrose/dns'
import { warn } from './zone-problem.ts'

/** Why a record is left out: its name is outside the zone, or it belongs to the parent zone. Undefined for all others. */
export function findMisfit(apex: Name, record: FileRr): Problem | undefined {
  if (!isWithin(record.owner, apex)) {
    return warn(record.position, {
      message: `${printName(record.owner)} is not in the zone ${printName(apex)}; the record is left out`,
      hint: 'check the $ORIGIN and the final dot of the name',
    })
  }
  if (record.rtype === Rtype.DS && equalNames(record.owner, apex)) {
    return warn(record.position, {
      message: `a DS record of ${printName(apex)} belongs in its parent's zone (RFC 4035 section 2.4); the record is left out`,
      hint: 'hand it to the operator of the parent zone',
    })
  }
  return undefined
}
