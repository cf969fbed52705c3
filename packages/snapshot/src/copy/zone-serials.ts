import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { foldName, type Rr, Rtype } from '@windrose/dns'
import type { Disk } from '@windrose/system'

/** The hash of a zone copy's content, and the serial for it. */
export interface NumberedContent {
  readonly hash: string
  readonly serial: number
}

/** By apex: the content and serial of this server, and those that other servers report. */
export type ZoneSerials = Readonly<
  Record<string, { readonly own: NumberedContent; readonly others: readonly NumberedContent[] }>
>

/**
 * The serial for the content of a zone copy. Secondaries only take a copy with a higher serial, so it grows with each change.
 * They may ask any server, so all servers use the same serial for the same content.
 *
 * The serial is the time of the change, rounded down to the minute: servers that are reloaded together then agree even before
 * they have exchanged their serials. `now` is in epoch seconds.
 */
export function serialFor(hash: string, known: ZoneSerials[string] | undefined, now: number): number {
  const all = known === undefined ? [] : [known.own, ...known.others]
  const greatest = (contents: readonly NumberedContent[]): number =>
    contents.reduce((max, { serial }) => Math.max(max, serial), 0)
  const newest = greatest(all)
  const present = greatest(all.filter((content) => content.hash === hash))
  // Keep the serial if our content is unchanged, even if other servers already have newer content. Going back to older content is
  // a change and needs a new serial.
  if (known?.own.hash === hash || (present > 0 && present === newest)) return present
  return Math.max(now - (now % 60), newest + 1)
}

/** The hash does not depend on the order of the records. Signatures last two weeks, so a signed copy counts as new every day. */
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
      const [own] = readContents(zone, 'own', now)
      const others = Array.isArray(zone?.others) ? zone.others.flatMap((one) => readContents({ one }, 'one', now)) : []
      return own === undefined ? [] : [[apex, { own, others }]]
    }),
  )
}

/**
 * Reads the entry under `key`, which another process or version may have written. Empty if it is invalid. A serial is a time, so
 * one far in the future is invalid: the clock would not reach it.
 */
export function readContents(body: unknown, key: string, now: number): readonly NumberedContent[] {
  const { hash, serial } = ((body as Record<string, unknown> | null | undefined)?.[key] ??
    {}) as Partial<NumberedContent>
  const isGood = typeof hash === 'string' && Number.isInteger(serial) && serial! > 0 && serial! < now + MONTH_SECONDS
  return isGood ? [{ hash, serial: serial! }] : []
}

const MONTH_SECONDS = 30 * 86_400
