import { resolve } from 'node:path'
import { findLocalFileSync } from '@windrose/system'
import { type Compilation, reportFinding, reportUnchecked } from '../compilation.ts'
import { relativeFile } from '../values/relative-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'

/** The absolute path of the folder with the files that checks refer to. */
export function localDirOf({ document, settings }: Compilation): string | undefined {
  const { local_dir: folder } = settings.health
  return folder === undefined ? undefined : resolve(relativeFile(document.source.file, folder))
}

/**
 * A file that a check refers to. Each server and agent has its own folder for them, so it may be missing here. That is a warning:
 * this server cannot run the check.
 */
export function localFile(compilation: Compilation, path: DocumentPath, name: string): string
/** Returns the path of a file that the configuration names. */
export function localFile(compilation: Compilation, path: DocumentPath, name: string | undefined): string | undefined
export function localFile(compilation: Compilation, path: DocumentPath, name: string | undefined): string | undefined {
  if (name === undefined || name === '') return name
  try {
    findLocalFileSync(localDirOf(compilation), name)
  } catch (error) {
    const hint = 'this server cannot run the check'
    if (compilation.isOffServer) reportUnchecked(compilation, path, `${name} is in health.local_dir of each server`)
    else reportFinding(compilation, { severity: 'warning', path, message: (error as Error).message, hint })
  }
  return name
}
