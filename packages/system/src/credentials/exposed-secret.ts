import { statSync } from 'node:fs'

/** Why a file with a secret is not safe, if its mode lets everybody on the machine use it. Otherwise undefined. */
export function findExposure(file: string): { readonly problem: string; readonly hint: string } | undefined {
  if ((fileModeOf(file) & 0o007) === 0) return undefined
  return { problem: `${file} is world-readable`, hint: `run: chmod 600 ${file}` }
}

/** The mode of a file; 0 for what is not a file, such as a pipe of the shell. The reader of the file reports why it cannot be read. */
export function fileModeOf(file: string): number {
  try {
    const found = statSync(file)
    return found.isFile() ? found.mode : 0
  } catch {
    return 0
  }
}
