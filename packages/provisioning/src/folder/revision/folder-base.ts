import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { RolloutBody } from '@windrose/api'

/** What the files of a pulled folder build on: what was pulled, or what was last applied from there. */
export interface FolderBase {
  /** The server that was asked, as `vantage/name`. */
  readonly server: string
  /** Left out for the platform's files. */
  readonly team?: string | undefined
  /** Null before the first rollout. */
  readonly rollout: Pick<RolloutBody, 'id' | 'generation' | 'content'> | null
}

/** It ignores itself in git, so that it is never committed, and an apply leaves the working tree clean. */
const FOLDER = '.windrose-base'
const [IGNORE, BASE] = [join(FOLDER, '.gitignore'), join(FOLDER, 'base.json')]

/** The relative paths that `writeBase` writes to. */
export const BASE_FILES: readonly string[] = [IGNORE, BASE]

/** Undefined unless this very folder was pulled on this machine. A copy of it, such as a checkout, builds on nothing known. */
export function readBase(dir: string): FolderBase | undefined {
  try {
    const { identity, server, team, rollout } = JSON.parse(readFileSync(join(dir, BASE), 'utf8'))
    const isValid = typeof server === 'string' && (rollout === null || typeof rollout.id === 'string')
    return isValid && identity === identityOf(dir) ? { server, team, rollout } : undefined
  } catch {
    return undefined
  }
}

/** Throws if the folder cannot be written to. */
export function writeBase(dir: string, { server, team, rollout }: FolderBase): void {
  mkdirSync(join(dir, FOLDER), { recursive: true })
  writeFileSync(join(dir, IGNORE), '*\n')
  const kept = rollout && { id: rollout.id, generation: rollout.generation, content: rollout.content }
  writeFileSync(join(dir, BASE), `${JSON.stringify({ identity: identityOf(dir), server, team, rollout: kept })}\n`)
}

/** A move keeps it, and a copy has another one. The number of an inode alone is soon used again, and host names change. */
function identityOf(dir: string): string {
  const { ino, birthtimeNs } = statSync(join(dir, IGNORE), { bigint: true })
  return `${ino} ${birthtimeNs}`
}
