import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { formatFirst } from '@windrose/text'
import { ASIDE_FOLDER, CA_FILE, KEY_FILE, RECEIVERS_FILE } from '../layout.ts'
import { modelIn, ownFilesOf } from '../new-folder.ts'
import type { FleetFolder } from '../read-folder.ts'
import { REMOVED_FILE } from '../removed-keys.ts'
import { listNamedFiles, type Receiver, readReceivers } from './derive-receivers.ts'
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
export function derive({ dir, servers }: Pick<FleetFolder, 'dir' | 'servers'>, options: Options = {}): Derivation {
  const done: Derivation = { written: [], differences: [], notes: [], errors: [] }
  const shared = listShared(dir)
  const settings = listSettings(dir)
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
  const complete = receivers && withSecrets(dir, copies, receivers, done)
  const missing = settleMissing(dir, copies, settings !== undefined, options, done)
  // A folder that has lost a zone's key must not give the zone a second one.
  const usable = shared.filter(({ name }) => !missing.some((other) => isOfSameZone(name, other)))
  for (const copy of copies) {
    if (complete !== undefined) copy.followReceivers(complete)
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
  const gone = [...names].filter((name) => name !== tokenNameIn(dir) && !existsSync(join(dir, name)))
  const removed = gone.filter((name) => !isSetting(name) && isRemoved?.(name))
  const missing = gone.filter((name) => !isSetting(name) && !removed.includes(name))
  for (const name of [...(dryRun ? [] : removed), ...(hasSettings ? gone.filter(isSetting) : [])])
    for (const copy of copies) copy.drop(name)
  if (removed.length > 0)
    done.notes.push(
      dryRun
        ? `${formatFirst(removed, 10)} would be deleted on all servers`
        : `the folder's copies of ${formatFirst(removed, 10)} are now in ${ASIDE_FOLDER}/`,
    )
  const [first] = missing
  if (first !== undefined) {
    const copy = `${copies.find(({ sourceNames }) => sourceNames.includes(first))!.name}/${copyPathOf(dir, first)}`
    done.errors.push(
      `${formatFirst(missing, 10)} ${missing.length === 1 ? 'is' : 'are'} missing. Restore that from the copies, such as ${copy}. To delete a file or a folder on all servers, name it, as in --remove ${first}`,
    )
  }
  return missing
}

/** A receiver without its secret would page nobody. Returns the receivers if the folder has all files that they name. */
function withSecrets(
  dir: string,
  copies: readonly ServerFolder[],
  receivers: readonly Receiver[],
  done: Derivation,
): readonly Receiver[] | undefined {
  const top = sharedFolderIn(dir)
  const lacking = listNamedFiles(receivers).filter(
    (file) =>
      !existsSync(join(dir, top, file)) && !copies.every(({ name }) => existsSync(join(dir, name, 'windrose', file))),
  )
  if (lacking.length === 0) return receivers
  done.errors.push(
    `${top}/${RECEIVERS_FILE} names ${formatFirst(lacking, 10)}, which ${top}/ lacks. Put it there; until then, the receivers stay as they are`,
  )
  return undefined
}
