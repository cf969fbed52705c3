import { existsSync, mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describeFileError, replaceFileSync } from '@windrose/system'
import { CommandFailure, ExitCode, printNote } from '@windrose/terminal'
import { isSetting, sharedFolderIn } from '../../folder/derived/sources.ts'
import { formatTokenList, mergeTokenLists, parseTokenList, readTokenList } from '../../folder/derived/token-list.ts'
import { fileDigest } from '../../folder/file-content.ts'
import { pathBelowEtc, TOKENS_FILE } from '../../folder/layout.ts'
import { readProgress, writeProgress } from '../../folder/machine-progress.ts'
import { isServer } from '../../folder/read-folder.ts'
import { fetchPlain, textIn } from '../../remote/transfer.ts'
import { type FleetSurvey, isSetUp, type SeenMachine } from '../survey.ts'
import { type FileChoices, isAmongChosen, isChosen, namesOfFile } from './choices.ts'
import { compareFiles, sourceOfCopy } from './compare-files.ts'

/** Throws a CommandFailure if a choice names no file, as after a slip of the pen. */
export function refuseUnknown({ fleet, members }: FleetSurvey, { send, fetch, remove }: Required<FileChoices>): void {
  const installed = members
    .filter(isSetUp)
    .flatMap((machine) => [...machine.state.hashes.keys()].flatMap((path) => namesOfFile(machine, path)))
  const isFiled = (name: string): boolean => existsSync(join(fleet.dir, name))
  const isInstalled = (name: string): boolean => installed.some((path) => isAmongChosen([name], path))
  const refuse = (option: string, name: string | undefined, why: string): void => {
    if (name !== undefined)
      throw new CommandFailure(`${option} ${name}: ${why}; no machine has changed`, ExitCode.usage)
  }
  refuse(
    '--send',
    send.find((name) => !isFiled(name)),
    'the folder has no such file',
  )
  refuse(
    '--fetch',
    fetch.find((name) => !isInstalled(name)),
    'no machine that was reached has such a file',
  )
  refuse(
    '--remove',
    remove.find((name) => !isInstalled(name)),
    'no machine that was reached has such a file',
  )
  refuse('--remove', remove.find(isFiled), 'the folder still has it, so delete it there first')
}

/**
 * Copies the chosen files of the machines into the folder. One goes to shared/ if it is from there, if the choice says so, or if all
 * servers have it. Rejects with a CommandFailure.
 */
export async function fetchChosen({ fleet: { dir }, members }: FleetSurvey, chosen: readonly string[]): Promise<void> {
  const seen = members.filter(isSetUp)
  const servers = members.filter(({ member }) => isServer(member))
  const written = new Set<string>()
  const write = (name: string, content: Uint8Array | string, isExecutable = false): void => {
    if (written.has(name)) return
    try {
      mkdirSync(dirname(join(dir, name)), { recursive: true })
      replaceFileSync(join(dir, name), content, { mode: isExecutable ? 0o700 : 0o600 })
    } catch (error) {
      throw new CommandFailure(`cannot write ${join(dir, name)}: ${describeFileError(error)}`)
    }
    written.add(name)
    printNote(`wrote ${name}`)
  }
  for (const machine of seen) {
    const { folder, state } = machine
    const { unclear, extra } = compareFiles(machine)
    const paths = [...unclear, ...extra].filter((path) => isChosen(chosen, machine, path))
    const agreed = { ...readProgress(folder).agreed }
    for (const [path, { content, isExecutable }] of paths.length === 0 ? [] : await fetchPlain(state.shell, paths)) {
      const [own, shared] = namesOfFile(machine, path)
      const source = sourceOfCopy(machine, path)
      const isOnAll =
        servers.length > 1 && servers.every((server) => server.state?.hashes.get(path) === state.hashes.get(path))
      const isShared =
        source === undefined
          ? extra.includes(path) && (isOnAll || isAmongChosen(chosen, shared ?? ''))
          : !isSetting(source)
      if (isShared && shared !== undefined) write(shared, content, isExecutable)
      write(own!, content, isExecutable)
      agreed[path] = fileDigest(content)
    }
    writeProgress(folder, { agreed })
    fetchTokens(dir, machine, chosen, write)
  }
}

function fetchTokens(
  dir: string,
  machine: SeenMachine,
  chosen: readonly string[],
  write: (name: string, text: string) => void,
): void {
  const path = pathBelowEtc(machine.state.settings.control?.tokens)
  if (path === undefined || !isChosen(chosen, machine, path)) return
  const installed = parseTokenList(`/etc/${path} on ${machine.name}`, textIn(machine.state.files, path))
  for (const name of [`${sharedFolderIn(dir)}/${TOKENS_FILE}`, `${machine.name}/${path}`])
    write(name, formatTokenList(mergeTokenLists([installed, readTokenList(join(dir, name))])))
}
