import { readdirSync, readFileSync } from 'node:fs'
import { freemem } from 'node:os'
import { CommandFailure } from '@windrose/terminal'

/** The largest download, and the most that it may unpack to. */
export interface SizeLimit {
  readonly octets: number
  /** The error for a file that is larger. */
  readonly refusal: CommandFailure
}

const MB = 1 << 20
const OCTETS_MAX: number = 1024 * MB
/** An update takes this much besides what the process has at its start, and so many times the size of the unpacked file. */
const BASE_OCTETS: number = 160 * MB
const COPIES = 3.3

/**
 * Finds the largest download that fits into the free memory. An update often runs beside a server, and must not take the memory that the
 * server needs. Call it before the download.
 */
export function findSizeLimit(freeOctets: number = freeMemory()): SizeLimit {
  const octets = Math.floor(Math.max(0, freeOctets - BASE_OCTETS) / COPIES)
  if (octets >= OCTETS_MAX)
    return { octets: OCTETS_MAX, refusal: new CommandFailure(`the database is larger than ${OCTETS_MAX / MB} MiB`) }
  const message =
    `not enough memory, keeping the current database: ${Math.floor(freeOctets / MB)} MB are free, which is enough for a file of ` +
    `${Math.floor(octets / MB)} MB. The default one needs 600 MB. Run this command with "--to FILE" on a larger machine, ` +
    'and copy the file to this one'
  return { octets, refusal: new CommandFailure(message) }
}

/**
 * The memory that an update may take. Within the limit of a container or a unit, Node.js does not look at the machine, and counts the
 * file cache as used: so the limit less what processes hold is free too. Other systems count all their caches as used.
 */
function freeMemory(): number {
  if (process.platform !== 'linux') return Number.POSITIVE_INFINITY
  return Math.min(freemem(), Math.max(process.availableMemory(), process.constrainedMemory() - sumResidentMemory()))
}

/** The resident memory of all visible processes, in octets. In a container, those are its own. */
function sumResidentMemory(): number {
  let kib = 0
  for (const pid of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    try {
      kib += Number(/^VmRSS:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1] ?? 0)
    } catch {
      // It has just ended.
    }
  }
  return kib * 1024
}
