import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { FOLDER_FORMAT } from '@windrose/migrations'
import { CommandFailure, printNote } from '@windrose/terminal'
import { CLUSTERS_FILE, OWN_FILE } from '../layout.ts'
import { openFolder } from '../open-folder.ts'
import { readFolder } from '../read-folder.ts'
import { derive } from './derive.ts'
import { tokenNameIn } from './derive-tokens.ts'
import { ServerFolder, writeDerivedFile } from './server-folder.ts'
import { formatTokenList, listMissing, readTokenList, withoutToken } from './token-list.ts'

/**
 * Lets `work` read or change the tokens of all servers in the folder `dir`, and carries its changes into the servers' folders.
 * Throws a CommandFailure.
 */
export function withFolderTokens(dir: string, work: (file: string) => void): void {
  openFolder(dir)
  const file = join(dir, tokenNameIn(dir))
  // Only `fleet sync` writes the Secrets of clusters.
  if (existsSync(join(dir, CLUSTERS_FILE))) {
    work(file)
    return
  }
  const fleet = readFolder(dir)
  const { errors, notes } = derive(fleet)
  if (!existsSync(file)) throw new CommandFailure(errors.join('\n'))
  for (const text of [...errors, ...notes]) printNote(`warning: ${text}`)
  const before = readTokenList(file)
  work(file)
  // A server's folder may have another token of a revoked name.
  const revoked = listMissing(readTokenList(file), before)
  const done = { written: [], differences: [], notes: [], errors: [] }
  for (const { name, tokenPath, tokens } of fleet.servers.map((server) => new ServerFolder(dir, server.name, done))) {
    const other = tokens.tokens.some(
      (token) => revoked.includes(token.name) && !before.tokens.some(({ sha256 }) => sha256 === token.sha256),
    )
    if (other)
      writeDerivedFile(dir, `${name}/${tokenPath}`, formatTokenList(revoked.reduce(withoutToken, tokens)), 0o644, done)
  }
  derive(fleet)
}

/** Whether `init --servers` or `init --kubernetes` has written `dir`. */
export function isFleetFolder(dir: string): boolean {
  if ([FOLDER_FORMAT.path, CLUSTERS_FILE].some((path) => existsSync(join(dir, path)))) return true
  return existsSync(join(dir, 'operator')) && readdirSync(dir).some((name) => existsSync(join(dir, name, OWN_FILE)))
}
