import { existsSync } from 'node:fs'
import { isDeepStrictEqual } from 'node:util'
import { formatTokens, type KeptToken, readTokens } from '@windrose/config'
import { CommandFailure, readTextFile } from '@windrose/terminal'
import { formatFirst } from '@windrose/text'

/** A file of tokens. */
export interface TokenList {
  readonly tokens: readonly KeptToken[]
  /** The `tokenIdOf` each token that was revoked by name. They keep an older copy of the file from bringing it back. */
  readonly revoked: readonly string[]
}

/** The list of a missing or empty tokens file. */
export const NO_TOKEN_LIST: TokenList = { tokens: [], revoked: [] }

/** The id of a token. It is shorter than the hash, so that nothing takes it for a token that is still in the file. */
export function tokenIdOf(sha256: string): string {
  return sha256.slice(0, 16)
}

/** Each key of the file is the name of a token, so these stand in comments. */
const REVOKED = /^# revoked ([\da-f]{16})\b/gm

/** Parses a tokens file. Throws a CommandFailure. */
export function parseTokenList(file: string, text: string): TokenList {
  const tokens = readTokens(text)
  if ('problem' in tokens) throw new CommandFailure(`${file}: ${tokens.problem}`)
  // Somebody has put such a token back on purpose.
  const present = new Set(tokens.map(({ sha256 }) => tokenIdOf(sha256)))
  return { tokens, revoked: [...text.matchAll(REVOKED)].flatMap(([, id]) => (present.has(id!) ? [] : id!)) }
}

/** Reads a tokens file; a missing one has no tokens. Throws a CommandFailure. */
export function readTokenList(file: string): TokenList {
  return existsSync(file) ? parseTokenList(file, readTextFile(file)) : NO_TOKEN_LIST
}

/** Formats a tokens file, with its revocations in comments. */
export function formatTokenList({ tokens, revoked }: TokenList): string {
  const header = '# Tokens of the control API, by their hashes. Made by "windrose keys token"\n'
  return header + formatTokens(tokens) + revoked.map((id) => `# revoked ${id}\n`).join('')
}

/** Revokes the token with this name. */
export function withoutToken(list: TokenList, name: string): TokenList {
  const ids = list.tokens.flatMap((token) => (token.name === name ? tokenIdOf(token.sha256) : []))
  return mergeTokenLists([{ ...list, revoked: [...list.revoked, ...ids] }])
}

/** The tokens of all lists that none has revoked. Of two with the same hash or name, that of the earlier list stays. */
export function mergeTokenLists(lists: readonly TokenList[]): TokenList {
  const revoked = new Set(lists.flatMap((list) => list.revoked))
  const tokens = [] as KeptToken[]
  const names = new Set<string>()
  const hashes = new Set<string>()
  for (const token of lists.flatMap((list) => list.tokens)) {
    if (revoked.has(tokenIdOf(token.sha256)) || names.has(token.name) || hashes.has(token.sha256)) continue
    tokens.push(token)
    names.add(token.name)
    hashes.add(token.sha256)
  }
  return { tokens, revoked: [...revoked].sort() }
}

/**
 * What a copy becomes when it follows its source. It never loses a token that is not revoked. Where both have the same token with
 * other rights, those of the copy stay if it `isEdited`.
 */
export function followTokens(copy: TokenList, source: TokenList, isEdited: boolean): TokenList {
  const byHash = new Map(source.tokens.map((token) => [token.sha256, token]))
  const names = new Set(copy.tokens.map(({ name }) => name))
  const follow = (token: KeptToken): KeptToken => {
    const newer = byHash.get(token.sha256)
    return newer !== undefined && (newer.name === token.name || !names.has(newer.name)) ? newer : token
  }
  return mergeTokenLists([isEdited ? copy : { ...copy, tokens: copy.tokens.map(follow) }, source])
}

/** The names of the tokens that `list` has, and `other` lacks or has with other rights. */
export function listUnequal(list: TokenList, other: TokenList): string[] {
  const bare = ({ issued: _, ...token }: KeptToken): object => token
  const byName = new Map(other.tokens.map((token) => [token.name, bare(token)]))
  return list.tokens.flatMap((token) => (isDeepStrictEqual(bare(token), byName.get(token.name)) ? [] : token.name))
}

/** Whether two lists have the same tokens with the same rights. */
export function hasSameTokens(a: TokenList, b: TokenList): boolean {
  return a.tokens.length === b.tokens.length && listUnequal(a, b).length === 0
}

/** The names of the tokens that `other` has, and `list` lacks. */
export function listMissing(list: TokenList, other: TokenList): string[] {
  const names = new Set(list.tokens.map(({ name }) => name))
  return other.tokens.flatMap(({ name }) => (names.has(name) ? [] : name))
}

/** The warning that a file had lost tokens which still work. */
export function describeLostTokens(file: string, names: readonly string[]): string {
  return `${file} had lost the token ${formatFirst(names, 10)}, which still works, and has it again. To end a token, run "windrose keys revoke NAME"`
}

/** Whether a list has the wanted tokens and revocations. */
export function isUpToDate(list: TokenList, wanted: TokenList): boolean {
  return hasSameTokens(list, wanted) && list.revoked.length === wanted.revoked.length
}
