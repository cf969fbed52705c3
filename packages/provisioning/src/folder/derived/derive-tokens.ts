import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { formatFirst } from '@windrose/text'
import { fileDigest } from '../file-content.ts'
import { IGNORE_FILE } from '../ignore-secrets.ts'
import { TOKENS_FILE } from '../layout.ts'
import { type Derivation, type ServerFolder, writeDerivedFile } from './server-folder.ts'
import { sharedFolderIn } from './sources.ts'
import {
  describeLostTokens,
  formatTokenList,
  isUpToDate,
  listMissing,
  listUnequal,
  mergeTokenLists,
  NO_TOKEN_LIST,
  readTokenList,
  type TokenList,
} from './token-list.ts'

/** The path of the shared tokens file, relative to the folder. */
export function tokenNameIn(dir: string): string {
  return `${sharedFolderIn(dir)}/${TOKENS_FILE}`
}

/** Merges the shared tokens, those of the copies and those `found` on the servers. That is undefined if nobody has asked them. */
export function deriveTokens(
  dir: string,
  copies: readonly ServerFolder[],
  found: TokenList | undefined,
  done: Derivation,
): void {
  const name = tokenNameIn(dir)
  const lists = copies.flatMap((copy) => (copy.tokenPath === undefined ? [] : copy.tokens))
  const filed = readTokenList(join(dir, name))
  const tokens = mergeTokenLists([filed, ...lists, found ?? NO_TOKEN_LIST])
  // A token that was deleted by hand leaves no trace, so only the servers know why a file of theirs lacks a token.
  const partial = new Set(lists.flatMap((list) => listUnequal(tokens, list)))
  if (found === undefined && !existsSync(join(dir, name)) && partial.size > 0) {
    done.errors.push(
      `the servers' folders disagree on the token ${formatFirst([...partial], 10)}, so there is no ${name} yet. Run "windrose fleet sync", or copy the right one of their files there`,
    )
    return
  }
  // A copy that nobody has edited shows what the shared file had.
  const former = mergeTokenLists(copies.filter((copy) => !copy.hasEditedTokens(name)).map((copy) => copy.tokens))
  const lost = listMissing(filed, tokens).filter((name) => former.tokens.some((token) => token.name === name))
  if (lost.length > 0) done.errors.push(describeLostTokens(name, lost))
  // The user's own rules for git do not know this folder.
  if (!existsSync(join(dir, sharedFolderIn(dir))))
    writeDerivedFile(dir, `${sharedFolderIn(dir)}/${IGNORE_FILE}`, '# It has secrets.\n*\n', 0o644, done)
  if (!isUpToDate(filed, tokens) || !existsSync(join(dir, name)))
    writeDerivedFile(dir, name, formatTokenList(tokens), 0o644, done)
  for (const copy of copies) copy.followTokens(name, tokens, fileDigest(Buffer.from(formatTokenList(filed))))
}
