import { posix } from 'node:path'
import type { WrittenSettings } from './edits/edits.ts'

/* Where the folder of `init --servers` has its files. */

/** The folder of the fleet settings, which `apply` takes. */
export const FLEET_FOLDER = 'gslb'
/** The folder whose files go to /etc/windrose of every server, and to no agent. */
export const SHARED_FOLDER = 'shared'
/** The shared file of the tokens. It is merged by entry. */
export const TOKENS_FILE = 'tokens.yaml'
/** The shared file of the receivers. It is merged by entry. */
export const RECEIVERS_FILE = 'receivers.yaml'
/** The folder of the copies that have left a server's folder, by their former paths. */
export const ASIDE_FOLDER = 'operator/replaced'
/**
 * The list of the clusters. Only the folder of `init --kubernetes` has it. Its format is that of the list of machines, with one server for
 * each cluster.
 */
export const CLUSTERS_FILE = 'operator/clusters.yaml'
/** The file with the token of the first administrator. */
export const TOKEN_FILE = 'operator/admin.token'
/** The file with the next steps, in the folder of `init` and in that of a machine that was added or removed. */
export const STEPS_FILE = 'NEXT-STEPS.txt'

/** A server's own configuration, by its path in the machine's folder and below /etc. */
export const OWN_FILE = 'windrose/windrose.yaml'
/** The public keys of the fleet, by their path in a machine's folder and below /etc. */
export const KEY_FILE = 'windrose/fleet.yaml'
/** The certificates of the authorities, by their path in a machine's folder and below /etc. */
export const CA_FILE = 'windrose/ca.crt'
/** Where a machine has the folder `windrose` of its folder. */
export const INSTALLED = '/etc/windrose'

/** The path below /etc of a file that windrose.yaml names. Undefined if it is outside /etc/windrose. */
export function pathBelowEtc(named: string | undefined): string | undefined {
  const file = posix.resolve(INSTALLED, String(named ?? ''))
  return file.startsWith(`${INSTALLED}/`) ? posix.relative('/etc', file) : undefined
}

/** The paths below /etc of a server's certificate and its key. Empty if either is outside the folders of windrose. */
export function certificatePaths({ control }: WrittenSettings, use: 'store' | 'api'): readonly string[] {
  if (use === 'store') return ['redis/windrose.crt', 'redis/windrose.key']
  const cert = pathBelowEtc(control?.cert_file)
  const key = pathBelowEtc(control?.key_file)
  return cert === undefined || key === undefined || cert === key ? [] : [cert, key]
}
