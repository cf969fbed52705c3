import { formatName, isWithin, type Name, Rtype } from '@windrose/dns'
import type { Problem } from '@windrose/text'
import type { ZoneTree } from '../build/zone-tree.ts'
import { APEX } from '../image/layout.ts'
import { isChallenge, type SteeredName } from '../zone.ts'
import { type CheckedZone, formatOccluder, occludingRecord } from './occlusion.ts'
import { findWildcard } from './resolve-target.ts'
import { formatPosition, formatTypes, zoneError } from './zone-problem.ts'

/** The steered names that are in the zone, and a problem for each name that is not. */
export function siftSteered(
  apex: Name,
  steered: readonly SteeredName[],
): { readonly steered: readonly SteeredName[]; readonly problems: readonly Problem[] } {
  const outside = steered.filter(({ owner }) => !isWithin(owner, apex))
  const problems = outside.map((name) =>
    zoneError(name.position, {
      message: `${formatSteered(name)} is not in the zone ${formatName(apex)}`,
      hint: 'names without a final dot are relative to the zone',
    }),
  )
  return { steered: steered.filter(({ owner }) => isWithin(owner, apex)), problems }
}

/** Checks the steered names. Each must be steered only once, must not have addresses or a CNAME of its own, and must not be delegated. */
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
    zoneError(position, {
      message: `${formatName(owner)} is steered twice, also at ${formatPosition(first.position)}`,
      hint: 'a name is steered by one service',
    }),
  )
}

function checkBeside(tree: ZoneTree, node: number, { owner, position }: SteeredName): Problem[] {
  const beside = tree.recordsAt(node, (rtype) => NOT_BESIDE_STEERED.has(rtype))
  if (beside.length === 0) return []
  return [
    zoneError(position, {
      message: `${formatName(owner)} is steered, but has records in the zone file: ${formatTypes(beside)} (${formatPosition(beside[0]!.position)})`,
      hint: 'remove them, or do not steer the name; other types, such as MX and TXT, are allowed',
    }),
  ]
}

function checkBelow(zone: CheckedZone, occluder: number, name: SteeredName): Problem {
  const what = formatOccluder(zone.occluders.get(occluder))
  const record = occludingRecord(zone, occluder)
  return zoneError(name.position, {
    message: `${formatSteered(name)} is below the ${what} at ${formatName(record.owner)} (${formatPosition(record.position)})`,
    hint: `names below a ${what} are never answered from this zone`,
  })
}

function checkAtCut(zone: CheckedZone, cut: number, name: SteeredName): Problem {
  const record = occludingRecord(zone, cut)
  return zoneError(name.position, {
    message: `${formatSteered(name)} is delegated (${formatPosition(record.position)})`,
    hint: 'steer it in the zone that it is delegated to, or remove the NS records',
  })
}

function formatSteered(name: SteeredName): string {
  return `the ${isChallenge(name) ? 'ACME' : 'steered'} name ${formatName(name.owner)}`
}

const NOT_BESIDE_STEERED: ReadonlySet<number> = new Set([Rtype.A, Rtype.AAAA, Rtype.CNAME])

/**
 * Checks an `_acme-challenge` name: it must have no TXT records in the file, and must not hide names from a wildcard. A name with
 * others below it exists, and a wildcard does not match an existing name (RFC 4592 section 2.2.2).
 */
function checkChallenge(tree: ZoneTree, node: number, { owner, position }: SteeredName): Problem[] {
  const { names } = tree
  const beside = tree.recordsAt(node, (rtype) => REPLACED.has(rtype))
  if (beside.length > 0) {
    const message = `${formatName(owner)} is set at run time, but has records in the zone file: ${formatTypes(beside)} (${formatPosition(beside[0]!.position)})`
    return [zoneError(position, { message, hint: 'remove them, or remove the name from "acme"' })]
  }
  for (let below = node; names.parent(below) > APEX; below = names.parent(below)) {
    const above = names.parent(below)
    if (tree.size(above) > 0 || tree.steered.has(above)) break
    const wildcard = findWildcard(tree, names.parent(above))
    if (wildcard < 0) continue
    if (hasSibling(tree, below)) break
    const name = formatName(tree.owner(above))
    const message = `the ACME name ${formatName(owner)} would take ${name} from the wildcard ${formatName(tree.owner(wildcard))}`
    return [zoneError(position, { message, hint: `steer ${name} as well, or give it records` })]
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
