import { join } from 'node:path'
import { asFailure } from '@windrose/terminal'
import { formatFirst } from '@windrose/text'
import { sharedFolderIn } from '../../folder/derived/sources.ts'
import {
  followTokens,
  formatTokenList,
  hasSameTokens,
  listUnequal,
  mergeTokenLists,
  NO_TOKEN_LIST,
  parseTokenList,
  readTokenList,
  type TokenList,
  tokenIdOf,
} from '../../folder/derived/token-list.ts'
import { parseSettings } from '../../folder/edits/edits.ts'
import { fileDigest } from '../../folder/file-content.ts'
import { OWN_FILE, pathBelowEtc, TOKENS_FILE } from '../../folder/layout.ts'
import { textIn } from '../../remote/transfer.ts'
import type { TokenUpdate } from '../../steps/pending-work.ts'
import type { SyncFindings } from '../findings.ts'
import type { FleetMachine, SeenMachine } from '../survey.ts'
import { type FileChoices, isChosen } from './choices.ts'

/** How the tokens of the folder and of the servers are merged. */
export interface TokenPlan {
  /** What the running servers add to the folder: their own tokens, and their revocations. */
  readonly found: TokenList
  readonly updates: readonly TokenUpdate[]
  /** For each server that has the tokens of its folder: the entry of its file for `SyncProgress.agreed`. */
  readonly agreed: ReadonlyMap<FleetMachine, Readonly<Record<string, string>>>
}

interface Context extends FileChoices {
  readonly findings: SyncFindings
}

/** Merges the tokens of the folder and of the servers by entry. A token leaves only if somebody has revoked it. */
export function planTokens(dir: string, servers: readonly SeenMachine[], { findings, send }: Context): TokenPlan {
  const sharedName = `${sharedFolderIn(dir)}/${TOKENS_FILE}`
  const seen = servers.flatMap((machine) => {
    const path = pathBelowEtc(machine.state.settings.control?.tokens)
    const list = path === undefined ? undefined : readInstalled(machine, path, isChosen(send, machine, path), findings)
    return list === undefined ? [] : { machine, path: path!, list }
  })
  const filed = readTokenList(join(dir, sharedName))
  const found = mergeTokenLists([{ ...NO_TOKEN_LIST, revoked: filed.revoked }, ...seen.map(({ list }) => list)])
  const updates = [] as TokenUpdate[]
  const agreed = new Map<FleetMachine, Record<string, string>>()
  const adopted = new Set<string>()
  for (const { machine, path, list } of seen) {
    const { name, member, state } = machine
    const installed = state.files.get(path)?.content
    const isEdited = installed !== undefined && fileDigest(installed) !== machine.agreed[path]
    const source = tokensFor(machine, found)
    const wanted = isChosen(send, machine, path)
      ? mergeTokenLists([source, list])
      : followTokens(list, source, isEdited)
    const added = listUnequal(wanted, list)
    const own = listUnequal(wanted, source)
    const hashes = new Set(wanted.tokens.map(({ sha256 }) => sha256))
    const removed = list.tokens.flatMap((token) => (hashes.has(token.sha256) ? [] : token.name))
    if (!hasSameTokens(wanted, list)) updates.push({ member, path, text: formatTokenList(wanted), added, removed })
    else if (own.length === 0 && installed !== undefined) agreed.set(machine, { [path]: fileDigest(installed) })
    if (own.length > 0)
      findings.differ(
        1,
        `${name} keeps its own token ${formatFirst(own, 10)} in /etc/${path}. To give all servers that one, add --fetch ${name}/${path}; to replace it, add --send ${name}/${path}`,
      )
    const known = new Set(filed.tokens.map((token) => token.name))
    const unfiled = wanted.tokens.flatMap((token) =>
      known.has(token.name) || adopted.has(token.name) || !list.tokens.some(({ sha256 }) => sha256 === token.sha256)
        ? []
        : token.name,
    )
    for (const token of unfiled) adopted.add(token)
    if (unfiled.length > 0)
      findings.notes.push(
        `${name} has the token ${formatFirst(unfiled, 10)}, which ${sharedName} lacked. That file and all servers get it. To end it, run "windrose keys revoke NAME" here, and sync again`,
      )
  }
  return { found, updates, agreed }
}

/** What a server's folder has, with what the running servers add. */
export function tokensFor({ folder }: FleetMachine, found: TokenList): TokenList {
  const path = pathBelowEtc(parseSettings(join(folder, OWN_FILE)).control?.tokens)
  return mergeTokenLists([path === undefined ? NO_TOKEN_LIST : readTokenList(join(folder, path)), found])
}

/** Undefined if the file has an error, unless it `isReplaced`. */
function readInstalled(
  { name, state }: SeenMachine,
  path: string,
  isReplaced: boolean,
  findings: SyncFindings,
): TokenList | undefined {
  const text = textIn(state.files, path)
  const { names = {}, revocations = {} } = state.tokenMemory
  const remembered = (hashes: readonly string[], list: TokenList): TokenList => {
    const present = new Set(list.tokens.map(({ sha256 }) => sha256))
    return { ...list, revoked: [...list.revoked, ...hashes.filter((hash) => !present.has(hash)).map(tokenIdOf)] }
  }
  try {
    // A server takes a file that is missing or empty for a mishap, and revokes nothing.
    if (text === '') return remembered(Object.keys(revocations), NO_TOKEN_LIST)
    return remembered(Object.keys({ ...names, ...revocations }), parseTokenList(`/etc/${path} on ${name}`, text))
  } catch (error) {
    if (isReplaced) return remembered(Object.keys(revocations), NO_TOKEN_LIST)
    findings.block(`${asFailure(error).message}. Correct it there, or replace it with --send ${name}/${path}`)
    return undefined
  }
}
