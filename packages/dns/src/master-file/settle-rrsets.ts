import type { Problem } from '@windrose/text'
import { nameKey } from '../name.ts'
import { formatName } from '../name-text.ts'
import { canonicalRdata } from '../rdata/parse-rdata.ts'
import type { FileRr } from '../rr.ts'
import { formatRtype, Rtype } from '../rtype.ts'

/**
 * Drops duplicate records (RFC 2181 section 5), and gives all records of an RRset its lowest TTL (RFC 2181 section 5.2) with
 * a warning. The order of the records is kept.
 */
export function settleRrsets(records: readonly FileRr[]): { records: FileRr[]; problems: Problem[] } {
  const rrsets = new Map<string, Rrset>()
  const problems: Problem[] = []
  for (const rr of records) {
    const key = rrsetKey(rr)
    const rrset = rrsets.get(key)
    if (rrset === undefined) rrsets.set(key, { ttl: rr.ttl, first: rr, rdata: undefined })
    else addToRrset(rrset, rr, problems)
  }
  let kept = 0
  for (const { rdata } of rrsets.values()) kept += rdata?.size ?? 1
  if (problems.length === 0 && kept === records.length) return { records: [...records], problems }
  const settled: FileRr[] = []
  for (const rr of records) {
    const rrset = rrsets.get(rrsetKey(rr))!
    if (rrset.rdata !== undefined && rrset.rdata.get(rdataKey(rr)) !== rr) continue
    settled.push(rr.ttl === rrset.ttl ? rr : { ...rr, ttl: rrset.ttl })
  }
  return { records: settled, problems }
}

interface Rrset {
  ttl: number
  readonly first: FileRr
  /** The first record with each rdata. Created only for the second record: most RRsets have just one. */
  rdata: Map<string, FileRr> | undefined
}

function addToRrset(rrset: Rrset, rr: FileRr, problems: Problem[]): void {
  rrset.rdata ??= new Map([[rdataKey(rrset.first), rrset.first]])
  const rdata = rdataKey(rr)
  if (rrset.rdata.has(rdata)) return
  rrset.rdata.set(rdata, rr)
  if (rr.ttl === rrset.ttl) return
  const least = Math.min(rr.ttl, rrset.ttl)
  const message = `this ${describe(rr)} has the TTL ${rr.ttl}, but one before it has ${rrset.ttl}: all get ${least}`
  problems.push(warn(rr, message))
  rrset.ttl = least
}

/** A key that is equal for the records of one RRset. RRSIG records belong to the RRset that they cover (RFC 4034 section 3). */
function rrsetKey(rr: FileRr): string {
  const covered = rr.rtype === Rtype.RRSIG ? rr.rdata.subarray(0, 2).join('.') : ''
  return `${rr.rtype} ${covered} ${nameKey(rr.owner)}`
}

function rdataKey(rr: FileRr): string {
  let key = ''
  for (const octet of canonicalRdata(rr.rtype, rr.rdata)) key += String.fromCharCode(octet)
  return key
}

function describe(rr: FileRr): string {
  return `${formatRtype(rr.rtype)} record of ${formatName(rr.owner)}`
}

function warn(rr: FileRr, message: string): Problem {
  return { severity: 'warning', position: rr.position, message }
}
