import { resolve } from 'node:path'
import { print, printJson } from '@windrose/terminal'
import { MEMBERS_FILE } from '../folder/members-file.ts'
import type { FleetFolder } from '../folder/read-folder.ts'
import { type FleetStep, formatNextCommand, formatSteps, stepBody } from './step.ts'

interface Done {
  readonly headline: string
  readonly written: readonly string[]
  readonly changed: readonly string[]
  readonly steps: readonly FleetStep[]
  /** What the verb could not know, in sentences. */
  readonly assumptions?: readonly string[]
  /** The file that has the steps, and those of them that `fleet sync` does not repeat. */
  readonly filed?: { readonly file: string; readonly hints: readonly FleetStep[] }
}

/** Prints what a verb has done to the folder, and the steps that follow. */
export function printVerbResult(
  { dir, isTrial }: FleetFolder,
  isJson: boolean | undefined,
  { headline, written, changed, steps, filed, assumptions = [] }: Done,
): void {
  if (isJson) {
    printJson({
      files: written,
      changed,
      assumptions,
      steps: steps.map(stepBody),
    })
    return
  }
  print(changed.length === 0 ? headline : `${headline}, and changed:\n${changed.map((file) => `  ${file}`).join('\n')}`)
  if (assumptions.length > 0)
    print(`\nAssumed, and now recorded in ${MEMBERS_FILE}:\n${assumptions.map((text) => `  ${text}`).join('\n')}`)
  const where = resolve(dir) === process.cwd() ? '' : `, in ${dir}`
  if (filed === undefined || isTrial) {
    print(`\nNext steps${where}:\n\n${formatSteps(steps)}`)
    return
  }
  for (const { text } of filed.hints) print(`\n${text}`)
  print(
    `\n${formatNextCommand(
      where,
      steps.some(({ task }) => task?.kind === 'set up'),
      filed.file,
    )}`,
  )
}
