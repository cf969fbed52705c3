import type { ExportedRecord } from '@windrose/importers'
import { isInZone, ownerHost, targetOf } from './doubt-records.ts'
import { isMoving, refuseRecord, spend, type ZoneRewrite } from './moving-zone.ts'
import { composeSpf, formatFixedTerm, readAddressTerm, readSpf } from './spf.ts'

/** The term `a` gives way to the addresses that it meant. `mx` needs nothing, because the MX hosts keep their addresses. */
export function fixSpf(work: ZoneRewrite, record: ExportedRecord): ExportedRecord {
  const text = readSpf(record)
  const fixed = text
    ?.split(' ')
    .flatMap((term) => fixTerm(work, record, term))
    .join(' ')
  if (fixed === undefined || fixed === text) return record
  work.reasons.push(
    'in SPF, "a" would mean the site that is nearest to the receiver, so the former addresses replace it',
  )
  return { ...record, rdata: composeSpf(fixed) }
}

function fixTerm(work: ZoneRewrite, record: ExportedRecord, written: string): readonly string[] {
  const term = readAddressTerm(written, ownerHost(record))
  if (term === undefined) return [written]
  const { mechanism, domain } = term
  const isOpen = mechanism === 'ptr' || domain.includes('%')
  const mayMean = (host: string): boolean =>
    work.former.resolve(host).records?.length !== 0 &&
    (domain.includes('%') ? host.endsWith(domain.slice(domain.lastIndexOf('}') + 1)) : isInZone(host, domain))
  const host = isOpen ? work.hosts.find(mayMean) : isMoving(work, domain) ? domain : undefined
  if (host === undefined) return [written]
  const { records } = work.former.resolve(host)
  const terms = spend(work, record, records ?? []).map((source) =>
    formatFixedTerm(term, targetOf(source) ?? source.rdata),
  )
  if (records !== undefined && !isOpen) return terms
  const example = terms.slice(0, 4).join(' ') || `${term.qualifier}ip4:ADDRESS`
  const what = `the SPF term ${JSON.stringify(written)} relies on the addresses of ${host}, which change. Delete it, or write the machines that send mail in its place: "${example}"`
  refuseRecord(work, record, what)
  return [written]
}
