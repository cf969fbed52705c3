import { stat } from 'node:fs/promises'

/**
 * Calls `onChange` when one of the files was replaced and has stopped changing. Returns a function that stops watching.
 *
 * It polls, because inotify misses files that are replaced by renaming and directories that are replaced by changing a link.
 * Missing files are allowed: it waits until they appear.
 */
export function watchFiles(options: WatchOptions): () => void {
  const taken = new Map<string, string>()
  const seen = new Map<string, string>()
  let timer: NodeJS.Timeout | undefined
  let stopped = false

  async function poll(): Promise<void> {
    let changed = false
    const files = options.files()
    for (const file of taken.keys()) if (!files.includes(file)) taken.delete(file)
    for (const file of files) {
      const signature = await signatureOf(file)
      if (signature === undefined && !taken.has(file)) taken.set(file, 'missing')
      if (signature === undefined) continue
      const isQuiet = seen.get(file) === signature
      seen.set(file, signature)
      const known = taken.get(file)
      if (known === signature || (known !== undefined && !isQuiet)) continue
      taken.set(file, signature)
      changed ||= known !== undefined
    }
    if (changed && !stopped) options.onChange()
  }

  async function pollAgain(): Promise<void> {
    await poll()
    if (!stopped) timer = setTimeout(pollAgain, options.intervalMs).unref()
  }

  pollAgain()
  return () => {
    stopped = true
    clearTimeout(timer)
  }
}

export interface WatchOptions {
  /** Called for every poll. */
  readonly files: () => readonly string[]
  readonly intervalMs: number
  readonly onChange: () => void
}

async function signatureOf(file: string): Promise<string | undefined> {
  try {
    const { ino, size, mtimeMs } = await stat(file)
    return `${ino} ${size} ${mtimeMs}`
  } catch {
    return undefined
  }
}
