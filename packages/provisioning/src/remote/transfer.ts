import { readFileSync } from 'node:fs'
import { gzipSync } from 'node:zlib'
import { decodeText } from '@windrose/system'
import { CommandFailure } from '@windrose/terminal'
import { packTar, unpackTar } from 'modern-tar'
import { fileDigest, installable } from '../folder/file-content.ts'
import { INSTALLED } from '../folder/layout.ts'
import { FOLDER_LIMITS, type FolderFile } from '../folder/machine-folder.ts'
import { SETUP_FOLDER } from '../folder/setup-record.ts'
import type { Shell } from './shell.ts'

/* Files travel as tar archives through the input and the output of ssh. This computer keeps them in memory. */

/** A file on its way to or from a machine. */
export interface CarriedFile {
  readonly content: Uint8Array
  readonly isExecutable?: boolean
}

/** Files for or from a machine, by their paths. These are paths below /etc unless a function says otherwise. */
export type CarriedFiles = ReadonlyMap<string, CarriedFile>

/** Wraps a text as a file to send. */
export function fileOf(text: string): CarriedFile {
  return { content: Buffer.from(text) }
}

/** Returns the text of one of the files. Empty if there is no such file. */
export function textIn(files: CarriedFiles, path: string): string {
  return decodeText(files.get(path)?.content ?? new Uint8Array())
}

/** The hash of each file, by its path. */
export function digestsOf(files: CarriedFiles): Record<string, string> {
  return Object.fromEntries(files.entries().map(([path, { content }]) => [path, fileDigest(content)]))
}

/** Reads the files of a machine's folder into memory. */
export function loadFiles(files: readonly FolderFile[]): Map<string, CarriedFile> {
  return new Map(
    files.map(({ source, path, isExecutable }) => [
      path,
      { content: installable(path, readFileSync(source), isExecutable), isExecutable },
    ]),
  )
}

/** Fetches those of these files that the machine has. */
export function fetchFiles(shell: Shell, paths: readonly string[]): Promise<CarriedFiles> {
  return fetchArchive(shell, '--dereference', paths)
}

/** All files in /etc/windrose. The server may write to its folders, so a link must not make root read another file. */
export function fetchInstalled(shell: Shell): Promise<CarriedFiles> {
  return fetchArchive(shell, `--exclude=${SETUP_FOLDER}`, ['windrose/'])
}

/** Like `fetchFiles`, but without those that are links. */
export function fetchPlain(shell: Shell, paths: readonly string[]): Promise<CarriedFiles> {
  return fetchArchive(shell, '', paths)
}

/** The SHA-256 hash of each plain file that a machine's folder could have. */
export async function listHashes(shell: Shell): Promise<ReadonlyMap<string, string>> {
  const find = `cd /etc; find windrose redis/*windrose* -name ${SETUP_FOLDER} -prune -o -type f -print0 2> /dev/null`
  const lines = String(await shell.read(`${find} | xargs -0r sha256sum -z || true`))
    .split('\0')
    .slice(0, -1)
  if (lines.length > FOLDER_LIMITS.files)
    throw new CommandFailure(`${INSTALLED} has more than ${FOLDER_LIMITS.files} files: move some away`)
  return new Map(lines.map((line) => [line.slice(66), line.slice(0, 64)]))
}

async function fetchArchive(shell: Shell, option: string, paths: readonly string[]): Promise<CarriedFiles> {
  const tar = `tar -cf - -C /etc --ignore-failed-read --hard-dereference ${option} --null --files-from=-`
  return unpackFiles(await shell.read(tar, Buffer.from(paths.map((path) => `${path}\0`).join(''))), paths)
}

/** The plain files of an archive that are among `paths`, or below one that ends in a slash. Rejects with a CommandFailure. */
export async function unpackFiles(archive: Uint8Array, paths: readonly string[]): Promise<CarriedFiles> {
  const entries = await unpackTar(archive, { strict: true }).catch(({ message }: Error) => {
    throw new CommandFailure(`its files have arrived damaged (${message}): run this again`)
  })
  if (entries.length > FOLDER_LIMITS.files)
    throw new CommandFailure(`${INSTALLED} has more than ${FOLDER_LIMITS.files} files: move some away`)
  const wanted = new Set(paths)
  const folders = paths.filter((path) => path.endsWith('/'))
  const isWanted = (name: string): boolean =>
    (wanted.has(name) || folders.some((folder) => name.startsWith(folder))) && !name.split(/[/\\]/).includes('..')
  return new Map(
    entries
      .filter(({ header }) => header.type === 'file' && isWanted(header.name))
      .map(({ header: { name, mode = 0 }, data = new Uint8Array() }) => [
        name,
        { content: data, isExecutable: (mode & 0o100) !== 0 },
      ]),
  )
}

/** Runs a script that finds these files in `$dir`. Only root can enter that folder, and it is deleted however the script ends. */
export async function changeWith(shell: Shell, files: CarriedFiles, script: string): Promise<string> {
  const entries = [...files].map(([name, { content, isExecutable }]) => ({
    header: { name, size: content.length, mode: isExecutable ? 0o700 : 0o600 },
    body: content,
  }))
  const receive = `dir=${INSTALLED}/${SETUP_FOLDER}/incoming
trap 'rm -rf "$dir"' EXIT; trap 'exit 1' HUP INT TERM
rm -rf "$dir"; install -d -m 700 ${INSTALLED}/${SETUP_FOLDER} "$dir"
tar -xzmf - -C "$dir"`
  // Unlike tar, gzip always notices that its input was cut short.
  return shell.change(`${receive}\n${script}`, gzipSync(await packTar(entries), { level: 1 }))
}
