import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { foldName, type Rr, Rtype } from '@windrose/dns'
import type { Disk } from '@windrose/system'

/** The hash of a zone copy's content, and the serial for it. */
export interface NumberedContent {
  readonly hash: string
  readonly serial: number
}

/** What a server knows of the serials of one zone. */
export interface KnownSerials {
  /** What it serves. */
  readonly own: NumberedContent
  /** The greatest that other servers have reported, and that it has given out before. */
  readonly others: readonly NumberedContent[]
  /** A secondary may hold other content under a serial that is not below `own`, so even the same content needs a greater one. */
  readonly isOvertaken?: boolean
}

/** The serials of all zones, by apex. */
export type ZoneSerials = Readonly<Record<string, KnownSerials>>

/**
 * The serial for the content of a zone copy. Secondaries only take a copy with a higher serial, so it grows with each change, also
 * with one back to earlier content. They may ask any server, so all servers use the same serial for the same content.
 *
 * A new serial is `now`, in epoch seconds. That sets it apart from those which this server has not heard of, or has lost with its disk.
 */
export function serialFor(hash: string, known: KnownSerials | undefined, now: number): number {
  if (known === undefined) return Math.floor(now)
  const { own, others, isOvertaken } = known
  const greatest = (contents: readonly NumberedContent[]): number =>
    contents.reduce((max, { serial }) => Math.max(max, serial), own.serial)
  const adopted = greatest(others.filter((content) => content.hash === hash))
  if (adopted > own.serial || (own.hash === hash && isOvertaken !== true)) return adopted
  return Math.max(Math.floor(now), greatest(others) + 1)
}

/**
 * The hash of a copy's content. The hash does not depend on the order of the records. Signatures last two weeks, so a signed copy counts as
 * new every day.
 */
export function hashCopy(records: Iterable<Rr>, isSigned: boolean, now: number): string {
  const lines = Array.from(records, ({ owner, rtype, ttl, rdata }) => {
    const content = rtype === Rtype.SOA ? withoutSerial(rdata) : rdata
    return Buffer.concat([foldName(owner), Buffer.from(` ${rtype} ${ttl} `), content]).toString('latin1')
  })
  const hash = createHash('sha256').update(isSigned ? `${Math.floor(now / DAY_SECONDS)}` : '')
  for (const line of lines.sort()) hash.update(`${line.length} `).update(line, 'latin1')
  return hash.digest('hex').slice(0, 16)
}

/** Epoch seconds at which a signed copy next counts as new. */
export function nextDay(now: number): number {
  return (Math.floor(now / DAY_SECONDS) + 1) * DAY_SECONDS
}

const DAY_SECONDS = 86_400

/** The rdata of an SOA ends with five numbers, the serial first (RFC 1035 section 3.3.13). */
function withoutSerial(rdata: Uint8Array): Uint8Array {
  return Uint8Array.from(rdata).fill(0, -20, -16)
}

/** The file in which a server keeps its serials. */
export function serialsFile(stateDir: string): string {
  return join(stateDir, 'zones', 'serials.json')
}

/** Reads the saved serials. If some are missing or damaged, the present time gives a higher one. `now` is in epoch seconds. */
export function readSerials(disk: Disk, stateDir: string, now: number): ZoneSerials {
  let saved: unknown
  try {
    saved = JSON.parse(disk.readSync(serialsFile(stateDir)).toString())
  } catch {
    return {}
  }
  const zones = Object.entries((saved ?? {}) as Record<string, { own?: unknown; others?: unknown } | null>)
  return Object.fromEntries(
    zones.flatMap(([apex, zone]) => {
      const [own] = readNumberedContents(zone, 'own', now)
      const others = Array.isArray(zone?.others)
        ? zone.others.flatMap((content) => readNumberedContents({ one: content }, 'one', now))
        : []
      return own === undefined ? [] : [[apex, { own, others }]]
    }),
  )
}

/** Reads the entry under `key`, which another process or version may have written. Empty if it is invalid. */
export function readNumberedContents(body: unknown, key: string, now: number): readonly NumberedContent[] {
  const { hash, serial } = ((body as Record<string, unknown> | null | undefined)?.[key] ??
    {}) as Partial<NumberedContent>
  const isGood = typeof hash === 'string' && Number.isInteger(serial) && isPlausibleSerial(serial!, now)
  return isGood ? [{ hash, serial: serial! }] : []
}

/** Whether a serial is valid. It is a time, so the clock would not reach one far in the future. `now` is in epoch seconds. */
export function isPlausibleSerial(serial: number, now: number): boolean {
  return serial > 0 && serial < now + MONTH_SECONDS
}

const MONTH_SECONDS = 30 * 86_400
