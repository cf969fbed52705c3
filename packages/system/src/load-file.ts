import { type Clock, within } from './host/clock.ts'
import type { Disk } from './host/disk.ts'
import { isDiskHang } from './host/guard-disk.ts'
import { describeFileError, describeFileKind, type ReadProblem, tooLarge } from './read-regular-file.ts'
import { secretOfFile, TEXT_OCTETS_MAX, textOfFile } from './read-text.ts'

/*
 * Reads files that users wrote, without holding up the thread. A running server or agent reads them only this way.
 */

/** Like `readRegularFile`. Never rejects. */
export function loadRegularFile(disk: Disk, path: string, octetsMax: number): Promise<Uint8Array | ReadProblem> {
  return load(disk, path, octetsMax).catch((error) => ({ problem: describeFileError(error), code: error.code }))
}

/** Like `readText`, but refuses a pipe. Rejects with an error of the disk. */
export async function loadText(disk: Disk, path: string): Promise<string> {
  return textOfFile(path, await load(disk, path, TEXT_OCTETS_MAX))
}

/** Like `readSecret`, but refuses a pipe. Rejects with an error of the disk. */
export async function loadSecret(disk: Disk, path: string): Promise<string> {
  return secretOfFile(path, await load(disk, path, TEXT_OCTETS_MAX))
}

async function load(disk: Disk, path: string, octetsMax: number): Promise<Uint8Array | ReadProblem> {
  const info = await disk.stat(path)
  if (!info.isFile()) return { problem: describeFileKind(info) }
  const octets = info.size > octetsMax ? undefined : await disk.read(path)
  return octets === undefined || octets.length > octetsMax ? tooLarge(octetsMax) : octets
}

/**
 * Returns a function that calls `read` again, but gives its last result while the disk is slow or hangs. Other errors are passed
 * on. Calls during a read share it.
 */
export function freshOrLast<T extends object>(
  clock: Pick<Clock, 'after'>,
  read: (last: T | undefined) => Promise<T>,
): () => Promise<T> {
  let last: T | undefined
  let shared: Promise<T> | undefined
  async function readAgain(): Promise<T> {
    try {
      last = await read(last)
    } catch (error) {
      if (!isDiskHang(error)) last = undefined
      if (last === undefined) throw error
    } finally {
      shared = undefined
    }
    return last
  }
  return () => {
    const known = last
    shared ??= known === undefined ? readAgain() : within(clock, SLOW_MS, readAgain()).then((fresh) => fresh ?? known)
    return shared
  }
}

const SLOW_MS = 250
