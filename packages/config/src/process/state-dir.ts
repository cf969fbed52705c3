import { homedir, tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import type { Compilation } from '../compilation.ts'
import { relativeFile } from '../values/relative-file.ts'

/** The absolute path of the state directory. */
export function stateDirOf({ document, settings }: Pick<Compilation, 'document' | 'settings'>): string {
  const { state_dir: own } = settings
  return own === undefined ? defaultStateDir() : resolve(relativeFile(document.source.file, own))
}

/** The default state directory: that of the systemd unit, the system's for root, otherwise the user's own. */
export function defaultStateDir(): string {
  // systemd.exec(5) lists all of a unit; the first one is the server's.
  const [ofUnit = ''] = (process.env['STATE_DIRECTORY'] ?? '').split(':')
  if (ofUnit !== '') return ofUnit
  const uid = process.getuid?.()
  if (uid === 0) return '/var/lib/windrose'
  const { XDG_STATE_HOME: home } = process.env
  if (home !== undefined && home !== '') return join(resolve(home), 'windrose')
  try {
    return join(homedir(), '.local', 'state', 'windrose')
  } catch {
    // The user of a container may have neither HOME nor an entry in /etc/passwd.
    return join(tmpdir(), `windrose-${uid}`)
  }
}
