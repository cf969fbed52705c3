import { mkdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { replaceFileSync } from '@windrose/system'

/**
 * The stopped sites of the demo: a file in its state directory that `demo kill` and `demo heal` write, and that the demo watches.
 */
export function readDownSites(stateDir: string): Set<string> {
  try {
    return new Set(JSON.parse(readFileSync(join(stateDir, FILE), 'utf8')) as string[])
  } catch {
    return new Set()
  }
}

export function writeDownSites(stateDir: string, sites: ReadonlySet<string>): void {
  mkdirSync(stateDir, { recursive: true, mode: 0o700 })
  replaceFileSync(join(stateDir, FILE), JSON.stringify([...sites]))
}

const FILE = 'down-sites.json'
