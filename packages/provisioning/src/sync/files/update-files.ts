import { isSetting, isZoneKey } from '../../folder/derived/sources.ts'
import { hashOctets } from '../../folder/file-content.ts'
import { OWN_FILE } from '../../folder/layout.ts'
import { readMachineFolder } from '../../folder/machine-folder.ts'
import { readProgress, writeProgress } from '../../folder/machine-progress.ts'
import { quoteForShell } from '../../remote/ssh-session.ts'
import { type CarriedFiles, fileOf, loadFiles } from '../../remote/transfer.ts'
import type { FileUpdate, TokenUpdate } from '../../steps/pending-work.ts'
import type { SeenMachine } from '../survey.ts'
import { noteSending, sourceOfCopy } from './compare-files.ts'
import { RESTART_STORE, replaceFiles, restartCommand, startCommand } from './replace-files.ts'

/**
 * A new copy of the fleet settings only permits the next `apply` to use the files that it names. So a running server gets it after
 * the other files have taken effect, and goes on with the settings in force. Files are deleted last, when that copy no longer names them.
 */
export async function updateFiles(
  machine: SeenMachine,
  { paths, removed }: FileUpdate,
  allowsBrokenChain: boolean,
): Promise<void> {
  const { member, folder, state } = machine
  const isRunning = state.status !== undefined
  const settings = isRunning ? paths.filter((path) => isSetting(sourceOfCopy(machine, path) ?? '')) : []
  const others = paths.filter((path) => !settings.includes(path))
  const reload = `windrose reload${allowsBrokenChain ? ' --allow-broken-chain' : ''}`
  const load = (some: readonly string[]): CarriedFiles => {
    const files = readMachineFolder(folder).files.filter(({ path }) => some.includes(path))
    // A checkout on Windows has lost the execute bit.
    return loadFiles(
      files.map((file) => (state.files.get(file.path)?.isExecutable ? { ...file, isExecutable: true } : file)),
    )
  }
  noteSending(machine, load(paths))
  if (others.length > 0 || !isRunning) {
    const isOfStore = (path: string): boolean => path.startsWith('redis/')
    // A takeover that fails does not say why.
    const restart = isRunning ? `{ ${restartCommand(member)} || { ${CHECK}; false; }; }` : restartCommand(member)
    const commands = [
      ...(others.some(isOfStore) ? [RESTART_STORE] : []),
      // Only a reload asks the parent zone whether the chain of trust holds with these keys.
      ...(isRunning && others.some(isZoneKey) ? [reload] : []),
      others.every((path) => isOfStore(path) || isZoneKey(path)) ? startCommand(member) : restart,
    ]
    await replaceFiles(machine, load(others), { commands, removed: isRunning ? [] : removed })
  }
  if (isRunning && settings.length + removed.length > 0) {
    // A reload fails if the settings in force need a deleted file.
    const command = removed.length > 0 ? reload : CHECK
    await replaceFiles(machine, load(settings), { commands: [command], removed })
  }
  const agreed = Object.entries(readProgress(folder).agreed).filter(([path]) => !removed.includes(path))
  writeProgress(folder, { agreed: Object.fromEntries(agreed) })
}

const CHECK = `windrose check /etc/${OWN_FILE}`

/** A server notices new tokens by itself. It would revoke one that was made since the look, so such a file stays. */
export function updateTokens(machine: SeenMachine, { path, text }: TokenUpdate): Promise<void> {
  const seen = hashOctets(machine.state.files.get(path)?.content ?? new Uint8Array())
  const guard = `[ "$(cat ${quoteForShell(`/etc/${path}`)} 2> /dev/null | sha256sum)" = '${seen}  -' ] || { echo "its tokens have changed meanwhile"; exit 1; }`
  return replaceFiles(machine, new Map([[path, fileOf(text)]]), { guard })
}
