import { constants, fstatSync, openSync, readSync, type Stats, statSync } from 'node:fs'
import { ownDescriptor } from './owned-descriptor.ts'

/** Why a file cannot be read. */
export interface ReadProblem {
  readonly problem: string
  /** The error code of the system, if there is one, such as ENOENT. EFBIG if the file is larger than allowed. */
  readonly code?: string | undefined
}

/**
 * The content of a regular file of at most `octetsMax`, or the reason why it cannot be read. Never blocks: pipes, devices and
 * sockets are refused before they are opened. A file that reports a smaller size than it has (as in /proc) is read up to the
 * limit.
 */
export function readRegularFile(path: string, octetsMax: number): Uint8Array | ReadProblem {
  try {
    if (!statSync(path).isFile()) return { problem: describeFileKind(statSync(path)) }
    // The file may have been replaced since the check: open it without blocking, and check again.
    using file = ownDescriptor(openSync(path, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0)))
    return fstatSync(file.fd).isFile()
      ? readOpenFile(file.fd, octetsMax)
      : { problem: describeFileKind(statSync(path)) }
  } catch (error) {
    return { problem: describeFileError(error), code: (error as NodeJS.ErrnoException).code }
  }
}

/** Reads to the end, unless that is more than `octetsMax`. */
export function readOpenFile(descriptor: number, octetsMax: number): Uint8Array | ReadProblem {
  const { size } = fstatSync(descriptor)
  if (size > octetsMax) return tooLarge(octetsMax)
  let octets = new Uint8Array(size < SHARED_OCTETS_MIN ? new ArrayBuffer(size + 1) : new SharedArrayBuffer(size + 1))
  let length = 0
  for (;;) {
    const read = readSync(descriptor, octets, length, octets.length - length, null)
    if (read === 0) return octets.subarray(0, length)
    length += read
    if (length > octetsMax) return tooLarge(octetsMax)
    if (length < octets.length) continue
    const larger = new Uint8Array(octets.length * 2)
    larger.set(octets)
    octets = larger
  }
}

/** Moves the octets of a large file into shared memory, so that threads can pass them on at no cost. */
export function toSharedMemory(octets: Uint8Array): Uint8Array {
  if (octets.length < SHARED_OCTETS_MIN || octets.buffer instanceof SharedArrayBuffer) return octets
  const copy = new Uint8Array(new SharedArrayBuffer(octets.length))
  copy.set(octets)
  return copy
}

const SHARED_OCTETS_MIN = 256 << 10

/** Why something that is not a regular file cannot be read. */
export function describeFileKind(found: Partial<Stats>): string {
  if (found.isDirectory?.()) return 'it is a folder'
  const kind = found.isFIFO?.() ? 'a pipe' : found.isSocket?.() ? 'a socket' : 'a device'
  return `it is ${kind}, expected a regular file`
}

/** The problem of a file with more than `octetsMax`. */
export function tooLarge(octetsMax: number): ReadProblem {
  const size = octetsMax >= 1 << 20 ? `${Math.floor(octetsMax / (1 << 20))} MiB` : `${octetsMax} octets`
  return { problem: `it has more than the ${size} that are left for it`, code: 'EFBIG' }
}

/** Why a file or folder cannot be read, from an error of node:fs. */
export function describeFileError(error: unknown): string {
  const { code, message } = error as { readonly code?: string; readonly message?: string }
  return REASONS[code ?? ''] ?? message ?? String(error)
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'no such file',
  EISDIR: 'it is a folder',
  EACCES: 'permission denied',
  ENOTDIR: 'a part of the path is not a folder',
  ELOOP: 'too many levels of symbolic links',
}
