import { CommandFailure, confirm, type ExitCode, print, printNote } from '@windrose/terminal'
import { clientOf } from '../client/api-options.ts'
import { chooseTeam } from '../client/choose-team.ts'
import { formatPlan } from '../plan/plan-text.ts'
import { formatRolloutTitle, planLines } from '../rollouts/rollout-lines.ts'
import type { ROLLBACK } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { askRollbackPlan } from './rollback-plan.ts'
import { admitPlan, checkFleet, isRolloutRunning, runRollout } from './run-rollout.ts'

/** `windrose rollback`. Returns the exit code. */
export async function rollback(input: InputOf<typeof ROLLBACK>): Promise<ExitCode> {
  const client = clientOf(input)
  const { to, overrule } = input
  const team = await chooseTeam(client, input)
  const fleet = await checkFleet(client, { mayRun: true, team })
  const { head, rollouts } = fleet
  const running = rollouts.find(isRolloutRunning)
  const current = running ?? rollouts.find(({ id }) => id === head)
  if (current === undefined) {
    const ofPlatform = fleet.heads === undefined ? '' : " by the platform. For a team's files, add --team TEAM"
    throw new CommandFailure(
      `nothing to roll back: no revision has been applied${team === undefined ? ofPlatform : ` by team ${team}`}`,
    )
  }
  const target = to ?? current.parent ?? 'files'
  const earlier = rollouts.find(({ id, phase }) => id === target && (phase === 'done' || phase === 'lost'))
  // The revision in force has a team's previous files, whatever the ledger has forgotten.
  if (earlier === undefined && (team === undefined ? target !== 'files' : to !== undefined)) {
    throw new CommandFailure(
      `no rollout ${JSON.stringify(target)} was applied: "windrose history --since 7d" lists them`,
    )
  }
  const rereads = to === 'files' && rollouts.some((rollout) => rollout.id === head && rollout.content !== null)
  const files = `each server's local configuration, as ${rereads ? 'it is now' : 'that server last served it'}`
  const before = team === undefined ? files : `the files that team ${team} had before`
  const back = earlier === undefined ? before : formatRolloutTitle(earlier)
  const isJoined = running?.kind === 'rollback' && to === undefined
  const show = input.json ? printNote : print
  const state = running === undefined ? 'in force:' : 'running: '
  show(
    `${state} ${formatRolloutTitle(current)}\n${isJoined ? 'it is a rollback already, and goes on' : `back to:  ${back}`}`,
  )
  // A running rollout is ended at once: its servers may be doing harm, and differ in what they serve.
  const plan = running === undefined ? await askRollbackPlan(client, input, team) : undefined
  if (plan !== undefined) show(`\n${formatPlan({ ...plan, after: { ...plan.after, file: 'the rollback' } })}`)
  else if (!isJoined && to === undefined && current.plan !== '') {
    show(['it undoes what was planned as:', ...planLines(current).map((line) => `    ${line}`)].join('\n'))
  }
  const admitted = admitPlan(plan, team === undefined ? input : {})
  await confirm('Roll back all servers?', input)
  const isEnded = running !== undefined && !isJoined
  const request = { to, parent: head, ...admitted, running: running?.id ?? null }
  const options = { ...input, ends: isEnded ? running.id : undefined, hasPlan: plan !== undefined }
  const more = { plan: plan ?? null }
  if (team !== undefined)
    return runRollout(client, 'POST /api/v1/teams/{team}/rollbacks', { ...request, team }, options, more)
  return runRollout(client, 'POST /api/v1/rollbacks', { ...request, overrule }, options, more)
}
