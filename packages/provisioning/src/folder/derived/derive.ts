import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { CA_FILE, KEY_FILE, RECEIVERS_FILE } from '../layout.ts'
import { modelIn, ownFilesOf } from '../new-folder.ts'
import type { Fleet } from '../read-folder.ts'
import { REMOVED_FILE } from '../removed-keys.ts'
import { readReceivers } from './derive-receivers.ts'
import { deriveTokens, tokenNameIn } from './derive-tokens.ts'
import { type Derivation, ServerFolder } from './server-folder.ts'
import {
  copyPathOf,
  isOfSameZone,
  isSetting,
  listSettings,
  listShared,
  refuseClash,
  sharedFolderIn,
} from './sources.ts'
import type { TokenList } from './token-list.ts'

interface Options {
  /** The tokens of the running servers. They count after those of the folder. Without them, nobody asks the servers. */
  readonly found?: TokenList | undefined
  /** The shared files whose copies shall go if they are missing themselves. */
  readonly isRemoved?: (name: string) => boolean
  /** With it, those copies stay for now. */
  readonly dryRun?: boolean | undefined
}

/**
 * Brings the copies in each server's folder up to date with shared/ and gslb/, so that the folder is complete for `setup` and for
 * containers. A copy that was edited stays. Throws a CommandFailure.
 */
export function derive({ dir, servers }: Pick<Fleet, 'dir' | 'servers'>, options: Options = {}): Derivation {
  const done: Derivation = { written: [], differences: [], notes: [], errors: [] }
  const [shared, settings] = [listShared(dir), listSettings(dir)]
  const receiversName = `${sharedFolderIn(dir)}/${RECEIVERS_FILE}`
  const receivers = readReceivers(join(dir, receiversName))
  const copies = servers.map((server) => new ServerFolder(dir, server.name, done))
  const own = servers.flatMap((server) => ownFilesOf(modelIn(join(dir, server.name), server)))
  const taken = [...(settings ?? []).map(({ path }) => path), ...copies.flatMap(({ tokenPath }) => tokenPath ?? [])]
  refuseClash(shared, [...own.map((name) => `windrose/${name}`), KEY_FILE, CA_FILE, REMOVED_FILE, ...taken])

  deriveTokens(dir, copies, options.found, done)
  if (receivers === undefined && copies.some((copy) => copy.hasSharedReceivers))
    done.errors.push(
      `${receiversName} is missing or empty. Restore it. To remove all its receivers, write "notify: []" into it`,
    )
  const missing = settleMissing(dir, copies, settings !== undefined, options, done)
  // A folder that has lost a zone's key must not give the zone a second one.
  const usable = shared.filter(({ name }) => !missing.some((other) => isOfSameZone(name, other)))
  for (const copy of copies) {
    if (receivers !== undefined) copy.followReceivers(receivers)
    copy.followFiles([...usable, ...(copy.takesRevisions ? (settings ?? []) : [])])
    copy.save()
  }
  return done
}

/** Deals with the copies whose source is gone. Returns the shared files that are missing without leave. */
function settleMissing(
  dir: string,
  copies: readonly ServerFolder[],
  hasSettings: boolean,
  { isRemoved, dryRun }: Options,
  done: Derivation,
): string[] {
  const names = new Set(copies.flatMap(({ sourceNames }) => sourceNames))
  return [...names].filter((name) => {
    if (name === tokenNameIn(dir) || existsSync(join(dir, name))) return false
    const having = copies.filter(({ sourceNames }) => sourceNames.includes(name))
    const first = `${having[0]!.name}/${copyPathOf(dir, name)}`
    if (isSetting(name)) {
      if (hasSettings) for (const copy of having) copy.drop(name)
      return false
    }
    if (!isRemoved?.(name)) {
      done.errors.push(
        `${name} is missing. Restore it, as from ${first}. To delete it on all servers, add --remove ${name}`,
      )
      return true
    }
    if (!dryRun) for (const copy of having) copy.drop(name)
    done.notes.push(
      dryRun ? `${name} would be deleted on all servers` : `${name} is removed; ${first}.bak keeps a copy`,
    )
    return false
  })
}
