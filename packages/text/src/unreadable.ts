/** A character that must not be part of a value, with its place. Lines and columns count from 1. */
export interface Unreadable {
  readonly line: number
  readonly column: number
  readonly message: string
  readonly hint: string
}

/** Removes the comments of a text. Everything else keeps its line and its column. */
export type CommentRemover = (text: string) => string

/**
 * The first character outside comments that a reader would misread unseen. That is what `findUndecoded` finds, or, outside double
 * quotes, a character that only looks like a space or like nothing: text that was copied from a web page has them.
 */
export function findUnreadable(text: string, withoutComments: CommentRemover): Unreadable | undefined {
  if (!UNDECODED.test(text) && !LOOK_ALIKE.test(text)) return undefined
  const values = withoutComments(text)
  return findUndecoded(values) ?? findLookAlike(values)
}

/** The first U+FFFD, which a decoder puts for octets that are not UTF-8, or the first NUL, which no text file has. */
export function findUndecoded(text: string): Unreadable | undefined {
  const offset = text.search(UNDECODED)
  if (offset < 0) return undefined
  const hint = text.includes('\0')
    ? 'save the file as UTF-8; if it is compressed, or a document of Excel or Word, unpack or export it first'
    : 'save the file as UTF-8'
  return { ...placeOf(text, offset), message: 'this is not UTF-8 text', hint }
}

/**
 * Formats an unreadable character for a message that has no position of its own. It quotes nothing of the file, which may hold a secret.
 */
export function formatUnreadable({ line, column, message, hint }: Unreadable): string {
  return `line ${line}, column ${column}: ${message}: ${hint}`
}

/** Makes a comment remover for a format whose comments reach from `start` to the end of the line, but do not start in double quotes. */
export function lineComments(start: RegExp): CommentRemover {
  const pattern = new RegExp(`(${QUOTED}|\\\\[;#])|(?:${start.source})[^\\n]*`, 'g')
  return (text) => text.replace(pattern, '$1')
}

function findLookAlike(text: string): Unreadable | undefined {
  for (const { 1: found, index } of text.matchAll(new RegExp(`${QUOTED}|(${LOOK_ALIKE.source})`, 'g'))) {
    if (found === undefined) continue
    const code = `U+${found.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`
    const [kind, remedy] = /[\u200b\ufeff]/.test(found)
      ? ['an invisible character', 'delete it']
      : [found === '\u00a0' ? 'a no-break space' : 'a typographic space', 'replace it with a plain space']
    const hint = `${remedy}; if it is part of a value, put the value in double quotes`
    return { ...placeOf(text, index), message: `${kind} (${code})`, hint }
  }
  return undefined
}

function placeOf(text: string, offset: number): Pick<Unreadable, 'line' | 'column'> {
  let line = 1
  let start = 0
  for (let end = text.indexOf('\n'); end >= 0 && end < offset; end = text.indexOf('\n', start)) {
    line++
    start = end + 1
  }
  return { line, column: offset - start + 1 }
}

const UNDECODED = /[\0\ufffd]/
const LOOK_ALIKE = /[\u00a0\u2002-\u200b\u202f\ufeff]/

/** Matches a quoted string. An escaped quote is taken by itself, so that a line is searched only once for a closing quote that it lacks. */
const QUOTED = String.raw`"[^"\\\n]*(?:\\[^\n][^"\\\n]*)*"|\\["\\]`
