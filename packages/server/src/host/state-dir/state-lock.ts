import { linkSync, readlinkSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { StartRefused } from '@windrose/snapshot'
import { describeProcess, isProcessRunning } from '../process/process-identity.ts'
import { isNotKept } from './no-room.ts'

/**
 * Locks a state directory for this process, so that two servers never write to one. Returns a function that releases it.
 *
 * The lock is a symbolic link that leads nowhere: its target is the pid, start time and boot id of its process. So a lock left
 * behind by a crash is recognized, even if the pid is in use again. A link is created with its target or not at all, also on a full
 * disk; only if the disk has no room for any name, there is no lock. Throws a StartRefused that names the process that holds the
 * lock.
 */
export function lockStateDir(stateDir: string): () => void {
  const file = join(stateDir, 'lock')
  const own = describeProcess(process.pid)
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const created = create(file, own)
    if (created === 'made') return () => release(file, own)
    const held = read(file)
    if (held === undefined) {
      if (created === 'no room') return () => undefined
      continue
    }
    if (isProcessRunning(held)) {
      const pid = Number.parseInt(held, 10)
      throw new StartRefused(
        `another windrose (pid ${pid}) uses state_dir ${stateDir}; stop it, or set a different state_dir`,
      )
    }
    removeStale(file, held)
  }
  throw new StartRefused(`cannot lock state_dir ${stateDir}: several processes are starting at once; try again`)
}

/** Passes this process's lock to another process, which can then take it. If that is not possible, the lock is removed. */
export function passLock(stateDir: string, pid: number): void {
  const file = join(stateDir, 'lock')
  const beside = `${file}.new-${process.pid}`
  try {
    symlinkSync(describeProcess(pid), beside)
    renameSync(beside, file)
  } catch {
    remove(beside)
    remove(file)
  }
}

/**
 * Takes the lock that was passed to this process, or that the other process left behind when it died. Returns a function that
 * releases it.
 */
export function takePassedLock(stateDir: string): () => void {
  const file = join(stateDir, 'lock')
  const passed = read(file) ?? ''
  // The other process may have seen more of /proc than this one, or less.
  const isOwn = Number.parseInt(passed, 10) === process.pid && isProcessRunning(passed)
  return isOwn ? () => release(file, passed) : lockStateDir(stateDir)
}

const ATTEMPTS = 5

function create(file: string, text: string): 'made' | 'is there' | 'no room' {
  try {
    symlinkSync(text, file)
    return 'made'
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    if (code === 'EEXIST') return 'is there'
    if (isNotKept(error)) return 'no room'
    throw new StartRefused(`cannot lock the state directory with ${file}: ${message}`, { cause: error })
  }
}

/** Undefined if there is no lock. A file that is no link belongs to nobody. */
function read(file: string): string | undefined {
  try {
    return readlinkSync(file)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EINVAL' ? '' : undefined
  }
}

/** Moves the file away and checks it again, because another process may have taken the lock since it was read. */
function removeStale(file: string, stale: string): void {
  const aside = `${file}.stale-${process.pid}`
  try {
    renameSync(file, aside)
    if (read(aside) !== stale) linkSync(aside, file)
  } catch {
    // If another process was faster, the next attempt finds its lock.
  } finally {
    rmSync(aside, { force: true })
  }
}

function remove(file: string): void {
  try {
    rmSync(file, { force: true })
  } catch {
    // The disk does not work. The other process answers already, so this one must end all the same.
  }
}

function release(file: string, own: string): void {
  if (read(file) === own) rmSync(file, { force: true })
}
