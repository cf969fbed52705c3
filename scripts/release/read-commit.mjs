// @ts-check
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { ROOT } from '../run.mjs'

/** The commit, in a tree that `git archive` has written (.gitattributes). From GitHub and GitLab npm takes an archive, without .git. */
const ARCHIVED = '$Format:%H$'
const DIGITS = 12

/**
 * The commit of this tree: 12 hex digits, with `-dirty` if a tracked file differs from it; or `unknown`.
 * @returns {string}
 */
export function readCommit() {
  if (!ARCHIVED.startsWith('$')) return ARCHIVED.slice(0, DIGITS)
  const head = git('rev-parse', 'HEAD')
  if (head === undefined) return 'unknown'
  return head.slice(0, DIGITS) + (git('status', '--porcelain', '--untracked-files=no') === '' ? '' : '-dirty')
}

/** @param {string[]} args */
function git(...args) {
  // Without --git-dir, a copy inside another repository would get the commit of that repository.
  const options = ['--no-optional-locks', '--git-dir', join(ROOT, '.git')]
  const { status, stdout } = spawnSync('git', [...options, ...args], { cwd: ROOT, encoding: 'utf8' })
  return status === 0 ? stdout.trim() : undefined
}
