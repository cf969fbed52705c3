import { dirname, join, relative, resolve } from 'node:path'
import type { Problem } from '@windrose/text'
import type { FileReader, MountedFiles } from '../files/file-reader.ts'
import { machinePathsIn } from '../owners.ts'
import { type FileSettings, joinFiles, readFileSettings } from '../read-file-settings.ts'
import { problemAt } from '../yaml/source-document.ts'
import { findMachineResources, localFileTest, type MachineResource } from './machine-resources.ts'
import { MAIN_FILE, mountFiles, mountRevision, type RevisionFiles } from './revision-files.ts'

/** A revision's main file lies beside the server's own, so that relative paths mean the same in both. It is never on the disk. */
export function mainFileBeside(file: string): string {
  return join(dirname(file), `revision:${MAIN_FILE}`)
}

/** What the compilation of a revision may read: its own files, and from the disk what the server's own file names. */
export function mountBeside(own: FileSettings, revision: RevisionFiles): MountedFiles {
  const files = mountRevision(revision, mainFileBeside(own.file))
  const isNamed = localFileTest(own)
  const isLocal = (path: string): boolean => isNamed(path) || (revision.isOwn === true && !files.has(path))
  return { files, stored: mountFiles(revision.files, mainFileBeside(own.file)), isLocal }
}

/**
 * The fleet settings of the revision that `reader` has mounted, with the machine settings of `own`. Undefined if the revision
 * reaches for something of the machine: it is then not compiled at all, because compiling opens such files.
 */
export function joinRevision(
  own: FileSettings,
  reader: FileReader,
  problems: Problem[],
  isOwn = false,
): FileSettings | undefined {
  const { file } = own
  const fleet = readFileSettings(mainFileBeside(file), { reader, problems })
  if (fleet === undefined) return undefined
  if (isOwn) return joinFiles(fleet, own)
  const { document } = fleet
  const thingKey = ({ kind, name }: MachineResource): string => `${kind} ${name}`
  const allowed = new Set(findMachineResources(own).map(thingKey))
  const refusals = [
    ...machinePathsIn(document.value).map((path) => ({
      path,
      at: { path, part: 'key' } as const,
      message: 'a revision cannot have machine settings',
      hint: `set it in ${file} on each server`,
    })),
    ...findMachineResources(fleet)
      .filter((thing) => !allowed.has(thingKey(thing)))
      .map((thing) => ({
        path: thing.path,
        message: `the server's local configuration does not name the ${thingKey(thing)}`,
        hint: `add it to ${own.fleetFile ?? file} on each server first`,
      })),
  ]
  for (const refusal of refusals) problems.push(problemAt(document, { severity: 'error', ...refusal }))
  return refusals.length > 0 ? undefined : joinFiles(fleet, own)
}

/** A problem in a file of a revision, with the path that the file has in the revision. */
export function withPathInRevision(problem: Problem, ownFile: string): Problem {
  const path = resolve(problem.position.file)
  const file = path === resolve(mainFileBeside(ownFile)) ? MAIN_FILE : relative(dirname(resolve(ownFile)), path)
  return { ...problem, position: { ...problem.position, file } }
}
