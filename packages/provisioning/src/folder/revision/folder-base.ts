import { existsSync, lstatSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import type { RolloutBody } from '@windrose/api'

/** What the files of a folder build on: what was pulled, or what was last applied from there. */
export interface FolderBase {
  /** The server that was asked, as `vantage/name`. */
  readonly server: string
  /** Left out for the platform's files. */
  readonly team?: string | undefined
  /** Null before the first rollout. */
  readonly rollout: Pick<RolloutBody, 'id' | 'generation' | 'content'> | null
  /** This very folder was pulled, on this machine. Others may have got a colleague's change in a way that leaves no record. */
  readonly isPulled: boolean
}

/** It ignores itself in git, so that it is never committed, and an apply leaves the working tree clean. */
const FOLDER = '.windrose-base'
const IGNORE = join(FOLDER, '.gitignore')
const BASE = join(FOLDER, 'base.json')

/** The relative paths that `writeBase` writes to. */
export const BASE_FILES: readonly string[] = [IGNORE, BASE]

/**
 * Reads what the files of a folder build on. Undefined without a record that counts. In git, only that of a pull does: git brings changes
 * that leave no record.
 */
export function readBase(dir: string): FolderBase | undefined {
  try {
    const { identity, server, team, rollout } = JSON.parse(readFileSync(join(dir, BASE), 'utf8'))
    const isValid = typeof server === 'string' && (rollout === null || typeof rollout.id === 'string')
    const isPulled = identity !== undefined && identity === identityOf(dir)
    return isValid && (isPulled || !isInGit(dir)) ? { server, team, rollout, isPulled } : undefined
  } catch {
    return undefined
  }
}

/**
 * Records what the files of a folder build on. Unless it is pulled, this skips a folder in git, and one in which others could lay links,
 * such as /tmp. Throws if it cannot write.
 */
export function writeBase(dir: string, { server, team, rollout, isPulled }: FolderBase): void {
  const isLink = (path: string): boolean =>
    lstatSync(join(dir, path), { throwIfNoEntry: false })?.isSymbolicLink() ?? false
  const isPublic = process.platform !== 'win32' && (statSync(dir).mode & 0o002) !== 0
  if (!isPulled && (isInGit(dir) || isPublic || [FOLDER, ...BASE_FILES].some(isLink))) return
  mkdirSync(join(dir, FOLDER), { recursive: true })
  writeFileSync(join(dir, IGNORE), '*\n')
  const kept = rollout && { id: rollout.id, generation: rollout.generation, content: rollout.content }
  const identity = isPulled ? identityOf(dir) : undefined
  writeFileSync(join(dir, BASE), `${JSON.stringify({ identity, server, team, rollout: kept })}\n`)
}

/** A move keeps it, and a copy has another one. The number of an inode alone is soon used again, and host names change. */
function identityOf(dir: string): string {
  const { ino, birthtimeNs } = statSync(join(dir, IGNORE), { bigint: true })
  return `${ino} ${birthtimeNs}`
}

/** Whether a folder is in a working tree of git. */
export function isInGit(dir: string): boolean {
  const path = resolve(dir)
  const parent = dirname(resolve(dir))
  return existsSync(join(path, '.git')) || (parent !== path && isInGit(parent))
}
