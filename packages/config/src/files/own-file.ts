import { resolve } from 'node:path'
import { findExposure, findTextProblem } from '@windrose/system'
import { type Compilation, reportFinding, reportUnchecked } from '../compilation.ts'
import { relativeFile } from '../values/relative-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { sourceTextAt } from '../yaml/source-document.ts'
import { contentDigest } from './file-content.ts'
import { createFileReader } from './file-reader.ts'

/** The hint of a problem with a file that only a server needs. */
export const SERVER_NEEDS_FILE = 'the server needs this file'

/** A file that belongs to one server and not to the shared configuration, such as a secret. */
interface OwnFile {
  /** Absolute. */
  readonly file: string
  /** Undefined if it could not be read; this was reported. */
  readonly text: string | undefined
}

/**
 * Reads a file that does not count for the revision, because servers with different secrets share one. By default a missing file
 * is only a warning: `check` may run on a machine without the secrets. With `error if it exists` only a missing file is.
 */
export function readOwnFile(
  compilation: Compilation,
  path: DocumentPath,
  name: string,
  wanted: 'warning' | 'error' | 'error if it exists' = 'warning',
): OwnFile {
  const file = resolve(relativeFile(sourceTextAt(compilation.document, path).file, name))
  if (compilation.reader.sandbox !== undefined) return { file, text: undefined }
  const read = createFileReader().read(file)
  if (!('problem' in read)) {
    const problem = findTextProblem(read.text)
    if (problem === undefined) return { file, text: read.text }
    reportFinding(compilation, { severity: 'error', path, message: `cannot read ${file}: ${problem}` })
    return { file, text: undefined }
  }
  const severity = wanted !== 'error if it exists' ? wanted : read.code === 'ENOENT' ? 'warning' : 'error'
  if (read.code === 'ENOENT' && compilation.isOffServer) reportUnchecked(compilation, path, read.problem)
  else reportFinding(compilation, { severity, path, message: read.problem, hint: SERVER_NEEDS_FILE })
  return { file, text: undefined }
}

/** Like `readOwnFile`, for a secret: warns if everybody on the machine can read it. */
export function readSecretFile(...asked: Parameters<typeof readOwnFile>): OwnFile {
  const [compilation, path] = asked
  const read = readOwnFile(...asked)
  const exposure = read.text === undefined ? undefined : findExposure(read.file)
  if (exposure !== undefined)
    reportFinding(compilation, { severity: 'warning', path, message: exposure.problem, hint: exposure.hint })
  return read
}

/**
 * Like `readSecretFile`, for a secret that only a reload takes in, so that a plan can list its change. Servers follow all others by
 * themselves.
 */
export function readCompiledSecret(...asked: Parameters<typeof readOwnFile>): OwnFile {
  const read = readSecretFile(...asked)
  if (read.text !== undefined) asked[0].secrets?.set(read.file, contentDigest({ octets: Buffer.from(read.text) }))
  return read
}
