import { isWithin, type Name, type Problem, printName, Rtype } from '@windrose/dns'
import type { ZoneTree } from '../build/zone-tree.ts'
import { isChallenge, type SteeredName } from '../zone.ts'
import { checkChallenge } from './challenge.ts'
import { type CheckedZone, occludingRecord, printOccluder } from './occlusion.ts'
import { printPosition, printTypes, refuse } from './zone-problem.ts'

/** The steered names that are in the zone, and a problem for each name that is not. */
export function siftSteered(
  apex: Name,
  steered: readonly SteeredName[],
): { readonly steered: readonly SteeredName[]; readonly problems: readonly Problem[] } {
  const outside = steered.filter(({ owner }) => !isWithin(owner, apex))
  const problems = outside.map((name) =>
    refuse(name.position, {
      message: `${printSteered(name)} is not in the zone ${printName(apex)}`,
      hint: 'names without a final dot are relative to the zone',
    }),
  )
  return { steered: steered.filter(({ owner }) => isWithin(owner, apex)), problems }
}

/** A steered name must be steered only once, must not have addresses or a CNAME of its own, and must not be delegated. */
export function checkSteered(zone: CheckedZone): Problem[] {
  const { tree, occluders, hiddenBy } = zone
  return [...tree.steered].flatMap(([node, names]) => {
    const first = names[0]!
    return [
      ...checkTwice(first, names.slice(1)),
      ...(isChallenge(first) ? checkChallenge(tree, node, first) : checkBeside(tree, node, first)),
      ...(hiddenBy[node]! >= 0 ? [checkBelow(zone, hiddenBy[node]!, first)] : []),
      ...(occluders.get(node) === 'cut' ? [checkAtCut(zone, node, first)] : []),
    ]
  })
}

function checkTwice(first: SteeredName, others: readonly SteeredName[]): Problem[] {
  return others.map(({ owner, position }) =>
    refuse(position, {
      message: `${printName(owner)} is steered twice, also at ${printPosition(first.position)}`,
      hint: 'a name is steered by one service',
    }),
  )
}

function checkBeside(tree: ZoneTree, node: number, { owner, position }: SteeredName): Problem[] {
  const beside = tree.recordsAt(node, (rtype) => NOT_BESIDE_STEERED.has(rtype))
  if (beside.length === 0) return []
  return [
    refuse(position, {
      message: `${printName(owner)} is steered, but has records in the zone file: ${printTypes(beside)} (${printPosition(beside[0]!.position)})`,
      hint: 'remove them, or do not steer the name; other types, such as MX and TXT, are allowed',
    }),
  ]
}

function checkBelow(zone: CheckedZone, occluder: number, name: SteeredName): Problem {
  const what = printOccluder(zone.occluders.get(occluder))
  const record = occludingRecord(zone, occluder)
  return refuse(name.position, {
    message: `${printSteered(name)} is below the ${what} at ${printName(record.owner)} (${printPosition(record.position)})`,
    hint: `names below a ${what} are never answered from this zone`,
  })
}

function checkAtCut(zone: CheckedZone, cut: number, name: SteeredName): Problem {
  const record = occludingRecord(zone, cut)
  return refuse(name.position, {
    message: `${printSteered(name)} is delegated (${printPosition(record.position)})`,
    hint: 'steer it in the zone that it is delegated to, or remove the NS records',
  })
}

function printSteered(name: SteeredName): string {
  return `the ${isChallenge(name) ? 'ACME' : 'steered'} name ${printName(name.owner)}`
}

const NOT_BESIDE_STEERED: ReadonlySet<number> = new Set([Rtype.A, Rtype.AAAA, Rtype.CNAME])
