import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { equalNames, formatName, type Name } from '@windrose/dns'
import { decodeText, findExposure, findTextProblem, readRegularFile } from '@windrose/system'
import { keyPrefix, readZoneKey, type ZoneKey, zoneOfKey } from './zone-key.ts'

/** Why a zone cannot be signed with the keys of a folder. */
export interface KeyProblem {
  readonly problem: string
  readonly hint: string
  /** Whether the folder, or a file of a key, does not exist. */
  readonly isMissing?: boolean
}

/**
 * The keys of a zone in a folder, ordered by file name. One invalid key makes this fail. The files may have any names, because a
 * Secret of Kubernetes does not allow those of BIND.
 */
export function readKeyFolder(folder: string, apex: Name): readonly ZoneKey[] | KeyProblem {
  const prefix = keyPrefix(apex).toLowerCase()
  const keys: ZoneKey[] = []
  try {
    for (const file of readdirSync(folder).sort()) {
      if (!file.endsWith('.key') || !(file.toLowerCase().startsWith(prefix) || isKeyOf(apex, folder, file))) continue
      const name = file.slice(0, -'.key'.length)
      const secret = join(folder, `${name}.private`)
      const exposure = findExposure(secret)
      if (exposure !== undefined) return exposure
      const key = readZoneKey(name, readKeyFile(join(folder, file)), readKeyFile(secret))
      if ('problem' in key || !equalNames(key.zone, apex)) {
        const why = 'problem' in key ? key.problem : `it is a key of ${formatName(key.zone)}`
        return { problem: `the key ${join(folder, name)} cannot be used: ${why}`, hint: 'copy both of its files again' }
      }
      if (!keys.some(({ dnskey }) => Buffer.compare(dnskey, key.dnskey) === 0)) keys.push(key)
    }
  } catch (error) {
    const { code, path, message } = error as { code?: string; path?: string; message: string }
    const why = code === 'ENOENT' ? 'no such file' : code === 'EACCES' ? 'permission denied' : message
    return {
      problem: `cannot read ${path ?? folder}: ${why}`,
      ...(code === 'ENOENT' && { isMissing: true }),
      hint:
        code === 'EACCES'
          ? `give it to the user of the server: chown USER ${path ?? folder}`
          : 'the server needs both files of every key, .key and .private',
    }
  }
  return keys
}

/** A name as BIND gives it contains the zone, so a folder with the keys of many zones is not read for each. */
function isKeyOf(apex: Name, folder: string, file: string): boolean {
  if (/^K.*\+\d{3}\+\d{5}\.key$/.test(file)) return false
  const octets = readRegularFile(join(folder, file), KEY_FILE_MAX)
  const zone = 'problem' in octets ? undefined : zoneOfKey(decodeText(octets))
  return zone !== undefined && equalNames(zone, apex)
}

/** Throws an error with the path if the file cannot be read. */
function readKeyFile(path: string): string {
  const octets = readRegularFile(path, KEY_FILE_MAX)
  if ('problem' in octets) throw Object.assign(new Error(octets.problem), { path, code: octets.code })
  const text = decodeText(octets)
  const problem = findTextProblem(text)
  if (problem !== undefined) throw Object.assign(new Error(problem), { path })
  return text
}

const KEY_FILE_MAX = 65_536
