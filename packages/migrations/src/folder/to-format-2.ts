import { isUtf8 } from 'node:buffer'
import { posix } from 'node:path'
import { decodeText, isUtf16 } from '@windrose/system'
import { upgradeConfigurationText } from '../configuration/earlier-keys.ts'
import {
  digestOfText,
  type FolderChanges,
  type FolderFiles,
  readFolderFields,
  readFolderText,
} from './folder-upgrade.ts'
import { recordMembers } from './record-members.ts'

type Files = Map<string, string | Uint8Array>

interface Server {
  readonly name: string
  readonly settings: { readonly revisions?: unknown; readonly control?: { readonly tokens?: unknown } }
  /** Its sync.json. */
  readonly progress: { readonly derived?: Digests }
}

type Digests = Readonly<Record<string, string>>

/**
 * Upgrades a folder from format 1, which is whatever 0.7.0 and earlier wrote. In format 2, each machine is on record, the tokens are in
 * shared/, sync.json knows the copy of gslb.yaml, and the fleet settings have today's keys. 0.7.0 reads and keeps all of that.
 */
export function toFormat2(folder: FolderFiles): FolderChanges {
  const hasClusters = folder.read('operator/clusters.yaml') !== undefined
  const members: FolderChanges = hasClusters ? { files: new Map() } : recordMembers(folder)
  const files: Files = new Map(members.files)
  const servers = folder.list('').flatMap((name): Server[] => {
    const path = `${name}/windrose/windrose.yaml`
    if (!/^[a-z][a-z\d-]*$/.test(name) || folder.read(path) === undefined) return []
    return [{ name, settings: readFolderFields(folder, path), progress: readFolderFields(folder, `${name}/sync.json`) }]
  })
  shareTokens(folder, servers, files)
  // This compares the copies with gslb/, so it is written before gslb/ changes.
  const derived = servers.map((server) => adoptCopy(folder, server, files))
  const settings = listYaml(folder, 'gslb')
  for (const [i, { name }] of servers.entries()) {
    upgradeKeys(folder, `${name}/windrose/windrose.yaml`, files)
    for (const source of settings) {
      // A copy that nobody has edited follows its source anyway, and would otherwise look edited.
      const copy = source.replace('gslb', `${name}/windrose`)
      const octets = folder.read(copy)
      if (octets !== undefined && digestOfText(octets) !== derived[i]![source]) upgradeKeys(folder, copy, files)
    }
  }
  for (const source of settings) upgradeKeys(folder, source, files)
  return { ...members, files }
}

/**
 * Up to 0.6.0, only the servers' folders had tokens. The file is copied as it is, because its comments hold data. If the servers' files
 * differ, only the running servers know which tokens were revoked, so `fleet sync` must merge them.
 */
function shareTokens(folder: FolderFiles, servers: readonly Server[], files: Files): void {
  // Up to 0.6.0, a server could be called "shared".
  const top = servers.some(({ name }) => name === 'shared') ? 'operator/shared' : 'shared'
  const texts = servers.flatMap(({ name, settings }) => {
    const file = posix.resolve('/etc/windrose', String(settings.control?.tokens ?? ''))
    return file.startsWith('/etc/windrose/')
      ? [readFolderText(folder, posix.join(name, posix.relative('/etc', file)))]
      : []
  })
  const [first] = texts
  if (folder.read(`${top}/tokens.yaml`) !== undefined || first === undefined || new Set(texts).size > 1) return
  // The user's own rules for git do not know this folder.
  if (folder.read(`${top}/.gitignore`) === undefined) files.set(`${top}/.gitignore`, '# It has secrets.\n*\n')
  files.set(`${top}/tokens.yaml`, first)
}

/**
 * Up to 0.6.0, a server's copy of gslb.yaml had other comments at the top than its source. This records it as a plain copy if the rest is
 * the same. Returns the server's `derived`.
 */
function adoptCopy(folder: FolderFiles, { name, settings, progress }: Server, files: Files): Digests {
  const source = 'gslb/gslb.yaml'
  const copy = `${name}/windrose/gslb.yaml`
  const { derived = {} } = progress
  const bodyOf = (path: string): string | undefined => readFolderText(folder, path)?.replace(/^(#.*\n)+/, '')
  const octets = folder.read(copy)
  const takesRevisions = settings.revisions === 'on' || settings.revisions === true
  if (octets === undefined || !takesRevisions || source in derived || bodyOf(copy) !== bodyOf(source)) return derived
  const adopted = { ...derived, [source]: digestOfText(octets) }
  // The next verb replaces the copy. Listing it gives it a backup.
  files.set(copy, octets)
  files.set(`${name}/sync.json`, `${JSON.stringify({ ...progress, derived: adopted }, null, 2)}\n`)
  return adopted
}

function listYaml(folder: FolderFiles, top: string, depth = 0): string[] {
  const paths = folder.list(top).flatMap((name) => (name.startsWith('.') ? [] : `${top}/${name}`))
  return paths.flatMap((path) => {
    if (/\.ya?ml$/.test(path)) return path
    return depth < DEPTH_MAX ? listYaml(folder, path, depth + 1) : []
  })
}

/** Links may lead in a circle. */
const DEPTH_MAX = 4

function upgradeKeys(folder: FolderFiles, path: string, files: Files): void {
  const octets = Buffer.from(folder.read(path) ?? [])
  // Latin-1 gives each octet back as it was, so `check` can still name what is not UTF-8.
  const encoding = isUtf8(octets) || isUtf16(octets) ? 'utf8' : 'latin1'
  const before = isUtf16(octets) ? decodeText(octets) : octets.toString(encoding)
  const text = upgradeConfigurationText(before)
  if (text !== before) files.set(path, Buffer.from(text, encoding))
}
