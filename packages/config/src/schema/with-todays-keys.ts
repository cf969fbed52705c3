import { dirname, resolve } from 'node:path'
import { translateConfiguration } from '@windrose/compat'
import type { Problem } from '@windrose/dns'
import { problemAt, type SourceDocument } from '../yaml/source-document.ts'

/** Replaces the keys of earlier releases by today's, and reports each. Values keep their positions in the file. */
export function withTodaysKeys(document: SourceDocument, problems: Problem[]): SourceDocument {
  const { notes, writtenPath } = translateConfiguration(document.value, resolve(dirname(document.source.file)))
  for (const note of notes) {
    // A line with a URL may hold the password of a store.
    const { sourceLine = '', ...problem } = problemAt(document, { ...note, at: { path: note.path, part: 'key' } })
    problems.push({ ...problem, sourceLine: /:\/\/.*@/.test(sourceLine) ? '' : sourceLine })
  }
  return notes.length === 0 ? document : { ...document, writtenPath }
}
