import { statSync } from 'node:fs'
import { readText } from './read-text.ts'

/**
 * Returns a function that gives the current content of a file, so that keys can change without a restart. It checks the file at
 * most once a second. If the file becomes unusable, `onProblem` is called and the last good content stays in use. Throws if the
 * file is unusable at the start.
 */
export function followFile<T extends object>(
  file: string,
  read: (text: string) => T | { readonly problem: string },
  onProblem: (problem: string) => void,
): () => T {
  let known: T | undefined
  let stamp = ''
  let polledAt = Number.NEGATIVE_INFINITY
  let reported = ''
  const poll = (): void => {
    const found = statSync(file)
    const { mtimeMs, size, ino } = found
    if (`${mtimeMs} ${size} ${ino}` === stamp) return
    // Reading a pipe would block the process for ever.
    if (!found.isFile()) throw new Error('not a regular file')
    const content = read(readText(file))
    if ('problem' in content) throw new Error(content.problem)
    known = content
    // Remember this version only after a successful read: a file may become readable without a new write.
    stamp = `${mtimeMs} ${size} ${ino}`
  }
  const current = (): T => {
    const now = performance.now()
    if (now - polledAt < POLL_MS) return known!
    polledAt = now
    try {
      poll()
      reported = ''
    } catch (error) {
      const problem = `${file}: ${(error as Error).message}`
      if (known === undefined) throw new Error(problem)
      if (problem !== reported) onProblem(problem)
      reported = problem
    }
    return known!
  }
  current()
  return current
}

const POLL_MS = 1000
