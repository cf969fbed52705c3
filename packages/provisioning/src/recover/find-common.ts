import { mkdirSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { outlineFile } from '@windrose/config'
import { replaceFileSync } from '@windrose/system'
import { formatReceivers, idOfReceiver, type Receiver } from '../folder/derived/derive-receivers.ts'
import { sharedFolderIn } from '../folder/derived/sources.ts'
import { fileDigest } from '../folder/file-content.ts'
import {
  CA_FILE,
  FLEET_FOLDER,
  KEY_FILE,
  OWN_FILE,
  pathBelowEtc,
  RECEIVERS_FILE,
  TOKENS_FILE,
} from '../folder/layout.ts'
import { isLitter } from '../folder/machine-folder.ts'
import { writeProgress } from '../folder/machine-progress.ts'
import { modelIn, ownFilesOf } from '../folder/new-folder.ts'
import type { FleetFolder } from '../folder/read-folder.ts'
import { REMOVED_FILE } from '../folder/removed-keys.ts'
import type { MachineCopy } from './gather.ts'

/** Writes into shared/ the files and the receivers that all servers have alike. The folders of the `machines` exist already. */
export function shareCommon({ dir, servers }: FleetFolder, machines: readonly MachineCopy[]): void {
  const copies = machines.filter(({ name }) => servers.some((server) => server.name === name))
  const first = copies[0]!
  const top = join(dir, sharedFolderIn(dir))
  const own = new Set([
    ...[KEY_FILE, CA_FILE, REMOVED_FILE, `windrose/${TOKENS_FILE}`, `windrose/${RECEIVERS_FILE}`],
    ...servers
      .flatMap((server) => ownFilesOf(modelIn(join(dir, server.name), server)))
      .map((name) => `windrose/${name}`),
    ...copies.flatMap(({ state }) => pathBelowEtc(state.settings.control?.tokens) ?? []),
    ...copies.flatMap((copy) => noteSettings(dir, copy)),
  ])
  mkdirSync(top, { recursive: true })
  for (const [path, { content, isExecutable }] of first.files) {
    const isCommon = copies.every(
      ({ files }) => files.has(path) && fileDigest(files.get(path)!.content) === fileDigest(content),
    )
    if (!isCommon || !path.startsWith('windrose/') || own.has(path) || path.split('/').some(isLitter)) continue
    const file = join(top, relative('windrose', path))
    mkdirSync(dirname(file), { recursive: true })
    replaceFileSync(file, content, { mode: isExecutable ? 0o700 : 0o600 })
  }
  const isOnAll = (entry: Receiver): boolean =>
    copies.every((copy) => receiversOf(copy).map(idOfReceiver).includes(idOfReceiver(entry)))
  const receivers = receiversOf(first).filter((entry) => !isHeartbeat(entry) && isOnAll(entry))
  replaceFileSync(join(top, RECEIVERS_FILE), formatReceivers(receivers), { mode: 0o600 })
}

/** A server's copy of the fleet settings may be that of its first day, and must not count as an edit. Returns its paths below /etc. */
function noteSettings(dir: string, { name, files }: MachineCopy): string[] {
  const named = outlineFile(join(dir, name, OWN_FILE))?.listFiles() ?? []
  const paths = named
    .map((file) => relative(join(dir, name), file).replaceAll('\\', '/'))
    .filter((path) => path !== OWN_FILE && files.has(path))
  const derived = paths.map((path) => [path.replace('windrose', FLEET_FOLDER), fileDigest(files.get(path)!.content)])
  writeProgress(join(dir, name), { derived: Object.fromEntries(derived) })
  return paths
}

function receiversOf({ state: { settings } }: MachineCopy): readonly Receiver[] {
  return Array.isArray(settings.notify) ? settings.notify : []
}

function isHeartbeat({ format }: Receiver): boolean {
  return format === 'heartbeat'
}
