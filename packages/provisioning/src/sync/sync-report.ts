import { basename } from 'node:path'
import { ExitCode, formatColumns, print, printJson, printNote } from '@windrose/terminal'
import { formatCount } from '@windrose/text'
import type { Derivation } from '../folder/derived/server-folder.ts'
import { type FleetStep, formatSteps, stepBody, titleOf } from '../steps/step.ts'
import type { SyncFindings } from './findings.ts'
import type { SyncPlan } from './plan.ts'
import type { FleetMachine } from './survey.ts'

interface Output {
  readonly json?: boolean
  readonly dryRun?: boolean
}

/** Shows what was seen, and what will be done. */
export function printPlan({ members, departures, steps, findings, model }: SyncPlan, { json, dryRun }: Output): void {
  if (json && dryRun) {
    printBody(steps, findings)
    return
  }
  const show = json ? printNote : print
  const machines = [...members, ...departures.map(({ machine }) => machine)]
  show(
    formatColumns(
      ['machine', 'version', 'state'],
      machines.map((machine) => [basename(machine.folder), machine.state?.program || '-', stateOf(machine)]),
    ),
  )
  const before = steps.filter(({ isPreparation }) => isPreparation)
  if (before.length > 0)
    show(`\nBefore you go on:\n${before.map(({ text }) => text.replaceAll(/^/gm, '  ')).join('\n')}`)
  const tasks = steps.filter(({ task }) => task !== undefined)
  show(
    `\nSteps${model === undefined ? '' : ', on one machine at a time'}:\n${tasks.map((step, i) => `  ${i + 1}. ${titleOf(step)}`).join('\n')}\n`,
  )
  if (dryRun) printUsersSteps(steps)
  printFindings(findings, dryRun ? 'error' : 'warning')
}

/** Shows what is left after these steps. */
export function printOutcome(steps: readonly FleetStep[], findings: SyncFindings, { json }: Output): void {
  if (json) {
    printBody(steps, findings)
    return
  }
  const done = steps.filter(({ task }) => task !== undefined).length
  const { differences } = findings
  const differing =
    differences === 0 ? '' : `, but ${formatCount(differences, 'file')} ${differences === 1 ? 'differs' : 'differ'}`
  if (done > 0) print('')
  printUsersSteps(steps)
  printFindings(findings, 'error')
  if (findings.obstacles.length > 0) print(`not finished: ${formatCount(done, 'step')} done`)
  else print((done > 0 ? `${formatCount(done, 'step')} done` : 'nothing to do on the machines') + differing)
}

/** Shows what `--folder-only` has done, and returns the exit code. */
export function printDerivation(derivation: Derivation, { json }: Output): ExitCode {
  const { written, errors } = derivation
  const notes = [...derivation.differences, ...derivation.notes]
  if (json) printJson({ steps: [], notes, errors, files: written })
  else {
    for (const note of notes) printNote(`note: ${note}`)
    for (const error of errors) printNote(`error: ${error}`)
    print(written.length === 0 ? 'nothing to do in the folder' : written.map((name) => `wrote ${name}`).join('\n'))
  }
  return errors.length === 0 ? ExitCode.done : ExitCode.refused
}

function stateOf({ phase, state, failure }: FleetMachine): string {
  if (phase === 'lost' || phase === 'retired') return 'removed, not contacted'
  if (phase === 'leaving') return 'leaving'
  if (failure !== undefined || state === undefined) return 'left out'
  if (state.identity === undefined) return 'not set up'
  const kinds = [...new Set(state.status?.problems.map(({ kind }) => kind))]
  return `${state.status?.ready ? 'ready' : 'set up'}${kinds.length === 0 ? '' : `, reports ${kinds.join(', ')}`}`
}

function printUsersSteps(steps: readonly FleetStep[]): void {
  const own = withoutRepeats(steps).filter(({ task, isPreparation }) => task === undefined && !isPreparation)
  if (own.length > 0) print(`Only you can do these steps:\n\n${formatSteps(own)}\n`)
}

function printFindings({ notes, obstacles }: SyncFindings, level: string): void {
  for (const note of notes) printNote(`note: ${note}`)
  for (const { message } of obstacles) printNote(`${level}: ${message}`)
}

function printBody(steps: readonly FleetStep[], { notes, obstacles }: SyncFindings): void {
  printJson({ steps: withoutRepeats(steps).map(stepBody), notes, errors: obstacles.map(({ message }) => message) })
}

/** Each look lists the user's steps again. */
function withoutRepeats(steps: readonly FleetStep[]): FleetStep[] {
  return [...new Map(steps.map((step) => [[step.text, ...step.lines].join('\n'), step])).values()]
}
