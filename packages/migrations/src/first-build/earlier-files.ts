import { hash } from 'node:crypto'
import { join } from 'node:path'
import { TargetState } from '@windrose/health'
import type { Disk } from '@windrose/system'
import { type Fields, isFields } from '../fields.ts'
import { readJson, readStoredOverrides, type StoredOverrides } from './stored-overrides.ts'

/** The overrides that release 8ff3baa kept in a state directory. */
export interface EarlierFile extends StoredOverrides {
  readonly file: string
  /** The same as long as the file has the same content. */
  readonly id: string
}

/**
 * Reads overrides.json, which a server without a store wrote, or health.json, which one with a store wrote. Of both, only the one
 * that fits `hasStores` was in force. Undefined if there is neither. Never throws.
 */
export function readEarlierOverrides(disk: Disk, stateDir: string, hasStores: boolean): EarlierFile | undefined {
  const names = hasStores ? [HEALTH_FILE, OVERRIDES_FILE] : [OVERRIDES_FILE, HEALTH_FILE]
  const name = names.find((candidate) => exists(disk, join(stateDir, candidate)))
  if (name === undefined) return undefined
  const file = join(stateDir, name)
  const read = readContent(disk, stateDir, name)
  if ('problem' in read) return { file, id: name, overrides: [], problems: [read.problem] }
  return { file, id: `${name} ${read.digest}`, ...readStoredOverrides(read.content['overrides']) }
}

/** The verdicts in health.json by the id of the target; none if the file is missing or damaged. */
export function readEarlierVerdicts(disk: Disk, stateDir: string): ReadonlyMap<string, TargetState> {
  const read = readContent(disk, stateDir, HEALTH_FILE)
  const targets = 'problem' in read ? [] : read.content['targets']
  const verdicts = new Map<string, TargetState>()
  for (const row of Array.isArray(targets) ? targets : []) {
    const [id, packed] = Array.isArray(row) ? row : []
    if (typeof packed === 'string') verdicts.set(String(id), readPackedVerdict(Buffer.from(packed, 'base64')))
  }
  return verdicts
}

const OVERRIDES_FILE = 'overrides.json'
/** Its first line is the SHA-256 of the rest. */
const HEALTH_FILE = 'health.json'
/** Enough for the verdicts of a million targets. */
const MAX_MIB = 256

function exists(disk: Disk, file: string): boolean {
  try {
    disk.statSync(file)
    return true
  } catch {
    return false
  }
}

function readContent(
  disk: Disk,
  stateDir: string,
  name: string,
): { content: Fields; digest: string } | { problem: string } {
  let text: string
  try {
    const file = join(stateDir, name)
    const stats = disk.statSync(file)
    if (!stats.isFile() || stats.size > MAX_MIB * 2 ** 20)
      return { problem: `expected a regular file of at most ${MAX_MIB} MiB` }
    text = disk.readSync(file).toString()
  } catch (error) {
    return { problem: (error as Error).message }
  }
  const start = name === HEALTH_FILE ? text.indexOf('\n') + 1 : 0
  const body = text.slice(start).trimEnd()
  const digest = hash('sha256', body, 'hex')
  if (name === HEALTH_FILE && text.slice(0, start).trim() !== digest) return { problem: 'its checksum is wrong' }
  const content = readJson(body)
  return isFields(content) && content['format'] === 1 ? { content, digest } : { problem: 'expected JSON with format 1' }
}

/**
 * Reads the verdict of all vantages from the packed state of a target in health.json; `none` if it is damaged.
 *
 * The state begins with the version (an octet, 1), a time, the number of reasons, each reason with its length, the number of
 * vantages, and an octet whose lowest two bits are the verdict. Numbers have seven bits in each octet, the lowest first.
 */
export function readPackedVerdict(octets: Uint8Array): TargetState {
  let at = 1
  const readNumber = (): number => {
    let value = 0
    for (let scale = 1; at < octets.length; scale *= 0x80) {
      const octet = octets[at++]!
      value += (octet & 0x7f) * scale
      if (octet < 0x80) break
    }
    return value
  }
  if (octets[0] !== 1) return TargetState.none
  readNumber()
  for (let reasons = readNumber(); reasons > 0 && at < octets.length; reasons--) {
    const length = readNumber()
    at += length
  }
  readNumber()
  return VERDICTS[(octets[at] ?? 0) & 0b11] ?? TargetState.none
}

const VERDICTS = [TargetState.none, TargetState.up, TargetState.down]
