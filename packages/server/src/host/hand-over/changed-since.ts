import { stat } from 'node:fs/promises'
import { basename, dirname } from 'node:path'

/** Whether one of the files was written after `time`, in epoch milliseconds. A pattern such as conf.d/*.yaml stands for its folder. */
export async function changedSince(files: readonly string[], time: number): Promise<boolean> {
  for (const file of files) {
    const place = basename(file).includes('*') ? dirname(file) : file
    // A file that was replaced by another name keeps its mtime, but not its ctime. A missing file was missing before, too.
    const { ctimeMs } = await stat(place).catch(() => ({ ctimeMs: 0 }))
    if (ctimeMs >= time) return true
  }
  return false
}
