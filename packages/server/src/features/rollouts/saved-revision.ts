import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { type RevisionFiles, readRevisionFiles } from '@windrose/config'
import { readCheckedFile, writeCheckedFile } from '../../state/checked-file.ts'

/** Sets the revision that the next start serves; with undefined, that is the server's own file. Call it for one write at a time. */
export async function saveRevision(stateDir: string, revision: RevisionFiles | undefined): Promise<void> {
  const file = join(stateDir, REVISION_FILE)
  if (revision === undefined) await rm(file, { force: true })
  else await writeCheckedFile(file, FORMAT, { files: revision.files })
}

/** Undefined if none is saved; `problem` says why an existing file is not usable. */
export function readSavedRevision(stateDir: string): RevisionFiles | { readonly problem: string } | undefined {
  const file = join(stateDir, REVISION_FILE)
  const read = readCheckedFile(file, FORMAT)
  const revision = read === undefined || 'problem' in read ? read : readRevisionFiles(read.content)
  return revision !== undefined && 'problem' in revision ? { problem: `${file}: ${revision.problem}` } : revision
}

const REVISION_FILE = 'revision.json'
const FORMAT = 1
