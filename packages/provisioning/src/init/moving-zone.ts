import type { ExportedRecord } from '@windrose/importers'
import { type LineRefusal, ownerHost } from './doubt-records.ts'
import type { FormerAnswers } from './former-answers.ts'

/** A zone in which some names get new addresses. */
export interface MovingZone {
  readonly zone: string
  readonly former: FormerAnswers
  readonly steered: readonly string[]
  /** The steered names and the name servers. */
  readonly hosts: readonly string[]
}

/** A moving zone while its records are rewritten. */
export interface ZoneRewrite extends MovingZone {
  /** The names that records point to. */
  readonly targets: ReadonlySet<string | undefined>
  /** The CNAMEs and aliases that give way to the former addresses. */
  readonly pinned: ReadonlySet<ExportedRecord>
  /** The new name with the former addresses of a host, by its first label and that host. */
  readonly substitutes: Map<string, string>
  readonly added: ExportedRecord[]
  readonly reasons: string[]
  readonly refusals: LineRefusal[]
  /** How many more copies may be made. */
  room: number
}

/** Many names that lead to many addresses would multiply. */
export const COPIES_MAX = 100_000

/** Whether the name gets other addresses, because it is one of the hosts or still leads to one. */
export function isMoving({ former, hosts, pinned }: ZoneRewrite, host: string): boolean {
  const end = former.resolve(host).path.find((name) => hosts.includes(name) || pinned.has(former.findPointer(name)!))
  return end !== undefined && hosts.includes(end)
}

/** Returns the records that are to be copied for `record`, or none beyond the limit. */
export function spend(
  work: ZoneRewrite,
  record: ExportedRecord,
  sources: readonly ExportedRecord[],
): readonly ExportedRecord[] {
  const hadRoom = work.room >= 0
  work.room -= sources.length
  if (work.room >= 0) return sources
  const what = `keeping the former addresses takes more than ${COPIES_MAX} records: give them a name of their own, and point the records at it`
  if (hadRoom) refuseRecord(work, record, what)
  return []
}

/** Notes that the record cannot be kept, and why. */
export function refuseRecord({ refusals }: ZoneRewrite, record: ExportedRecord, what: string): undefined {
  refusals.push({ line: record.position.line, what: `${ownerHost(record)}: ${what}` })
}
