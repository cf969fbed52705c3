import { readFileSync } from 'node:fs'
import { digestOf } from '../folder/file-content.ts'
import { KEY_FILE } from '../folder/layout.ts'
import { writeProgress } from '../folder/machine-progress.ts'
import { REMOVED_FILE } from '../folder/removed-keys.ts'
import { digestsOf, type Files } from '../remote/transfer.ts'
import { comparedFiles, type SeenMachine } from './survey.ts'

/** How the files of a machine's folder differ from the machine's. Paths are those below /etc. */
export interface Comparison {
  /** Edited in the folder alone. */
  readonly edited: readonly string[]
  /** Edited in both, or never compared before. */
  readonly unclear: readonly string[]
  /** The next value of `Progress.agreed`. */
  readonly agreed: Readonly<Record<string, string>>
}

/**
 * Compares each file with the one that this very folder had at its last sync. The record of `setup` on the machine would not do: after
 * a colleague's change, the file of an outdated folder would look like an edit.
 */
export function compareFiles(machine: SeenMachine): Comparison {
  const [edited, unclear, agreed] = [[] as string[], [] as string[], { ...machine.agreed }]
  const isFirst = Object.keys(agreed).length === 0
  for (const { source, path } of comparedFiles(machine)) {
    // Only `fleet trust` and `fleet distrust` change these.
    if (path === KEY_FILE || path === REMOVED_FILE) continue
    const installed = machine.sight.files.get(path)
    const [ours, theirs] = [digestOf(readFileSync(source)), installed && digestOf(installed.content)]
    if (theirs !== undefined && theirs === machine.sent[path]) agreed[path] = theirs
    const last = agreed[path]
    if (ours === theirs || isFirst) agreed[path] = ours
    if (ours !== theirs && ours !== last) (theirs === last && !isFirst ? edited : unclear).push(path)
  }
  return { edited, unclear, agreed }
}

/** Call it before edited files are sent. If one does harm and stops the run, the operator can take it back in the folder. */
export function noteSending(machine: SeenMachine, files: Files): void {
  writeProgress(machine.folder, { agreed: compareFiles(machine).agreed, sent: digestsOf(files) })
}
