import type { Position } from '@windrose/text'

/** The text of one file, and the offsets of its lines. */
export interface SourceText {
  readonly file: string
  readonly text: string
  /** Offsets at which lines start; the first is 0. */
  readonly lineStarts: readonly number[]
}

/** Finds the starts of the lines of a text. */
export function sourceText(file: string, text: string): SourceText {
  const lineStarts = [0]
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) lineStarts.push(at + 1)
  return { file, text, lineStarts }
}

/** The position of an offset. An offset after the end is on the last line that is not empty. */
export function positionAt(source: SourceText, offset: number): Position {
  let low = 0
  let high = source.lineStarts.length - 1
  while (low < high) {
    const middle = (low + high + 1) >> 1
    if (source.lineStarts[middle]! <= offset) low = middle
    else high = middle - 1
  }
  return { file: source.file, line: low + 1, column: offset - source.lineStarts[low]! + 1 }
}

/** A line without its line end, by number (from 1), ready to be shown: passwords in URLs are replaced by asterisks. */
export function lineAt(source: SourceText, line: number): string {
  const start = source.lineStarts[line - 1] ?? 0
  const end = source.lineStarts[line] ?? source.text.length + 1
  const text = source.text.slice(start, end - 1).replace(/\r$/, '')
  return text.replace(/(:\/\/[^:@/]*:)([^"']*)(?=@)/g, (_, before, password) => before + '*'.repeat(password.length))
}
