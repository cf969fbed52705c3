import type { PlanBody } from '@windrose/api'
import { CommandFailure, printNote, progress } from '@windrose/terminal'
import type { ControlClient } from '../client/control-client.ts'
import type { ROLLBACK } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'

/** Asks for the plan of a rollback. Gives undefined, with a warning, if there is none: the way back must not depend on one. */
export async function askRollbackPlan(
  client: ControlClient,
  { to, overrule }: Pick<InputOf<typeof ROLLBACK>, 'to' | 'overrule'>,
  team: string | undefined,
): Promise<PlanBody | undefined> {
  progress('planning')
  try {
    if (team !== undefined)
      return await client.call('POST /api/v1/teams/{team}/rollbacks/plan', { team, to }, { timeoutMs: PLAN_MS })
    return await client.call('POST /api/v1/rollbacks/plan', { to, overrule }, { timeoutMs: PLAN_MS })
  } catch (error) {
    if (!(error instanceof CommandFailure)) throw error
    printNote(`warning: no plan of this rollback: ${error.message}`)
    return undefined
  }
}

/** Whoever rolls back is in a hurry. A plan whose probes, sources and parent zones all time out takes longer, and is given up. */
const PLAN_MS = 25_000
