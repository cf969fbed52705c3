import { Rtype } from '@windrose/dns'
import type { ClientClass, ClientMap, Family } from '@windrose/steering'
import { Memo } from '@windrose/system'
import { clientMapFingerprint, type SharedClasses } from './class-counts.ts'

/** The clients of some classes that ask for one family. */
export interface Askers {
  readonly classes: readonly ClientClass[]
  readonly family: Family
}

/** The counts of one service. `byType` has the type of the question in place of a class. */
interface OwnCounts {
  readonly byClass: SharedClasses | undefined
  readonly byType: SharedClasses | undefined
}

/** How many of this server's recent answers went to each group, in no unit. Whatever was not counted is taken to be even. */
export function weighAskers(
  groups: readonly Askers[],
  map: ClientMap | undefined,
  { byClass, byType }: OwnCounts,
): readonly number[] {
  const types = new Map(byType?.classes)
  const queriesOf = (classes: readonly ClientClass[]): number => {
    if (map === undefined || byClass?.map !== clientMapFingerprint(map)) return 1
    const members = MEMBERS.of(classes, [], () => new Set(classes))
    return byClass.classes.reduce((sum, [i, queries]) => (members.has(map.classes[i]!) ? sum + queries : sum), 0)
  }
  const counted = groups.map(({ family }) => types.get(TYPES[family]) ?? 0)
  const hasTypes = counted.some((queries) => queries > 0)
  return groups.map(({ classes }, i) => queriesOf(classes) * (hasTypes ? counted[i]! : 1))
}

const TYPES: Readonly<Record<Family, number>> = { ipv4: Rtype.A, ipv6: Rtype.AAAA }
const MEMBERS = new Memo<ReadonlySet<ClientClass>>()

/** Whether a query type is A or AAAA. */
export function isAddressType(type: number): boolean {
  return type === TYPES.ipv4 || type === TYPES.ipv6
}
