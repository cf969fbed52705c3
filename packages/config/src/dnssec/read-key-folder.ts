import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { equalNames, type Name, printName } from '@windrose/dns'
import { findExposure } from '../files/exposed-secret.ts'
import { readRegularFile } from '../files/read-regular-file.ts'
import { keyPrefix, readZoneKey, type ZoneKey } from './zone-key.ts'

/** Why a zone cannot be signed with the keys of a folder. */
export interface KeyProblem {
  readonly problem: string
  readonly hint: string
}

/** The keys of a zone in a folder, ordered by file name. One invalid key makes this fail. */
export function readKeyFolder(folder: string, apex: Name): readonly ZoneKey[] | KeyProblem {
  const prefix = keyPrefix(apex).toLowerCase()
  const keys: ZoneKey[] = []
  try {
    for (const file of readdirSync(folder).sort()) {
      if (!file.toLowerCase().startsWith(prefix) || !file.endsWith('.key')) continue
      const name = file.slice(0, -'.key'.length)
      const secret = join(folder, `${name}.private`)
      const exposure = findExposure(secret)
      if (exposure !== undefined) return exposure
      const key = readZoneKey(name, readKeyFile(join(folder, file)), readKeyFile(secret))
      if ('problem' in key || !equalNames(key.zone, apex)) {
        const why = 'problem' in key ? key.problem : `it is a key of ${printName(key.zone)}`
        return { problem: `the key ${join(folder, name)} cannot be used: ${why}`, hint: 'copy both of its files again' }
      }
      keys.push(key)
    }
  } catch (error) {
    const { code, path, message } = error as { code?: string; path?: string; message: string }
    const why = code === 'ENOENT' ? 'no such file' : code === 'EACCES' ? 'permission denied' : message
    return {
      problem: `cannot read ${path ?? folder}: ${why}`,
      hint:
        why === 'permission denied'
          ? `give it to the user of the server: chown USER ${path ?? folder}`
          : 'the server needs both files of every key, .key and .private',
    }
  }
  return keys
}

/** Throws an error with the path if the file cannot be read. */
function readKeyFile(path: string): string {
  const octets = readRegularFile(path, KEY_FILE_MAX)
  if ('problem' in octets) throw Object.assign(new Error(octets.problem), { path })
  return new TextDecoder().decode(octets)
}

const KEY_FILE_MAX = 65_536
