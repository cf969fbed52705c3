import {
  type FileRr,
  formatName,
  formatRtype,
  isWithin,
  nameInRdata,
  parentName,
  Rtype,
  slipKeyOf,
} from '@windrose/dns'
import type { Problem } from '@windrose/text'
import type { ZoneTree } from '../build/zone-tree.ts'
import { APEX } from '../image/layout.ts'
import type { CheckedZone } from './occlusion.ts'
import { resolveTarget } from './resolve-target.ts'
import { zoneWarning } from './zone-problem.ts'

/**
 * Warns of targets that lack their final dot, of name servers without addresses, and of NS, MX and SRV records that point to a
 * CNAME (RFC 2181 section 10.3, RFC 2782).
 */
export function checkTargets(zone: CheckedZone): Problem[] {
  const { tree, hiddenBy } = zone
  const problems: Problem[] = []
  for (const rtype of [Rtype.NS, Rtype.MX, Rtype.SRV, Rtype.CNAME, Rtype.DNAME, Rtype.HTTPS, Rtype.SVCB]) {
    for (const node of tree.nodesWith(rtype)) {
      if (hiddenBy[node]! >= 0) continue
      for (const record of tree.recordsOfType(node, rtype)) {
        const relative = checkRelative(zone, record)
        if (relative !== undefined) problems.push(relative)
        else if (rtype === Rtype.NS) problems.push(...checkNameServer(zone, node, record))
        if (HOSTS.has(rtype)) problems.push(...checkCname(zone, record))
      }
    }
  }
  return problems
}

const HOSTS: ReadonlySet<number> = new Set([Rtype.NS, Rtype.MX, Rtype.SRV])

/**
 * Warns of a target that probably lacks its final dot. `cdn.example.net` without its final dot is a name of this zone, below a `net` that
 * the zone does not have.
 */
function checkRelative({ tree }: CheckedZone, record: FileRr): Problem | undefined {
  const { rtype, rdata, position } = record
  const target = nameInRdata(rtype, rdata)
  const below = (target?.length ?? 0) - tree.names.length(APEX)
  if (target === undefined || below <= 1 + target[0]! || !isWithin(target, tree.owner(APEX))) return undefined
  let top = target
  while (top.length - (1 + top[0]!) > tree.names.length(APEX)) top = parentName(top)
  if (tree.names.find(top) >= 0 || !TOP_LEVEL.test(formatName(top))) return undefined
  const meant = formatName(Uint8Array.of(...target.subarray(0, below), 0))
  // The reader has warned of a name that repeats the zone.
  if (`.${meant}`.toLowerCase().endsWith(`.${formatName(tree.owner(APEX)).toLowerCase()}`)) return undefined
  const warning = zoneWarning(position, {
    message: `the ${formatRtype(rtype)} record points at ${formatName(target)}, which this zone does not have`,
    hint: `is a final dot missing? Write ${meant}`,
  })
  return { ...warning, slip: slipKeyOf(record) }
}

const TOP_LEVEL = /^(?:[a-z]{2}|com|net|org|edu|gov|info|biz|app|dev|cloud|goog|aws)\./i

/** Checks that a name server in this zone has an address, and that one inside a delegated zone has glue. */
function checkNameServer(zone: CheckedZone, node: number, ns: FileRr): Problem[] {
  const target = nameInRdata(ns.rtype, ns.rdata)
  if (target === undefined) return []
  const name = formatName(target)
  if (node !== APEX && isWithin(target, ns.owner)) {
    const glue = zone.tree.names.find(target)
    if (glue >= 0 && hasAddress(zone.tree, glue)) return []
    return [
      zoneWarning(ns.position, {
        message: `${formatName(ns.owner)} is delegated to ${name}, a name below the zone cut, and there is no address (glue) for it`,
        hint: `add one, such as: ${name} 3600 IN A 192.0.2.1`,
      }),
    ]
  }
  const found = resolveTarget(zone, target)
  const isCname = found.kind === 'found' && zone.tree.has(found.node, Rtype.CNAME)
  const hasNone = found.kind === 'missing' || (found.kind === 'found' && !isCname && !hasAddress(zone.tree, found.node))
  if (!hasNone) return []
  return [
    zoneWarning(ns.position, {
      message: `the name server ${name} of ${formatName(ns.owner)} is in this zone, but has no address`,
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
    zoneWarning(record.position, {
      message: `the ${formatRtype(record.rtype)} record points at ${formatName(target)}, which has a CNAME record`,
      hint: 'name the host itself: resolvers may not follow a CNAME here',
    }),
  ]
}

/** Whether a node has addresses. A steered name gets them from steering. */
function hasAddress(tree: ZoneTree, node: number): boolean {
  return tree.steered.has(node) || tree.has(node, Rtype.A) || tree.has(node, Rtype.AAAA)
}
