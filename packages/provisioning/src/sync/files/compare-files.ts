import { readFileSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { formatFleetKeys } from '@windrose/system'
import { copyPathOf, isSetting } from '../../folder/derived/sources.ts'
import { fileDigest, hashOctets, installable } from '../../folder/file-content.ts'
import { KEY_FILE, OWN_FILE, pathBelowEtc } from '../../folder/layout.ts'
import { type FolderFile, isLitter, readMachineFolder } from '../../folder/machine-folder.ts'
import { writeProgress } from '../../folder/machine-progress.ts'
import { isServer } from '../../folder/read-folder.ts'
import { REMOVED_FILE, readKeysIn } from '../../folder/removed-keys.ts'
import { type CarriedFiles, digestsOf } from '../../remote/transfer.ts'
import type { SeenMachine } from '../survey.ts'

/** How the files of a machine's folder differ from the machine's. Paths are those below /etc. The tokens are merged, and left out. */
export interface FileComparison {
  /** Edited in the folder alone. */
  readonly edited: readonly string[]
  /** The copies of gslb/ that are newer than the machine's. */
  readonly settings: readonly string[]
  /** Edited on the machine, or never compared before. */
  readonly unclear: readonly string[]
  /** Only the machine has them. */
  readonly extra: readonly string[]
  /** The next value of `SyncProgress.agreed`. */
  readonly agreed: Readonly<Record<string, string>>
}

/** A geo database takes a while to read. */
const known = new WeakMap<SeenMachine, FileComparison>()

/**
 * Compares each file with the one that this very folder had at its last sync. The record of `setup` on the machine would not do: after
 * a colleague's change, the file of an outdated folder would look like an edit.
 */
export function compareFiles(machine: SeenMachine): FileComparison {
  return known.getOrInsertComputed(machine, () => compare(machine))
}

function compare(machine: SeenMachine): FileComparison {
  const { folder, state, sent, earlier } = machine
  const edited = [] as string[]
  const settings = [] as string[]
  const unclear = [] as string[]
  const agreed = { ...machine.agreed }
  const isFirst = Object.keys(agreed).length === 0
  const { files } = readMachineFolder(folder)
  // Only `fleet trust` and `fleet distrust` change the lists of keys.
  const apart = [KEY_FILE, REMOVED_FILE, pathBelowEtc(state.settings.control?.tokens)]
  for (const file of files.filter(({ path }) => !apart.includes(path))) {
    const { path } = file
    const [ours, theirs] = digestsOfBoth(file, machine)
    const source = sourceOfCopy(machine, path, ours)
    if (theirs !== undefined && (theirs === sent[path] || (isFirst && earlier.includes(theirs)))) agreed[path] = theirs
    const last = agreed[path]
    const isNew = theirs === undefined && last === undefined && source !== undefined
    const isUnknown = isFirst && last === undefined && !isNew
    if (ours === theirs || isUnknown) agreed[path] = ours
    if (ours === theirs) {
      // A checkout on Windows has lost the bit, so only its arrival counts.
      if (file.isExecutable && state.files.get(path)?.isExecutable === false) edited.push(path)
    } else if (!isNew && (isUnknown || theirs !== last)) unclear.push(path)
    else (source !== undefined && isSetting(source) ? settings : edited).push(path)
  }
  const [filed, listed] = [readKeysIn(folder), state.keys].map((keys) => formatFleetKeys(keys).split('\n').sort())
  if (!isDeepStrictEqual(filed, listed)) unclear.push(KEY_FILE)
  const expected = new Set([
    ...files.map(({ path }) => path),
    ...apart,
    EXAMPLE_ZONE,
    isServer(machine.member) || OWN_FILE,
  ])
  const extra = state.hashes
    .keys()
    .filter((path) => !expected.has(path) && !path.split('/').some(isLitter))
    .toArray()
  return { edited, settings, unclear, extra: extra.sort(), agreed }
}

/** The package has put it there, with its windrose.yaml. */
const EXAMPLE_ZONE = 'windrose/gslb.example.zone'

/** The machine's is undefined if it has no such file. A large one is known only by the hash of its octets. */
function digestsOfBoth(
  { source, path, isExecutable }: FolderFile,
  { state }: SeenMachine,
): readonly [string, string | undefined] {
  const content = readFileSync(source)
  const fetched = state.files.get(path)
  const hash = state.hashes.get(path)
  if (fetched !== undefined) return [fileDigest(content), fileDigest(fetched.content)]
  const ours = fileDigest(content)
  return [ours, hash !== undefined && hash === hashOctets(installable(path, content, isExecutable)) ? ours : hash]
}

/** The file of shared/ or gslb/ that a file of the machine's folder is a copy of. With `digest`, only if that is still unedited. */
export function sourceOfCopy({ folder, derived }: SeenMachine, path: string, digest?: string): string | undefined {
  const dir = `${folder}/..`
  return Object.keys(derived).find(
    (name) => (digest ?? derived[name]) === derived[name] && copyPathOf(dir, name) === path,
  )
}

/**
 * Records which files are being sent to a machine. Call it before edited files are sent. If one does harm and stops the run, the operator
 * can take it back in the folder.
 */
export function noteSending(machine: SeenMachine, files: CarriedFiles): void {
  writeProgress(machine.folder, { agreed: compareFiles(machine).agreed, sent: digestsOf(files) })
}
