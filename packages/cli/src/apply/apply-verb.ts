import { packRevision, type RevisionFiles } from '@windrose/config'
import { printCount } from '@windrose/text'
import { reportProblems } from '../check/report-problems.ts'
import { clientOf } from '../client/api-options.ts'
import { CommandFailure, ExitCode } from '../exit-code.ts'
import { print, printJson, printNote } from '../output.ts'
import { askPlan } from '../plan/ask-plan.ts'
import { planSummary, planText } from '../plan/plan-text.ts'
import { progress } from '../progress/progress.ts'
import type { APPLY } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { checkFleet, confirm, runRollout } from './run-rollout.ts'

/** `windrose apply FILE`. Returns the exit code. */
export async function apply(input: InputOf<typeof APPLY>): Promise<ExitCode> {
  const client = clientOf(input)
  const { file } = input
  const revision = await pack(file)
  // Before the plan: the server refuses the request if another apply ends in between.
  const { head, settled, rollouts } = await checkFleet(client)
  progress('planning')
  const plan = await askPlan(client, file)
  ;(input.json ? printNote : print)(planText(plan))

  const isApplied = rollouts.some(({ id, content }) => id === head && content !== null)
  if (isApplied && settled && plan.before.revision === plan.after.revision) {
    if (input.json) printJson({ plan, rollout: null })
    else print('nothing to apply: the servers have this revision')
    return ExitCode.done
  }
  if (plan.failingChecks > 0 && !input.allowFailingChecks) {
    const failed = `${printCount(plan.failingChecks, 'probe')} of new or changed checks failed`
    throw new CommandFailure(`not applied: ${failed}; correct them, or add --allow-failing-checks`)
  }
  if (JSON.stringify(await pack(file)) !== JSON.stringify(revision)) {
    throw new CommandFailure('not applied: the files changed while the plan was made; run the command again')
  }
  await confirm('Apply this to all servers?', input)
  const request = { ...revision, parent: head, plan: planSummary(plan).join('\n').slice(0, PLAN_MAX) }
  return runRollout(client, 'POST /api/v1/rollouts', request, input, { plan })
}

const PLAN_MAX = 4000

async function pack(file: string): Promise<RevisionFiles> {
  const revision = await packRevision(file)
  if (!('problems' in revision)) return revision
  reportProblems(revision.problems)
  throw new CommandFailure(`not applied: ${printCount(revision.problems.length, 'error')}`)
}
