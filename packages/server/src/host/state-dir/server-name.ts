import { randomBytes } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { isNotKept } from './no-room.ts'

/**
 * The default name of this server in the fleet: the host name with a random part that is kept in the state directory. Two servers
 * may run on one machine, and many containers have the same host name.
 */
export function obtainServerName(stateDir: string | undefined): string {
  const file = stateDir === undefined ? undefined : join(stateDir, 'server-id')
  let id = file === undefined ? undefined : read(file)
  if (id === undefined) {
    id = randomBytes(4).toString('hex')
    if (file !== undefined) write(file, id)
  }
  const host = hostname()
    .replaceAll(/[^A-Za-z0-9.-]/g, '-')
    .replace(/^[^A-Za-z0-9]+/, '')
  return `${host.slice(0, HOST_MAX) || 'server'}-${id}`
}

/** Leaves room in the name for the case that the server signs as `push-NAME`. */
const HOST_MAX = 49

/** On a full disk the name lasts only as long as the process. */
function write(file: string, id: string): void {
  try {
    writeFileSync(file, `${id}\n`, { mode: 0o600 })
  } catch (error) {
    if (!isNotKept(error)) throw error
  }
}

function read(file: string): string | undefined {
  try {
    const id = readFileSync(file, 'utf8').trim()
    return /^[0-9a-f]{8}$/.test(id) ? id : undefined
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw error
  }
}
