import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { digestOf } from '../file-content.ts'
import { CA_FILE, KEY_FILE, RECEIVERS_FILE, TOKENS_FILE } from '../layout.ts'
import { modelIn, ownFilesOf } from '../new-folder.ts'
import type { Fleet } from '../read-folder.ts'
import { REMOVED_FILE } from '../removed-keys.ts'
import { readReceivers } from './derive-receivers.ts'
import { type Derivation, ServerFolder, write } from './server-folder.ts'
import { copyPathOf, isSetting, listSettings, listShared, refuseClash, sharedFolderIn } from './sources.ts'
import {
  describeLoss,
  isUpToDate,
  listMissing,
  mergeTokens,
  NO_TOKENS,
  printTokenList,
  readTokenList,
  type TokenList,
} from './token-list.ts'

interface Options {
  /** Tokens from the machines. They count after those of the folder. */
  readonly found?: TokenList
  /** The shared files whose copies shall be deleted if they are missing themselves. */
  readonly isRemoved?: (name: string) => boolean
}

/**
 * Brings the copies in each server's folder up to date with shared/ and gslb/, so that the folder is complete for `setup` and for
 * containers. A copy that was edited stays. Throws a CommandFailure.
 */
export function derive(
  fleet: Pick<Fleet, 'dir' | 'servers'>,
  { found = NO_TOKENS, isRemoved }: Options = {},
): Derivation {
  const { dir, servers } = fleet
  const done: Derivation = { written: [], differences: [], notes: [], errors: [] }
  const [shared, settings] = [listShared(dir), listSettings(dir)]
  const receivers = readReceivers(join(dir, sharedFolderIn(dir), RECEIVERS_FILE))
  const copies = servers.map((server) => new ServerFolder(dir, server.name, done))
  const own = servers.flatMap((server) => ownFilesOf(modelIn(join(dir, server.name), server)))
  const taken = [...(settings ?? []).map(({ path }) => path), ...copies.flatMap(({ tokenPath }) => tokenPath ?? [])]
  refuseClash(shared, [...own.map((name) => `windrose/${name}`), KEY_FILE, CA_FILE, REMOVED_FILE, ...taken])

  const tokenName = `${sharedFolderIn(dir)}/${TOKENS_FILE}`
  const filed = readTokenList(join(dir, tokenName))
  const filedDigest = digestOf(Buffer.from(printTokenList(filed)))
  const tokens = mergeTokens([filed, ...copies.map((copy) => copy.tokens), found])
  // A copy that nobody has edited shows what the shared file had.
  const former = mergeTokens(copies.filter((copy) => !copy.hasEditedTokens(tokenName)).map((copy) => copy.tokens))
  const lost = listMissing(filed, tokens).filter((name) => former.tokens.some((one) => one.name === name))
  if (lost.length > 0) done.errors.push(describeLoss(tokenName, lost))
  if (!isUpToDate(filed, tokens)) write(dir, tokenName, printTokenList(tokens), 0o644, done)
  const missing = new Map<string, string>()
  for (const copy of copies) {
    copy.followTokens(tokenName, tokens, filedDigest)
    if (receivers !== undefined) copy.followReceivers(receivers)
    copy.followFiles([...shared, ...(copy.takesRevisions ? (settings ?? []) : [])])
    for (const name of copy.sourceNames.filter((one) => one !== tokenName && !existsSync(join(dir, one)))) {
      if (isSetting(name) ? settings !== undefined : isRemoved?.(name)) copy.drop(name)
      else if (!isSetting(name) && !missing.has(name)) missing.set(name, `${copy.name}/${copyPathOf(dir, name)}`)
    }
    copy.save()
  }
  for (const [name, copy] of missing)
    done.errors.push(
      `${name} is missing. Restore it, as from ${copy}. To delete it on all servers, add --remove ${name}`,
    )
  return done
}
