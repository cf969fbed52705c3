import { type Name, nameKey, nameLength, type Rr, Rtype, SvcParamKey } from '@windrose/dns'
import type { ZoneTree } from './zone-tree.ts'

/** The targets of the SVCB and HTTPS records of a zone that have address hints. */
export function listHinted(tree: ZoneTree): readonly Name[] {
  return [Rtype.SVCB, Rtype.HTTPS]
    .flatMap((rtype) => tree.nodesWith(rtype).flatMap((node) => tree.recordsOfType(node, rtype)))
    .filter(({ rdata }) => withoutHints(rdata).length < rdata.length)
    .map(({ owner, rdata }) => targetOf(owner, rdata))
}

/** Leaves the address hints out of SVCB and HTTPS records that lead to one of the targets, which are nameKeys. */
export function* withoutHintsTo(targets: ReadonlySet<string>, records: Iterable<Rr>): Generator<Rr, undefined> {
  for (const record of records) {
    const { owner, rtype, rdata } = record
    const isDropped = (rtype === Rtype.HTTPS || rtype === Rtype.SVCB) && targets.has(nameKey(targetOf(owner, rdata)))
    yield isDropped ? { ...record, rdata: withoutHints(rdata) } : record
  }
  return undefined
}

/** The target of an SVCB or HTTPS record. `.` is the owner itself. */
function targetOf(owner: Name, rdata: Uint8Array): Name {
  return rdata[2] === 0 ? owner : rdata.slice(2, 2 + nameLength(rdata, 2))
}

/** The rdata without ipv4hint and ipv6hint, which are also removed from the keys in `mandatory`. */
function withoutHints(rdata: Uint8Array): Uint8Array {
  const start = 2 + nameLength(rdata, 2)
  const left = [...rdata.subarray(0, start)]
  for (let at = start; at < rdata.length;) {
    const key = (rdata[at]! << 8) | rdata[at + 1]!
    const end = at + 4 + ((rdata[at + 2]! << 8) | rdata[at + 3]!)
    let value = [...rdata.subarray(at + 4, end)]
    at = end
    if (HINTS.has(key)) continue
    if (key === SvcParamKey.MANDATORY) {
      value = value.filter((_, i) => !HINTS.has((value[i & ~1]! << 8) | value[i | 1]!))
      if (value.length === 0) continue
    }
    left.push(key >> 8, key & 255, value.length >> 8, value.length & 255, ...value)
  }
  return Uint8Array.from(left)
}

const HINTS: ReadonlySet<number> = new Set([SvcParamKey.IPV4HINT, SvcParamKey.IPV6HINT])
