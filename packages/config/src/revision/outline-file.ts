import { resolve } from 'node:path'
import { createFileReader } from '../files/file-reader.ts'
import { readNamedFiles } from '../files/read-named-files.ts'
import { stateDirOf } from '../process/state-dir.ts'
import { readFileSettings } from '../read-file-settings.ts'
import { machineDigests, machinePathsIn } from './owners.ts'

/** What a command must know of a configuration that it does not compile. Paths are absolute. */
export interface FileOutline {
  /** The included file with all fleet settings, or else the file itself. */
  readonly fleetFile: string
  readonly stateDir: string
  /** A hash of each machine setting that the file sets, by its key. */
  readonly machineSettings: Readonly<Record<string, string>>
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
    listFiles: () => {
      readNamedFiles(read, reader)
      return reader.files()
    },
  }
}
