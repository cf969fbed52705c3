import { type RevisionFiles, readRevisionFiles } from '@windrose/config'
import { openStateFile } from '@windrose/migrations'
import type { Disk } from '@windrose/system'

/** The revision that the next start serves. Without this file, that is the server's own. */
export const REVISION_FILE = 'revision.json'

/** Reads the revision for the next start. Undefined if none is saved; `problem` is the reason why an existing file is not usable. */
export function readSavedRevision(
  disk: Disk,
  stateDir: string,
): RevisionFiles | { readonly problem: string } | undefined {
  const file = openStateFile(disk, stateDir, REVISION_FILE)
  const read = file.read()
  const revision = read === undefined || 'problem' in read ? read : readRevisionFiles(read.content)
  return revision !== undefined && 'problem' in revision ? { problem: `${file.path}: ${revision.problem}` } : revision
}
