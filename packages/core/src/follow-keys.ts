import type { KeyObject } from 'node:crypto'
import { StartRefused } from '@windrose/snapshot'
import { type FleetKeys, followFile, type Machine, readFleetKeys, readPrivateKey } from '@windrose/system'
import type { Logger } from 'pino'

/** The signing key and the trusted public keys. Their files are read again when they change, so new keys need no restart. */
export interface FollowedKeys {
  readonly sign?: () => KeyObject
  readonly trust?: () => FleetKeys
}

/** Throws a StartRefused if a file is unusable. */
export function followKeys(
  machine: Machine,
  files: { readonly signingKeyFile?: string | undefined; readonly keysFile?: string | undefined },
  log: Logger,
): FollowedKeys {
  const { signingKeyFile, keysFile } = files
  const warn = (problem: string): void =>
    log.warn({ event: 'key_file_unreadable' }, `key file not usable, using the last good keys: ${problem}`)
  try {
    return {
      ...(signingKeyFile === undefined ? {} : { sign: followFile(machine, signingKeyFile, readPrivateKey, warn) }),
      ...(keysFile === undefined ? {} : { trust: followFile(machine, keysFile, readFleetKeys, warn) }),
    }
  } catch (error) {
    throw new StartRefused(`cannot use key file ${(error as Error).message}`, { cause: error })
  }
}
