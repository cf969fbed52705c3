import type { Position } from '@windrose/text'
import { CST, Lexer } from 'yaml'
import type { Draft } from './draft.ts'

/*
 * octoDNS merges more than YAML does: `<<` may come several times in a mapping, and may name an included file. The YAML reader refuses
 * that, so these keys pass it as ordinary ones, and are merged afterwards.
 */

/** Turns each `<<` into a key of its own: `<<1`, `<<2`. Quoted texts and comments stay as they are. */
export function numberMergeKeys(text: string): string {
  let count = 0
  const rewrite = (token: string): string => (token === '<<' ? `<<${++count}` : LEXER_MARKS.has(token) ? '' : token)
  return Array.from(new Lexer().lex(text), rewrite).join('')
}

/** Tokens that the lexer adds to those of the text. */
const LEXER_MARKS: ReadonlySet<string> = new Set([CST.DOCUMENT, CST.FLOW_END, CST.SCALAR])

interface Mergeable<Value> {
  readonly position: Position
  readonly isMapping: boolean
  readonly items: readonly Value[]
  readonly entries: readonly (readonly [string, Value])[]
}

/**
 * Resolves the merge keys of a mapping. As in octodns/yaml.py, a later entry replaces an earlier one, merged or not. Of a list of mappings,
 * the first one wins.
 */
export function mergeEntries<Value extends Mergeable<Value>>(
  draft: Draft,
  written: Value['entries'],
): ReadonlyMap<string, Value> {
  const entriesOf = (merged: Value): Value['entries'] => {
    if (!merged.isMapping) draft.leaveOut(merged.position, '"<<" can merge only mappings', 'correct it in the source')
    return merged.entries
  }
  return new Map(
    written.flatMap(([key, value]) =>
      /^<<\d+$/.test(key) ? value.items.toReversed().flatMap(entriesOf) : [[key, value] as const],
    ),
  )
}
