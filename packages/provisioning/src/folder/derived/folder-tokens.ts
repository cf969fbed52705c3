import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { printNote } from '@windrose/terminal'
import { OWN_FILE, TOKENS_FILE } from '../layout.ts'
import { readFolder } from '../read-folder.ts'
import { derive } from './derive.ts'
import { sharedFolderIn } from './sources.ts'

/**
 * Lets `work` read or change the tokens of all servers in the folder `dir`, and carries its changes into the servers' folders.
 * Throws a CommandFailure.
 */
export function withFolderTokens(dir: string, work: (file: string) => void): void {
  const fleet = readFolder(dir)
  // A folder of an earlier release has its tokens only in the servers' folders.
  for (const error of derive(fleet).errors) printNote(`warning: ${error}`)
  work(join(dir, sharedFolderIn(dir), TOKENS_FILE))
  derive(fleet)
}

/** Whether `init --servers` of any release has written `dir`. */
export function isFleetFolder(dir: string): boolean {
  return existsSync(join(dir, 'operator')) && readdirSync(dir).some((name) => existsSync(join(dir, name, OWN_FILE)))
}
