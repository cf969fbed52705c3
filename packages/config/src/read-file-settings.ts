import { dirname, resolve } from 'node:path'
import { translateConfiguration } from '@windrose/compat'
import type { Problem } from '@windrose/dns'
import type { Compilation } from './compilation.ts'
import { readSettings } from './read-settings.ts'
import { includeParts } from './yaml/include-parts.ts'
import { readDocument } from './yaml/read-document.ts'
import { problemAt, type SourceDocument } from './yaml/source-document.ts'

/** What a main file and its included files contain. */
export type FileSettings = Pick<Compilation, 'document' | 'settings' | 'leftOut'>

/** Reads a main file with its included files, and checks their shape. Undefined if the problems leave too little to go on with. */
export function readFileSettings(
  file: string,
  { reader, problems }: Pick<Compilation, 'reader' | 'problems'>,
): FileSettings | undefined {
  const read = reader.read(file)
  if ('problem' in read) {
    problems.push({ severity: 'error', position: { file, line: 1, column: 1 }, message: read.problem })
    return undefined
  }
  const { document: main, problems: syntaxProblems } = readDocument(file, read.text)
  for (const problem of syntaxProblems) problems.push(problem)
  if (main === undefined) return undefined
  const document = withTodaysKeys(includeParts(main, { reader, problems }), problems)
  const { settings, findings, leftOut } = readSettings(document)
  for (const finding of findings) problems.push(problemAt(document, finding))
  return settings && { document, settings, leftOut }
}

/** Replaces the keys of earlier releases by today's, and reports each. Values keep their positions in the file. */
function withTodaysKeys(document: SourceDocument, problems: Problem[]): SourceDocument {
  const { notes, writtenPath } = translateConfiguration(document.value, resolve(dirname(document.source.file)))
  for (const note of notes) {
    // A line with a URL may hold the password of a store.
    const { sourceLine = '', ...problem } = problemAt(document, { ...note, at: { path: note.path, part: 'key' } })
    problems.push({ ...problem, sourceLine: /:\/\/.*@/.test(sourceLine) ? '' : sourceLine })
  }
  return notes.length === 0 ? document : { ...document, writtenPath }
}
