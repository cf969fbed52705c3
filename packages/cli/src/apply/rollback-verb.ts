import type { ControlClient } from '../client/control-client.ts'
import { CommandFailure, type ExitCode } from '../exit-code.ts'
import { print, say } from '../output.ts'
import { confirm } from './confirm.ts'
import { planLines, rolloutTitle } from './rollout-lines.ts'
import { lookAtFleet, type RolloutWish, runRollout } from './run-rollout.ts'

/** Options of `windrose rollback`. */
export interface RollbackWish extends RolloutWish {
  /** The id of a rollout, or `files`. */
  readonly to?: string
}

/** `windrose rollback`. Returns the exit code. */
export async function rollback(client: ControlClient, wish: RollbackWish): Promise<ExitCode> {
  const { head, rollouts } = await lookAtFleet(client)
  const current = rollouts.find(({ id }) => id === head)
  if (current === undefined) throw new CommandFailure('nothing to roll back: no revision has been applied')
  const to = wish.to ?? current.parent ?? 'files'
  const earlier = rollouts.find(({ id, phase }) => id === to && phase === 'done')
  if (earlier === undefined && to !== 'files') {
    throw new CommandFailure(`no rollout ${JSON.stringify(to)} was applied: "windrose history --since 7d" lists them`)
  }
  const lines = [
    `in force: ${rolloutTitle(current)}`,
    ...planLines(current).map((line) => `  ${line}`),
    `back to:  ${earlier === undefined ? "each server's own files" : rolloutTitle(earlier)}`,
  ]
  ;(wish.json ? say : print)(lines.join('\n'))
  await confirm('Roll back all servers?', wish)
  return runRollout(client, '/api/v1/rollbacks', { to, parent: head }, wish)
}
