import { type Problem, settleRrsets } from '@windrose/dns'
import type { ZoneTree } from './zone-tree.ts'

/** Drops duplicate records, and gives all records of an RRset its lowest TTL. Returns the warnings of `settleRrsets`. */
export function settleTree(tree: ZoneTree): Problem[] {
  const { table, rows } = tree
  const problems: Problem[] = []
  for (let first = 0, end = 0; first < rows.length; first = end) {
    end = tree.rrsetEnd(first)
    if (isSettled(tree, first, end)) continue
    const rrset = [...rows.subarray(first, end)]
    const records = rrset.map((row) => tree.record(row))
    const settled = settleRrsets(records)
    // Each record has a position object of its own.
    const ttls = new Map(settled.records.map(({ position, ttl }) => [position, ttl]))
    for (const [i, row] of rrset.entries()) {
      const ttl = ttls.get(records[i]!.position)
      if (ttl === undefined) table.drop(row)
      else table.setTtl(row, ttl)
    }
    for (const problem of settled.problems) problems.push(problem)
  }
  if (problems.length > 0) tree.sort()
  return problems
}

/** A quick look, without making objects. False if the RRset needs a closer one. */
function isSettled({ table, rows }: ZoneTree, first: number, end: number): boolean {
  if (end - first > PAIRWISE_MAX) return false
  for (let one = first + 1; one < end; one++) {
    if (table.ttl(rows[one]!) !== table.ttl(rows[first]!)) return false
    for (let other = first; other < one; other++) {
      if (table.hasLikeRdata(rows[one]!, rows[other]!)) return false
    }
  }
  return true
}

/** The largest RRset whose records are compared each with each. */
const PAIRWISE_MAX = 32
