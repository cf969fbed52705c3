import { existsSync, mkdirSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { replaceFileSync } from '@windrose/system'

/** The path of a demo file. It is relative to this module, which is two folders deep in the sources and in the bundle. */
export function demoFile(name: 'windrose.yaml'): string {
  return fileURLToPath(new URL(`../../demo/${name}`, import.meta.url))
}

/** The program of one origin. */
export function originProgram(): string {
  return fileURLToPath(new URL('./origin.js', import.meta.url))
}

/**
 * In a checkout the demo keeps its state where its configuration says. An installed package may belong to another user, so
 * there the demo uses a directory of the user who runs it.
 */
export function chooseStateDir(): void {
  const isCheckout = existsSync(join(demoFile('windrose.yaml'), '../../src'))
  if (isCheckout) return
  const states = process.env['XDG_STATE_HOME'] || join(homedir(), '.local/state')
  process.env['WINDROSE_STATE_DIR'] ||= join(states, 'windrose-demo')
}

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

/** Writes the stopped sites of the demo. */
export function writeDownSites(stateDir: string, sites: ReadonlySet<string>): void {
  mkdirSync(stateDir, { recursive: true, mode: 0o700 })
  replaceFileSync(join(stateDir, FILE), JSON.stringify([...sites]))
}

const FILE = 'down-sites.json'
