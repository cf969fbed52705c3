import { dirname, isAbsolute, join } from 'node:path'

/** Resolves a path that a file refers to: relative to the folder of that file. */
export function relativeFile(from: string, path: string): string {
  return isAbsolute(path) ? path : join(dirname(from), path)
}
