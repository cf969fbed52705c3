import { spawnSync } from 'node:child_process'
import { basename, dirname } from 'node:path'

/** The commit that has a file as it is. Undefined outside git, without git, or if a file of its folder has changes that are not committed. */
export function commitOf(file: string): string | undefined {
  const isCommitted =
    git(file, 'ls-files', '--error-unmatch', '--', basename(file)) !== undefined &&
    git(file, 'status', '--porcelain', '--untracked-files=no', '--', '.') === ''
  return isCommitted ? git(file, 'rev-parse', 'HEAD') : undefined
}

/** Whether the history of a file's repository has a commit. Undefined if that is not known, as in a shallow clone. */
export function hasCommit(file: string, commit: string): boolean | undefined {
  if (git(file, 'merge-base', '--is-ancestor', commit, 'HEAD') !== undefined) return true
  // A shallow clone lacks the parents of its commit, but has their names.
  if (git(file, 'cat-file', 'commit', 'HEAD')?.includes(`\nparent ${commit}`)) return true
  return git(file, 'rev-parse', '--is-shallow-repository') === 'false' ? false : undefined
}

/** The output, or undefined if git fails. */
function git(file: string, ...words: readonly string[]): string | undefined {
  const options = { cwd: dirname(file), encoding: 'utf8', timeout: TIMEOUT_MS } as const
  const { status, stdout } = spawnSync('git', ['--no-optional-locks', ...words], options)
  return status === 0 ? stdout.trim() : undefined
}

const TIMEOUT_MS = 10_000
