import { canonicalRdata, formatName, formatRtype, type Name, Rcode, type Rr, Rtype } from '@windrose/dns'
import { InfoCode } from '@windrose/nameserver'
import type { DnsUpdate } from './read-update.ts'
import { type UpdateOutcome, type UpdateRefusal, updateRefusal } from './update-outcome.ts'

/** The type of each record of a list, by its data as text. */
export type RecordList = Map<string, number>

/** The records that one key has set. An update changes nothing else. */
export interface KeyRecords {
  /** The types that the key may change. */
  readonly types: readonly number[]
  /** The list that has the records of a name, or why the key may not touch it. Several names may share a list. */
  listOf(owner: Name): string | UpdateRefusal
  read(list: string): RecordList
  /** The data of a record of one of `types`, as text. */
  textOf(rr: Rr): string
  /** Why this record may not be added. */
  checkNew(rr: Rr): UpdateOutcome
  /**
   * Replaces all these lists, which `changes` have made, or none. They are replaced before the call returns; it resolves when they
   * are answered.
   */
  replace(lists: ReadonlyMap<string, RecordList>, changes: DnsUpdate['changes']): Promise<UpdateOutcome>
}

/** Reads the records that no key can change: see `zoneRrset`. */
type ZoneRrset = (rr: Rr) => readonly Rr[] | undefined

/** Checks the prerequisites and makes all changes or none, with nothing in between (RFC 2136 3.7). */
export async function applyUpdate(update: DnsUpdate, records: KeyRecords, inZone: ZoneRrset): Promise<UpdateOutcome> {
  const unmet = checkPrerequisites(update, records, inZone)
  if (unmet !== undefined) return unmet
  const lists = new Map<string, RecordList>()
  const changes: DnsUpdate['changes'][number][] = []
  for (const change of update.changes) {
    const { kind, rtype } = change
    const name = listFor(change, records)
    if (typeof name !== 'string') {
      // Clients delete a CNAME or TXT record before they add an address, in case there is one.
      if (deletesNothing(change, inZone(change))) continue
      return name
    }
    changes.push(change)
    const list = lists.getOrInsertComputed(name, () => records.read(name))
    if (kind === 'delete') list.delete(records.textOf(change))
    else if (kind === 'delete_rrset') for (const text of rrsetOf(list, rtype)) list.delete(text)
    else {
      const refused = records.checkNew(change)
      if (refused !== undefined) return refused
      list.set(records.textOf(change), rtype)
    }
  }
  return lists.size === 0 ? undefined : records.replace(lists, changes)
}

/** The list that a record belongs to, or why the key may not set it. */
function listFor({ owner, rtype }: Rr, records: KeyRecords): string | UpdateRefusal {
  if (rtype === Rtype.ANY || records.types.includes(rtype)) return records.listOf(owner)
  const reason = `the key may change only ${records.types.map(formatRtype).join(' and ')} records, not ${formatRtype(rtype)}`
  return updateRefusal(Rcode.REFUSED, reason, InfoCode.NOT_SUPPORTED)
}

function deletesNothing(change: DnsUpdate['changes'][number], rrset: readonly Rr[] | undefined): boolean {
  if (change.kind === 'add' || rrset === undefined) return false
  return change.kind === 'delete' ? !rrset.map(dataOf).includes(dataOf(change)) : rrset.length === 0
}

/** RFC 2136 3.2.5. Where the key may set records, they see only the key's. Elsewhere they see the zone. */
function checkPrerequisites({ prerequisites }: DnsUpdate, records: KeyRecords, inZone: ZoneRrset): UpdateOutcome {
  const rrsets = new Map<string, readonly string[]>()
  const expected = new Map<string, { readonly rrset: readonly string[]; readonly texts: Set<string> }>()
  for (const prerequisite of prerequisites) {
    const { kind, owner, rtype } = prerequisite
    const name = listFor(prerequisite, records)
    const isOwn = typeof name === 'string'
    const isOfName = rtype === Rtype.ANY && kind !== 'equal'
    const what = `${isOfName ? '' : `${formatRtype(rtype)} `}records of ${formatName(owner).toLowerCase()}`
    const rrset = rrsets.get(what) ?? (isOwn ? rrsetOf(records.read(name), rtype) : inZone(prerequisite)?.map(dataOf))
    if (rrset === undefined) return name as UpdateRefusal
    rrsets.set(what, rrset)
    const has = isOwn ? 'the key has set' : 'the zone has'
    if (kind === 'absent') {
      if (rrset.length > 0) return unmet(isOfName ? Rcode.YXDOMAIN : Rcode.YXRRSET, `${has} ${what}`)
    } else if (rrset.length === 0) return unmet(isOfName ? Rcode.NXDOMAIN : Rcode.NXRRSET, `${has} no ${what}`)
    if (kind !== 'equal') continue
    const finding = `${has} other ${what}`
    const texts = expected.get(finding)?.texts ?? new Set()
    expected.set(finding, { rrset, texts: texts.add(isOwn ? records.textOf(prerequisite) : dataOf(prerequisite)) })
  }
  for (const [finding, { rrset, texts }] of expected) {
    if (rrset.length !== texts.size || !rrset.every((text) => texts.has(text))) return unmet(Rcode.NXRRSET, finding)
  }
  return undefined
}

function unmet(rcode: number, finding: string): UpdateRefusal {
  return updateRefusal(rcode, `prerequisite not met: ${finding}`)
}

/** The same for records whose data differs only in the case of names. */
function dataOf({ rtype, rdata }: Rr): string {
  return canonicalRdata(rtype, rdata).toHex()
}

function rrsetOf(list: RecordList, rtype: number): readonly string[] {
  return [...list].flatMap(([text, own]) => (rtype === Rtype.ANY || own === rtype ? [text] : []))
}
