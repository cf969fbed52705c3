import { parse } from 'csv-parse/sync'

/** The cells of one line of CSV (RFC 4180), trimmed. Logs are read by the line, so that a stray quote spoils no other line. */
export function readCells(line: string, delimiter: string): string[] {
  // A parser for each line costs about 15 µs, and most lines of a log have no quotes.
  const cells = (line.includes('"') ? readQuoted(line, delimiter) : undefined) ?? line.split(delimiter)
  return cells.map((cell) => cell.trim())
}

/** Undefined if the quotes do not pair. They then stay in their cells, and the reader of a cell refuses it. */
function readQuoted(line: string, delimiter: string): string[] | undefined {
  try {
    return parse(line, { delimiter, record_delimiter: '\n', trim: true, relax_quotes: true })[0]
  } catch {
    return undefined
  }
}
