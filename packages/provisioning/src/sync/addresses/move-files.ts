import { join } from 'node:path'
import { type AddressChange, WITH_ADDRESSES } from '../../folder/address-change.ts'
import { FileEdits } from '../../folder/edits/edits.ts'
import { OWN_FILE } from '../../folder/layout.ts'
import { writeProgress } from '../../folder/machine-progress.ts'
import { digestsOf, fetchFiles } from '../../remote/transfer.ts'
import { compareFiles } from '../files/compare-files.ts'
import { RESTART_STORE, replaceFiles, restartCommand } from '../files/replace-files.ts'
import type { SeenMachine } from '../survey.ts'
import { keepListening, listMovedFiles } from './list-moved-files.ts'

/** Gives a machine the files with the new addresses, and restarts what reads them. Rejects with a CommandFailure. */
export async function moveFiles(machine: SeenMachine, changes: readonly AddressChange[]): Promise<void> {
  const { member, folder, state } = machine
  // An earlier step may have told the machine of another member.
  const files = listMovedFiles(
    machine,
    changes,
    new Map([...state.files, ...(await fetchFiles(state.shell, WITH_ADDRESSES))]),
  )
  const edits = new FileEdits()
  edits.change(join(folder, OWN_FILE), (text) => keepListening(machine, text, text))
  const { agreed, unclear } = compareFiles(machine)
  // A file that was edited on the machine must not look like one that the folder may replace.
  writeProgress(folder, {
    agreed,
    sent: digestsOf(new Map(files.entries().filter(([path]) => !unclear.includes(path)))),
  })
  const isOfStore = files.keys().some((path) => path.startsWith('redis/'))
  edits.write()
  await replaceFiles(machine, files, { commands: [...(isOfStore ? [RESTART_STORE] : []), restartCommand(member)] })
}
