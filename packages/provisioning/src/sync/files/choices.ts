import { existsSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { CommandFailure, ExitCode } from '@windrose/terminal'
import { copyPathOf, sharedFolderIn } from '../../folder/derived/sources.ts'
import { folderFileOf } from '../../folder/machine-folder.ts'
import { isServer } from '../../folder/read-folder.ts'
import type { FleetMachine } from '../survey.ts'

/** How the user settles differences. Each names files or folders of the fleet's folder. */
export interface FileChoices {
  readonly send?: readonly string[]
  readonly fetch?: readonly string[]
  readonly remove?: readonly string[]
}

/** Returns the choices with paths that are relative to `dir`, as the messages have them. Throws a CommandFailure. */
export function readChoices(dir: string, { send = [], fetch = [], remove = [] }: FileChoices): Required<FileChoices> {
  const read = (names: readonly string[]): string[] =>
    names.map((given) => {
      const name = given.replaceAll('\\', '/').replace(/^\.\/|\/+$/g, '')
      if (/^[^/.]/.test(name) && !name.split('/').includes('..')) return name
      throw new CommandFailure(
        `invalid file ${JSON.stringify(given.slice(0, 200))}: expected a path inside ${relative('.', dir) || 'this folder'}, such as ns1/windrose/windrose.yaml`,
        ExitCode.usage,
      )
    })
  return { send: read(send), fetch: read(fetch), remove: read(remove) }
}

/** Whether a name is one of the chosen paths, or lies below one. */
export function isAmongChosen(chosen: readonly string[] | undefined, name: string): boolean {
  return chosen?.some((path) => name === path || name.startsWith(`${path}/`)) ?? false
}

/** The names of a file of a machine: in its own folder, and that of its original. Only shared/ can get a file that no folder has. */
export function namesOfFile({ name, member, folder, derived }: FleetMachine, path: string): readonly string[] {
  const dir = dirname(folder)
  const isUnknown = isServer(member) && path.startsWith('windrose/') && !existsSync(join(folder, path))
  const source = Object.keys(derived).find((name) => copyPathOf(dir, name) === path)
  return [folderFileOf(name, path), source ?? (isUnknown ? path.replace('windrose', sharedFolderIn(dir)) : [])].flat()
}

/** Whether the user has chosen this file of a machine, by any of its names. */
export function isChosen(chosen: readonly string[] | undefined, machine: FleetMachine, path: string): boolean {
  return namesOfFile(machine, path).some((name) => isAmongChosen(chosen, name))
}
