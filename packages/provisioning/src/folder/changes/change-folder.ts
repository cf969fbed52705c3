import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { CommandFailure } from '@windrose/terminal'
import { FileEdits } from '../edits/edits.ts'
import { fileDigest } from '../file-content.ts'
import { FLEET_FOLDER } from '../layout.ts'
import { folderFileOf } from '../machine-folder.ts'
import { readProgress, writeProgress } from '../machine-progress.ts'
import { machineOf } from '../member.ts'
import { MEMBERS_FILE } from '../members-file.ts'
import { type FleetFolder, type FolderMember, fleetMembers, formatRecord } from '../read-folder.ts'
import { changeMachine, type MemberChange } from './change-machine.ts'
import type { PublishedMove } from './change-settings.ts'
import { changeSettings } from './change-settings.ts'

/** The edits that a member's joining or leaving makes in a folder, before they are written. */
export interface FolderChange {
  readonly move: PublishedMove
  /** The files that `write` changes. */
  readonly files: readonly string[]
  write(): void
}

/** Works a change of `member` into the folders of the machines of `others`, and into the fleet settings. */
export function changeFolder(others: FleetFolder, change: MemberChange, member: FolderMember): FolderChange {
  const { dir, zone } = others
  const edits = new FileEdits()
  const members = fleetMembers(others)
  const isJoining = change.joins !== undefined
  const folders = members.map((other) => join(dir, machineOf(other)))
  for (const folder of folders) changeMachine(edits, folder, change)
  edits.set(join(dir, MEMBERS_FILE), formatRecord(zone, isJoining ? [...members, member] : members))
  const count = edits.files.length
  const changed = changeSettings({ files: edits, dir: join(dir, FLEET_FOLDER), zone }, { member, isJoining }, members)
  if (changed.taken.length > 0)
    throw new CommandFailure(
      `the zone ${changed.taken[0]} has a server ${member.name}.${zone} already: give the new one another name, with NAME@SITE=ADDRESS`,
    )
  const agreed = folders.map((folder) => agreedAfter(edits, folder))
  return {
    move: { member, isJoining, ...changed, needsApply: member.kind === 'server' || edits.files.length > count },
    files: edits.files,
    write: () => {
      edits.write()
      for (const [i, folder] of folders.entries()) writeProgress(folder, { agreed: agreed[i]! })
    },
  }
}

/** The machine makes the same edits when it learns of the member, so they must not count as the operator's. */
function agreedAfter(edits: FileEdits, folder: string): Readonly<Record<string, string>> {
  const entries = Object.entries(readProgress(folder).agreed).map(([path, digest]) => {
    const file = folderFileOf(folder, path)
    const follows = edits.files.includes(file) && fileDigest(readFileSync(file)) === digest
    return [path, follows ? fileDigest(Buffer.from(edits.textOf(file))) : digest]
  })
  return Object.fromEntries(entries)
}
