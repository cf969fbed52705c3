import { dirname, resolve } from 'node:path'
import { createFileReader } from '../files/file-reader.ts'
import { readNamedFiles } from '../files/read-named-files.ts'
import { machineDigests, machinePathsIn } from '../owners.ts'
import { stateDirOf } from '../process/state-dir.ts'
import { type FileSettings, readFileSettings } from '../read-file-settings.ts'
import { findMachineResources } from './machine-resources.ts'
import { MAIN_FILE, mountRevision, type RevisionFiles } from './revision-files.ts'

/** What a command must know of a configuration that it does not compile. Paths are absolute. */
export interface FileOutline {
  /** The included file with all fleet settings, or else the file itself. */
  readonly fleetFile: string
  readonly stateDir: string
  /** A hash of each machine setting that the file sets, by its key. */
  readonly machineSettings: Readonly<Record<string, string>>
  /** The files, programs and addresses of the machine that its fleet settings name, as `listMachineResources` has them. */
  readonly localThings: readonly string[]
  /** Lists the file with its included files, zone files, steer files and files of networks. */
  readonly listFiles: () => readonly string[]
}

/** Opens no secret, and passes over errors. Undefined if the file is missing, or too little of it can be read. */
export function outlineFile(file: string): FileOutline | undefined {
  const reader = createFileReader()
  const read = readFileSettings(file, { reader, problems: [] })
  if (read === undefined) return undefined
  const digests = machineDigests(read.settings)
  const keys = machinePathsIn(read.document.value).map((path) => path.join('.'))
  return {
    fleetFile: resolve(read.fleetFile ?? file),
    stateDir: stateDirOf(read),
    machineSettings: Object.fromEntries(keys.map((key) => [key, digests[key]!])),
    localThings: nameThings(read),
    listFiles: () => {
      readNamedFiles(read, reader)
      return reader.files()
    },
  }
}

/** What a configuration in memory names of its machine. The same things have the same texts in any folder. */
export function listMachineResources(revision: RevisionFiles): readonly string[] {
  const file = resolve('/revision', MAIN_FILE)
  const reader = createFileReader(undefined, mountRevision(revision, file), { databases: [] })
  const read = readFileSettings(file, { reader, problems: [] })
  return read === undefined ? [] : nameThings(read)
}

function nameThings(read: FileSettings): readonly string[] {
  const folder = dirname(resolve(read.file))
  return findMachineResources(read).map(
    ({ kind, name }) => `${kind} ${name.startsWith(folder) ? name.slice(folder.length) : name}`,
  )
}
