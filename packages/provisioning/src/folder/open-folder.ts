import { migrateFolder } from '@windrose/migrations'
import { CommandFailure, printNote } from '@windrose/terminal'
import { formatList } from '@windrose/text'
import { MEMBERS_FILE } from './members-file.ts'

/** Brings a fleet's folder to today's format. Call it before anything else reads the folder. Throws a CommandFailure. */
export function openFolder(dir: string): void {
  const done = migrateFolder(dir)
  if ('problem' in done) throw new CommandFailure(done.problem)
  const { changed, backups, assumptions } = done
  const kept =
    backups.length === 0 ? '' : `. The former files are in ${formatList(backups.map((backup) => `${backup}/`))}`
  if (changed.length > 0) printNote(`Upgraded the folder, and wrote ${formatList(changed, Infinity)}${kept}`)
  if (assumptions.length > 0)
    printNote(`Assumed, and now recorded in ${MEMBERS_FILE}:\n${assumptions.map((text) => `  ${text}`).join('\n')}`)
}
