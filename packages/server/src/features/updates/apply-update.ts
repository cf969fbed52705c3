import { type Name, printName, printRtype, Rcode, type Rr, Rtype } from '@windrose/dns'
import { InfoCode } from '@windrose/nameserver'
import type { Update } from './read-update.ts'
import { refusal, type UpdateOutcome, type UpdateRefusal } from './update-outcome.ts'

/** The type of each record of a list, by its data as text. */
export type RecordList = Map<string, number>

/** The records that one key has set. An update sees and changes nothing else. */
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
  /** Replaces all these lists, or none. They are replaced before the call returns; it resolves when they are answered. */
  replace(lists: ReadonlyMap<string, RecordList>): Promise<UpdateOutcome>
}

/** Checks the prerequisites and makes all changes or none, with nothing in between (RFC 2136 3.7). */
export async function applyUpdate(update: Update, records: KeyRecords): Promise<UpdateOutcome> {
  const unmet = checkPrerequisites(update, records)
  if (unmet !== undefined) return unmet
  const lists = new Map<string, RecordList>()
  for (const change of update.changes) {
    const { kind, owner, rtype } = change
    if (rtype !== Rtype.ANY && !records.types.includes(rtype)) {
      const allowed = records.types.map(printRtype).join(' and ')
      return refusal(
        Rcode.REFUSED,
        `the key may change only ${allowed} records, not ${printRtype(rtype)}`,
        InfoCode.NOT_SUPPORTED,
      )
    }
    const name = records.listOf(owner)
    if (typeof name !== 'string') return name
    const list = lists.get(name) ?? records.read(name)
    lists.set(name, list)
    if (kind === 'delete') list.delete(records.textOf(change))
    else if (kind === 'delete_rrset') for (const text of rrsetOf(list, rtype)) list.delete(text)
    else {
      const refused = records.checkNew(change)
      if (refused !== undefined) return refused
      list.set(records.textOf(change), rtype)
    }
  }
  return lists.size === 0 ? undefined : records.replace(lists)
}

/** RFC 2136 3.2.5. */
function checkPrerequisites({ prerequisites }: Update, records: KeyRecords): UpdateOutcome {
  const lists = new Map<string, RecordList>()
  const expected = new Map<string, { readonly rrset: readonly string[]; readonly texts: Set<string> }>()
  for (const prerequisite of prerequisites) {
    const { kind, owner, rtype } = prerequisite
    const name = records.listOf(owner)
    if (typeof name !== 'string') return name
    if (!lists.has(name)) lists.set(name, records.read(name))
    const rrset = rrsetOf(lists.get(name)!, rtype)
    const isOfName = rtype === Rtype.ANY && kind !== 'equal'
    const what = `${isOfName ? '' : `${printRtype(rtype)} `}records of ${printName(owner).toLowerCase()}`
    if (kind === 'absent') {
      if (rrset.length > 0) return unmet(isOfName ? Rcode.YXDOMAIN : Rcode.YXRRSET, `has set ${what}`)
    } else if (rrset.length === 0) return unmet(isOfName ? Rcode.NXDOMAIN : Rcode.NXRRSET, `has set no ${what}`)
    if (kind !== 'equal') continue
    const texts = expected.get(what)?.texts ?? new Set()
    expected.set(what, { rrset, texts: texts.add(records.textOf(prerequisite)) })
  }
  for (const [what, { rrset, texts }] of expected) {
    if (rrset.length !== texts.size || !rrset.every((text) => texts.has(text)))
      return unmet(Rcode.NXRRSET, `has set other ${what}`)
  }
  return undefined
}

function unmet(rcode: number, finding: string): UpdateRefusal {
  return refusal(rcode, `prerequisite not met: the key ${finding}`)
}

function rrsetOf(list: RecordList, rtype: number): readonly string[] {
  return [...list].flatMap(([text, own]) => (rtype === Rtype.ANY || own === rtype ? [text] : []))
}
