import type { Database } from './database.ts'
import { ipv4Start, readTreeRecord, type SearchTree } from './search-tree.ts'

/** The address families for which no database can locate clients. */
export function missingFamilies(databases: readonly Database[]): ('ipv4' | 'ipv6')[] {
  const placing = databases.filter(({ schema }) => schema.precision !== 'asn')
  const missing: ('ipv4' | 'ipv6')[] = []
  if (!placing.some(({ tree }) => coversIpv4(tree))) missing.push('ipv4')
  if (!placing.some(({ tree }) => coversIpv6(tree))) missing.push('ipv6')
  return missing
}

function coversIpv4(tree: SearchTree): boolean {
  return ipv4Start(tree) !== tree.nodeCount
}

/** Whether the database has data in 2000::/3, the space of all IPv6 clients (RFC 4291 section 2.4). */
function coversIpv6(tree: SearchTree): boolean {
  if (tree.ipVersion === 4) return false
  let record = 0
  for (const bit of [0, 0, 1]) if (record < tree.nodeCount) record = readTreeRecord(tree, record, bit)
  return record !== tree.nodeCount
}
