import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { replaceFileSync } from '@windrose/system'
import { CommandFailure, readTextFile } from '@windrose/terminal'
import { KEY_FILE } from './layout.ts'
import { readProgress, writeProgress } from './machine-progress.ts'
import { AGENT_PREFIX, agentAt } from './member.ts'
import { readMembers } from './members-file.ts'
import { asFolderServer, type FolderMember, formatRecord } from './read-folder.ts'

/** A machine, and its folder. */
export interface FiledMember {
  readonly member: FolderMember
  readonly folder: string
  /** Whether it was removed with `--lost`. */
  readonly isLost?: boolean
}

/** In the folder of a removed machine. It has what members.yaml had about it. */
const MEMBER_FILE = 'member.yaml'

/** The machines that `fleet remove` has taken out of a folder. Of two with one name, the later comes last. */
export function readLeavers(dir: string): FiledMember[] {
  const entries = readdirSync(dir).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
  return entries.flatMap((entry): FiledMember[] => {
    const folder = join(dir, entry)
    const name = /^([a-z][a-z\d-]*)\.removed(?:-\d+)?$/.exec(entry)?.[1]
    if (name === undefined || !existsSync(join(folder, KEY_FILE))) return []
    const file = join(folder, MEMBER_FILE)
    const text = readTextFile(file)
    const [server] = readMembers(file, text).servers
    if (server === undefined && !name.startsWith(AGENT_PREFIX))
      throw new CommandFailure(`${file} lacks the server ${name}: restore it, or move ${entry}/ away`)
    const member = server === undefined ? agentAt(name.slice(AGENT_PREFIX.length)) : asFolderServer(server)
    return [{ folder, member, isLost: /^lost: true/m.test(text) }]
  })
}

/** Records in its folder that a machine has left the fleet. */
export function recordLeaver({ member, folder }: FiledMember, zone: string, isLost: boolean): void {
  replaceFileSync(join(folder, MEMBER_FILE), `${formatRecord(zone, [member])}lost: ${isLost}\n`)
  // Resolvers have not learnt of a server that `fleet sync` has begun to add, unless a look still finds it in a zone.
  const { phase, agreed } = readProgress(folder)
  const isUnpublished = phase === 'joining' && Object.keys(agreed).length > 0
  writeProgress(folder, { phase: isLost ? 'lost' : 'leaving', forgottenAt: isUnpublished ? 0 : undefined })
}
