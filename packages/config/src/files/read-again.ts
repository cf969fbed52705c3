import { createHash } from 'node:crypto'
import { createFileReader, type FileContents, type KnownFiles } from './file-reader.ts'

/** Reads these files and patterns again. Files in `given`, and unchanged `known` ones, are not read from the disk. */
export function readAgain(paths: Iterable<string>, given?: FileContents, known?: KnownFiles): FileContents {
  const reader = createFileReader(undefined, given, undefined, known)
  for (const path of paths) void (path.includes('*') ? reader.list(path) : reader.readMaster(path))
  return reader.contents()
}

/** A hash of the paths and octets of files, in their order. */
export function digestOfContents(contents: FileContents): string {
  const hash = createHash('sha256')
  for (const [path, octets] of contents) hash.update(`${path}\0${octets.length}\0`).update(octets)
  return hash.digest('base64url')
}
