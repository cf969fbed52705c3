import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { demoFile } from './demo-file.ts'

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
