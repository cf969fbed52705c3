import { existsSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { isFormerExample, upgradeSetupDigest } from '@windrose/migrations'
import { CommandFailure } from '@windrose/terminal'
import { readAgentFile } from '../folder/agent-file.ts'
import { parseSettings, storeUrlsOf } from '../folder/edits/edits.ts'
import { fileDigest } from '../folder/file-content.ts'
import { OWN_FILE } from '../folder/layout.ts'
import { AGENT_PATH, type FolderFile, identityOf, type MachineFolder, Unit } from '../folder/machine-folder.ts'
import type { SetupRecord } from '../folder/setup-record.ts'

/** Where a machine has its files. */
export interface SetupPaths {
  readonly etc: string
  /** The package copies these files to /etc/windrose when it is first installed. */
  readonly example: string
}

/** A file of the folder, with what `setup` will do about it. */
export interface PlannedFile extends FolderFile {
  /** Of the file in the folder. */
  readonly digest: string
  /**
   *   same       the machine has it
   *   install    the machine has none, or one that nobody has edited
   *   keep       it was edited on the machine, and the folder has nothing new
   *   conflict   the machine has another one, which would be lost
   */
  readonly action: 'same' | 'install' | 'keep' | 'conflict'
}

/**
 * Compares each file of the folder with the one on the machine, and with the one that was installed last, as dpkg does with
 * configuration files. Throws a CommandFailure if the machine is another one.
 */
export function planInstallation(
  folder: MachineFolder,
  places: SetupPaths,
  record: SetupRecord | undefined,
): PlannedFile[] {
  const planned = folder.files.map((file): PlannedFile => {
    const digest = readDigest(file.source)!
    const copies = [file.source, join(places.etc, file.path)].filter(existsSync).map((path) => readFileSync(path))
    const last = upgradeSetupDigest(record?.digests[file.path], copies)
    return { ...file, digest, action: chooseAction(file.path, digest, last, places) }
  })
  const present = describeOther(folder, planned, places)
  if (present === undefined) return planned
  // Its state directory has revisions and drains, which would win over the new files.
  throw new CommandFailure(
    `${folder.dir} is for ${folder.name}, but this machine is ${present}. Nothing has changed.\n` +
      'To give it a new identity, delete its keys and its state with "apt purge windrose", and install the package again.',
  )
}

function chooseAction(
  path: string,
  digest: string,
  last: string | undefined,
  places: SetupPaths,
): PlannedFile['action'] {
  const installed = readDigest(join(places.etc, path))
  if (installed === digest) return 'same'
  if (installed === undefined || isAsPackaged(path, places)) return 'install'
  if (digest === last) return 'keep'
  // The machine may have the only copy of a private key.
  return installed === last && !path.endsWith('.key') ? 'install' : 'conflict'
}

function isAsPackaged(path: string, { etc, example }: SetupPaths): boolean {
  if (path !== AGENT_PATH) {
    const digest = readDigest(join(etc, path))
    return digest === readDigest(join(example, basename(path))) || isFormerExample(digest)
  }
  const { options, variables } = readAgentFile(readFileSync(join(etc, path), 'utf8'))
  return options === '' && variables.length === 0
}

/** What the machine is, if it is something else than the folder says. */
function describeOther(folder: MachineFolder, planned: readonly PlannedFile[], places: SetupPaths): string | undefined {
  const ownFile = join(places.etc, OWN_FILE)
  const { name, units } = folder
  const present = identityOf(ownFile, join(places.etc, AGENT_PATH))
  if (present === undefined) {
    // An agent's folder does not replace that file, so no conflict would protect the server.
    const isServer = units.includes(Unit.agent) && existsSync(ownFile) && !isAsPackaged(OWN_FILE, places)
    return isServer ? `a name server, with its own ${ownFile}` : undefined
  }
  if (present !== name) return present
  // A server gets its first stores from another `init`, and must keep its state. Its key is in conflict, so this takes `--replace`.
  if (!hasStores(ownFile) && hasStores(join(folder.dir, OWN_FILE))) return undefined
  // A fleet may replace its authority, or the key of a machine, but a folder of another `init` has both.
  const find = (file: string): PlannedFile | undefined => planned.find(({ path }) => path === `windrose/${file}`)
  // A server without a store has only the key of its certificate.
  const signing = existsSync(join(places.etc, 'windrose/fleet.key')) ? find('fleet.key') : undefined
  const key = signing ?? find(`${name}.key`)
  const authority = find('ca.crt')
  const isForeign = key?.action === 'conflict' && (authority?.action === 'install' || authority?.action === 'conflict')
  return isForeign ? `${name} of another fleet, with other keys` : undefined
}

function hasStores(ownFile: string): boolean {
  return existsSync(ownFile) && storeUrlsOf(parseSettings(ownFile)).length > 0
}

/** Undefined if there is no such file. */
function readDigest(file: string): string | undefined {
  return existsSync(file) ? fileDigest(readFileSync(file)) : undefined
}
