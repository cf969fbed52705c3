import { spawnSync } from 'node:child_process'
import { basename, dirname } from 'node:path'

/** The commit that has a file as it is. Undefined outside git, without git, or if a file of its folder has changes that are not committed. */
export function commitOf(file: string): string | undefined {
  const isCommitted =
    git(file, 'ls-files', '--error-unmatch', '--', basename(file)) !== undefined &&
    git(file, 'status', '--porcelain', '--untracked-files=no', '--', '.') === ''
  return isCommitted ? git(file, 'rev-parse', 'HEAD') : undefined
}

/** Whether the history of a file's repository has a commit, as far as the clone can tell. */
export function hasCommit(file: string, commit: string): boolean {
  if (git(file, 'merge-base', '--is-ancestor', commit, 'HEAD') !== undefined) return true
  // A shallow clone lacks the parents of its commit, but has their names.
  return git(file, 'cat-file', 'commit', 'HEAD')?.includes(`\nparent ${commit}`) === true
}

/** When the commit that is checked out was made, in epoch milliseconds. NaN outside git. */
export function commitTimeOf(file: string): number {
  return Number(/^committer .* (\d+) \S+$/m.exec(git(file, 'cat-file', 'commit', 'HEAD') ?? '')?.[1]) * 1000
}

/** Whether a file's repository is a shallow clone. */
export function isShallowClone(file: string): boolean {
  return git(file, 'rev-parse', '--is-shallow-repository') === 'true'
}

/** The output, or undefined if git fails. */
function git(file: string, ...words: readonly string[]): string | undefined {
  const options = { cwd: dirname(file), encoding: 'utf8', timeout: TIMEOUT_MS } as const
  const { status, stdout } = spawnSync('git', ['--no-optional-locks', ...words], options)
  return status === 0 ? stdout.trim() : undefined
}

const TIMEOUT_MS = 10_000
