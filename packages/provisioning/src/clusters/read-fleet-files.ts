import { isUtf8 } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { CommandFailure } from '@windrose/terminal'
import { listShared } from '../folder/derived/sources.ts'
import { installable } from '../folder/file-content.ts'
import { FLEET_FOLDER } from '../folder/layout.ts'
import { listFolderFiles } from '../folder/machine-folder.ts'
import type { SecretFiles } from './secret-file.ts'
import { FILES_KIB_MAX } from './values-file.ts'

/* The files that all clusters get. A ConfigMap and a Secret have no folders, and the pods have both in /etc/windrose. */

/** The files in /etc/windrose that do not come from gslb/ or shared/. */
const TAKEN = [
  ...['windrose.yaml', 'fleet.yaml', 'fleet.key', 'redis.password', 'token', 'tokens.yaml', 'ca.crt'],
  ...['api.crt', 'api.key', 'store.crt', 'store.key', 'redis.conf', 'checksum'],
]

/** Helm keeps three compressed copies of the files in a Secret of 1 MiB, and `kubectl apply` keeps one in an annotation of 256 KiB. */
const FILES_KIB_SAFE = 250

interface FleetFiles {
  readonly settings: Record<string, string>
  readonly shared: SecretFiles
  readonly warning: string | undefined
}

/** The files of gslb/ and of shared/, by name. Throws a CommandFailure. */
export function readFleetFiles(dir: string): FleetFiles {
  const taken = new Set(TAKEN)
  const admit = (path: string): string => {
    const name = path.slice(path.indexOf('/') + 1)
    if (!/^(?!\.\.)[\w.-]{1,253}$/.test(name))
      throw refusal(
        path,
        'Kubernetes allows no folders, and only letters, digits, "_", "-" and "." in a name: move or rename it',
      )
    if (taken.has(name)) throw refusal(path, 'the pods have another file of this name: rename it')
    taken.add(name)
    return name
  }
  const settings = listFolderFiles(dir, FLEET_FOLDER).map(({ path, source }) => {
    const content = installable(path, readFileSync(source), false)
    if (!isUtf8(content)) throw refusal(path, 'the values can only hold text: move it to shared/')
    return [admit(path), Buffer.from(content).toString()] as const
  })
  const kib = Math.ceil(settings.reduce((sum, [, text]) => sum + Buffer.byteLength(text), 0) / 1024)
  if (kib > FILES_KIB_MAX)
    throw refusal(`${FLEET_FOLDER}/`, `its files have more than ${FILES_KIB_MAX} KiB, which a ConfigMap cannot hold`)
  const shared = listShared(dir).map(
    ({ name, path }) => [admit(name), Buffer.from(installable(path, readFileSync(join(dir, name)), false))] as const,
  )
  const warning =
    kib > FILES_KIB_SAFE
      ? `the files in ${FLEET_FOLDER}/ have ${kib} KiB. Above ${FILES_KIB_SAFE} KiB, Helm may refuse the release, which holds them three times in 1 MiB, and Argo CD needs ServerSideApply=true; shorten the zone files if the upgrade fails`
      : undefined
  return { settings: Object.fromEntries(settings), shared: Object.fromEntries(shared), warning }
}

function refusal(path: string, reason: string): CommandFailure {
  return new CommandFailure(`cannot give ${path} to the clusters: ${reason}; nothing has changed`)
}
