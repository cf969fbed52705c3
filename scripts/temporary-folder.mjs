// @ts-check
import { chmodSync, mkdtempSync, rmSync } from 'node:fs'
import { constants, tmpdir } from 'node:os'
import { join } from 'node:path'

/**
 * Gives the children of this process one folder for their temporary files and their state, and removes it at the end, also after
 * Ctrl-C. It is not in the cache, because the path of a Unix socket has at most 107 bytes.
 */
export function useTemporaryFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'wr-'))
  // As root, some tests run programs as another user.
  chmodSync(folder, 0o1777)
  process.env['TMPDIR'] = folder
  process.env['XDG_STATE_HOME'] = join(folder, 'state')
  // swc would unpack its native code into a folder of its own in ~/.cache.
  process.env['SWC_NATIVE_BINDING_CACHE'] = folder
  process.on('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }))
  exitOnSignals()
}

/** Lets the listeners of `exit` clean up after Ctrl-C too. */
export function exitOnSignals() {
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])) {
    process.on(signal, () => process.exit(128 + constants.signals[signal]))
  }
}
