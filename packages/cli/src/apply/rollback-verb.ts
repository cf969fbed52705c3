import { clientOf } from '../client/api-options.ts'
import { CommandFailure, type ExitCode } from '../exit-code.ts'
import { print, printNote } from '../output.ts'
import type { ROLLBACK } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { planLines, rolloutTitle } from './rollout-lines.ts'
import { checkFleet, confirm, runRollout } from './run-rollout.ts'

/** `windrose rollback`. Returns the exit code. */
export async function rollback(input: InputOf<typeof ROLLBACK>): Promise<ExitCode> {
  const client = clientOf(input)
  const { head, rollouts } = await checkFleet(client)
  const current = rollouts.find(({ id }) => id === head)
  if (current === undefined) throw new CommandFailure('nothing to roll back: no revision has been applied')
  const to = input.to ?? current.parent ?? 'files'
  const earlier = rollouts.find(({ id, phase }) => id === to && phase === 'done')
  if (earlier === undefined && to !== 'files') {
    throw new CommandFailure(`no rollout ${JSON.stringify(to)} was applied: "windrose history --since 7d" lists them`)
  }
  const lines = [
    `in force: ${rolloutTitle(current)}`,
    ...planLines(current).map((line) => `  ${line}`),
    `back to:  ${earlier === undefined ? "each server's own files" : rolloutTitle(earlier)}`,
  ]
  ;(input.json ? printNote : print)(lines.join('\n'))
  await confirm('Roll back all servers?', input)
  return runRollout(client, 'POST /api/v1/rollbacks', { to, parent: head }, input)
}
