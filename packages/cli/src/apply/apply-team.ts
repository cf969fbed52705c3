import { confirm, ExitCode, print, printJson, printNote, progress } from '@windrose/terminal'
import type { ControlClient } from '../client/control-client.ts'
import { askTeamPlan, packTeamFiles, teamFileNamer } from '../plan/ask-plan.ts'
import { FolderHistory } from '../plan/outdated-folder.ts'
import { formatPlan } from '../plan/plan-text.ts'
import { originOf } from '../plan/refuse-undoing.ts'
import type { APPLY } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { admitPlan, checkFleet, refuseFailingChecks, runRollout } from './run-rollout.ts'

/** `windrose apply FILE` for a team. Returns the exit code. */
export async function applyTeam(client: ControlClient, input: InputOf<typeof APPLY>, team: string): Promise<ExitCode> {
  const { file, allowUnserved, keepNames, allowSlips } = input
  const files = packTeamFiles(file)
  const fleet = await checkFleet(client, { team })
  const history = new FolderHistory(file, fleet, team)
  progress('planning')
  const plan = await askTeamPlan(client, file, team, files, history.since)
  ;(input.json ? printNote : print)(formatPlan(plan))
  const inForce = fleet.rollouts.find(({ id }) => id === fleet.head)
  if (
    inForce !== undefined &&
    fleet.settled &&
    plan.before.revision === plan.after.revision &&
    fleet.lost.length === 0
  ) {
    history.advance(inForce)
    if (input.json) printJson({ plan, notApplied: [], rollout: null })
    else print('nothing to apply: the servers have these files')
    return ExitCode.done
  }
  if (!input.force) history.refuseOutdated(plan)
  refuseFailingChecks(plan, input)
  await confirm('Apply this to all servers?', input)
  const request = {
    team,
    files,
    ...admitPlan(plan, {}),
    allowUnserved,
    keepNames,
    allowSlips,
    parent: fleet.head,
    origin: originOf(file),
    failIfAborted: false,
  }
  const options = { ...input, nameFile: teamFileNamer(file), onDone: history.advance.bind(history) }
  return runRollout(client, 'PUT /api/v1/teams/{team}/files', request, options, { plan, notApplied: [] })
}
