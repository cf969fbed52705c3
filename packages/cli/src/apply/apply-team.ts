import { dirname } from 'node:path'
import { confirm, ExitCode, print, printJson, printNote, progress } from '@windrose/terminal'
import type { ControlClient } from '../client/control-client.ts'
import { askTeamPlan, packTeamFiles, teamFileNamer } from '../plan/ask-plan.ts'
import { planText } from '../plan/plan-text.ts'
import type { APPLY } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { followBase, originOf, refuseStalePull } from './refuse-undoing.ts'
import { admitPlan, checkFleet, refuseFailingChecks, runRollout } from './run-rollout.ts'

/** `windrose apply FILE` for a team. Returns the exit code. */
export async function applyTeam(client: ControlClient, input: InputOf<typeof APPLY>, team: string): Promise<ExitCode> {
  const { file, allowUnserved, keepNames } = input
  const files = packTeamFiles(file)
  const fleet = await checkFleet(client, { team })
  progress('planning')
  const plan = await askTeamPlan(client, file, team, files)
  ;(input.json ? printNote : print)(planText(plan))
  const base = followBase(dirname(file), fleet, team)
  const inForce = fleet.rollouts.find(({ id }) => id === fleet.head)
  if (
    inForce !== undefined &&
    fleet.settled &&
    plan.before.revision === plan.after.revision &&
    fleet.lost?.length === 0
  ) {
    base?.advance(inForce)
    if (input.json) printJson({ plan, notApplied: [], rollout: null })
    else print('nothing to apply: the servers have these files')
    return ExitCode.done
  }
  if (base !== undefined && plan.changed && !input.force) refuseStalePull(file, base, fleet)
  refuseFailingChecks(plan, input)
  await confirm('Apply this to all servers?', input)
  const request = {
    team,
    files,
    ...admitPlan(plan, fleet, {}),
    allowUnserved,
    keepNames,
    parent: fleet.head,
    origin: originOf(file),
    failIfAborted: false,
  }
  const options = { ...input, nameFile: teamFileNamer(file), ...(base && { onDone: base.advance }) }
  return runRollout(client, 'PUT /api/v1/teams/{team}/files', request, options, { plan, notApplied: [] })
}
