import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { CommandFailure, readTextFile } from '@windrose/terminal'
import { formatList } from '@windrose/text'
import { AGENT_FILE, optionValues, readAgentFile } from './agent-file.ts'
import { parseSettings, type WrittenSettings } from './edits/edits.ts'
import { OWN_FILE } from './layout.ts'
import { AGENT_PREFIX } from './member.ts'
import { STORE_FILE } from './store-files.ts'

/** The systemd units of a machine. */
export const Unit = { store: 'redis-server@windrose', server: 'windrose', agent: 'windrose-agent' } as const
/** The name of one of the systemd units of a machine. */
export type Unit = (typeof Unit)[keyof typeof Unit]

/** The folder that `init` or `fleet add` wrote for one machine. */
export interface MachineFolder {
  readonly dir: string
  /** Such as `ns1` or `agent-sin`, whatever the folder is called. */
  readonly name: string
  /** In the order in which they start. */
  readonly units: readonly Unit[]
  readonly files: readonly FolderFile[]
}

/** A file of a machine's folder, and where it is installed. */
export interface FolderFile {
  readonly source: string
  /** Below /etc. */
  readonly path: string
  /** The unit that reads it. */
  readonly unit: Unit
  readonly isExecutable: boolean
}

/** The path of an agent's options file below /etc. */
export const AGENT_PATH: string = `default/${AGENT_FILE}`
/** The most files and megabytes in a machine's folder. */
export const FOLDER_LIMITS = { files: 10_000, megabytes: 256 } as const

/** Reads a machine's folder. Its files show the machine's role. Throws a CommandFailure. */
export function readMachineFolder(dir: string): MachineFolder {
  const name = identityOf(join(dir, OWN_FILE), join(dir, AGENT_FILE))
  if (name === undefined) throw notAMachine(dir)
  if (!existsSync(join(dir, OWN_FILE))) {
    const options = { source: join(dir, AGENT_FILE), path: AGENT_PATH, unit: Unit.agent, isExecutable: false }
    return { dir, name, units: [Unit.agent], files: [...filesOf(dir, 'windrose', Unit.agent), options] }
  }
  const hasStore = existsSync(join(dir, STORE_FILE))
  return {
    dir,
    name,
    units: hasStore ? [Unit.store, Unit.server] : [Unit.server],
    files: [...(hasStore ? filesOf(dir, 'redis', Unit.store) : []), ...filesOf(dir, 'windrose', Unit.server)],
  }
}

/** The name of the machine that has these two files, if one of them exists and names it. */
export function identityOf(ownFile: string, agentFile: string): string | undefined {
  return identityIn(
    existsSync(ownFile) ? parseSettings(ownFile) : {},
    existsSync(agentFile) ? readTextFile(agentFile) : '',
  )
}

/** Like `identityOf`, by the contents of the two files. */
export function identityIn({ health }: WrittenSettings, agentText: string): string | undefined {
  if (health?.name !== undefined) return String(health.name)
  const { options } = readAgentFile(agentText)
  const vantage = optionValues(options, 'vantage').at(-1)
  return vantage === undefined ? undefined : AGENT_PREFIX + vantage
}

function filesOf(dir: string, top: string, unit: Unit): FolderFile[] {
  return listFolderFiles(dir, top).map((file) => ({ ...file, unit }))
}

/** Whether a file is one that editors, desktops, git, package managers or windrose itself leave beside others. */
export function isLitter(name: string): boolean {
  return LITTER.test(name)
}

const LITTER =
  /^(\.(DS_Store|git|gitignore|gitkeep|directory|idea|vscode|setup|windrose-.*|[_#].*|.*\.sw[a-p]|~lock\..*)|Thumbs\.db|[Dd]esktop\.ini|__MACOSX|#.*#|.*~|.*:Zone\.Identifier|.*\.(bak|orig|rej|incoming|dpkg-\w+))$/

/** The files below `top`, with their paths in `dir`. Throws a CommandFailure. */
export function listFolderFiles(dir: string, top: string): Omit<FolderFile, 'unit'>[] {
  const files: Omit<FolderFile, 'unit'>[] = []
  let entries = 0
  // Links are followed, as scp does. The limit ends a circle.
  const visit = (path: string): void => {
    const source = join(dir, path)
    const { files: filesMax, megabytes } = FOLDER_LIMITS
    if (++entries > filesMax)
      throw new CommandFailure(`${join(dir, top)} has more than ${filesMax} files: copy the others by hand`)
    const info = statSync(source, { throwIfNoEntry: false })
    if (info?.isDirectory()) {
      for (const name of readdirSync(source).sort()) if (!isLitter(name)) visit(`${path}/${name}`)
    } else if (info?.isFile() && info.size <= megabytes * 2 ** 20) {
      files.push({ source, path, isExecutable: (info.mode & 0o100) !== 0 })
    } else throw new CommandFailure(`cannot install ${source}: expected a regular file of at most ${megabytes} MiB`)
  }
  visit(top)
  return files
}

function notAMachine(dir: string): CommandFailure {
  const inner = existsSync(join(dir, 'operator')) ? readdirSync(dir) : []
  const machines = inner.filter((name) => existsSync(join(dir, name, 'windrose')))
  return new CommandFailure(
    machines.length > 0
      ? `${dir} has the secrets of all machines: copy only one of ${formatList(machines)} to this machine, and name that`
      : `${dir} is not the folder of a machine: expected ${OWN_FILE} with health.name, or ${AGENT_FILE}, as "windrose init --servers" writes them`,
  )
}

/** Where a machine's folder has the file for a path below /etc. */
export function folderFileOf(dir: string, path: string): string {
  return join(dir, path === AGENT_PATH ? AGENT_FILE : path)
}
