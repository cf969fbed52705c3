import { formatList } from '@windrose/text'
import type { MemberMove } from '../folder/changes/change-settings.ts'
import { type FleetMember, machineOf } from '../folder/member.ts'
import type { FolderMember } from '../folder/read-folder.ts'
import type { FileUpdate, MembershipUpdate, TokenUpdate } from './pending-work.ts'

/** One step of a change to the fleet. A person follows its text and its lines, and `fleet sync` does its task. */
export interface FleetStep {
  /** Its first line says what the step does. Where there is a task, the other lines help to do it by hand. */
  readonly text: string
  /** The commands to type, or the records to paste. */
  readonly lines: readonly string[]
  /** Undefined for what only the user can do. */
  readonly task?: Task | undefined
  /** Whether the user must do it before `fleet sync` begins. */
  readonly isPreparation?: boolean
}

/** What `fleet sync` does for a step. It is done on each of its machines in turn. */
export type Task = { readonly machines: readonly FolderMember[] } & (
  | { readonly kind: 'set up' | 'install' | 'start' | 'restart' | 'stop' | 'stop store' }
  | { readonly kind: 'reach' | 'await' | 'confirm' | 'move' }
  | { readonly kind: 'publish addresses'; readonly reason: string }
  | { readonly kind: 'add authority' | 'renew store' | 'renew api' | 'drop authority' }
  | { readonly kind: 'tell'; readonly membershipUpdate: MembershipUpdate }
  | { readonly kind: 'update'; readonly update: FileUpdate }
  | { readonly kind: 'tokens'; readonly update: TokenUpdate }
  | { readonly kind: 'publish'; readonly moves: readonly MemberMove[]; readonly reason: string }
)

/** The file name that example commands use for the Debian package. */
export const PACKAGE = 'windrose.deb'

/** A step for the user. */
export function step(text: string, ...lines: readonly string[]): FleetStep {
  return { text, lines }
}

/** Returns the step for a task, or none if the task has no machine. */
export function stepFor(task: Task, text: string, lines: readonly string[] = []): FleetStep[] {
  return task.machines.length === 0 ? [] : [{ text, lines, task }]
}

/** Lists the names of machines in a phrase. */
export function formatMachineNames(machines: readonly FleetMember[]): string {
  return formatList(machines.map(machineOf), Infinity)
}

/** The line that runs a command on these machines, or none. */
export function onEach(machines: readonly FleetMember[], command: string, onFailure = 'break'): string[] {
  const names = machines.map(machineOf)
  if (names.length <= 1) return names.map((name) => `ssh root@${name} ${command}`)
  return [`for machine in ${names.join(' ')}; do ssh root@$machine ${command} || ${onFailure}; done`]
}

/** The numbered steps, and which of them `fleet sync` does. */
export function formatSteps(steps: readonly FleetStep[]): string {
  const numbered = steps.map(({ text, lines }, i) =>
    [`${i + 1}. ${text.replaceAll('\n', '\n   ')}`, ...lines.map((line) => `     ${line}`)].join('\n'),
  )
  const numbers = steps.flatMap(({ task }, i) => (task === undefined ? [] : `${i + 1}`))
  if (numbers.length === 0) return numbered.join('\n\n')
  const which = `${numbers.length === 1 ? 'step' : 'steps'} ${formatList(numbers, Infinity)}`
  const option = steps.some(({ task }) => task?.kind === 'set up') ? ` --package ${PACKAGE}` : ''
  return [
    ...numbered,
    `This command does ${which} for you, and reminds you of the rest:\n  windrose fleet sync${option}`,
  ].join('\n\n')
}

/** What to print in place of steps that `fleet sync` does or repeats. `file` has them all. */
export function formatNextCommand(where: string, needsPackage: boolean, file: string): string {
  return `Next${where}:
  windrose fleet sync${needsPackage ? ` --package ${PACKAGE}` : ''}

It shows its steps before it begins, and what is left for you at its end. To work without it, follow ${file}.`
}

/** What a step does, without the advice for doing it by hand. */
export function titleOf({ text }: FleetStep): string {
  return text.split('\n')[0]!.replace(/[.:]$/, '')
}

/** A step in the output of `--json`. */
export function stepBody({ text, lines, task }: FleetStep): object {
  return { text: text.replaceAll('\n', ' '), lines, bySync: task !== undefined }
}
