import { CST, Lexer } from 'yaml'
import type { TextRange } from './parse-quickly.ts'

/** The offsets of the comments of a YAML text, in order. */
export function findComments(text: string): TextRange[] {
  const comments: TextRange[] = []
  let start = 0
  let isScalar = false
  for (const token of new Lexer().lex(text)) {
    const isMark: boolean = !isScalar && (token === CST.DOCUMENT || token === CST.FLOW_END || token === CST.SCALAR)
    if (!isScalar && token.startsWith('#')) comments.push({ start, end: start + token.length })
    if (!isMark) start += token.length
    isScalar = isMark && token === CST.SCALAR
  }
  return comments
}

/** The text without its comments. Everything else keeps its line and its column. */
export function withoutComments(text: string): string {
  let bare = ''
  let at = 0
  for (const { start, end } of findComments(text)) {
    bare += text.slice(at, start)
    at = end
  }
  return bare + text.slice(at)
}
