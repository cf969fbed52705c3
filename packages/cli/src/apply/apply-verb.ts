import { outlineFile, type PackedFolder, packFolder } from '@windrose/config'
import { pulledContentOf } from '@windrose/provisioning'
import {
  CommandFailure,
  confirm,
  ExitCode,
  print,
  printJson,
  printNote,
  progress,
  readTextFile,
  reportProblems,
} from '@windrose/terminal'
import { formatCount } from '@windrose/text'
import { clientOf } from '../client/api-options.ts'
import { chooseTeam } from '../client/choose-team.ts'
import { compareMachine } from '../config/compare-machine.ts'
import { findServerOf } from '../config/find-own-file.ts'
import { advisingTeam } from '../plan/advise-team.ts'
import { askPlan } from '../plan/ask-plan.ts'
import { FolderHistory } from '../plan/outdated-folder.ts'
import { formatPlan } from '../plan/plan-text.ts'
import { originOf, refuseUndoing } from '../plan/refuse-undoing.ts'
import type { APPLY } from '../verbs/change.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import { applyTeam } from './apply-team.ts'
import { admitPlan, checkFleet, refuseFailingChecks, runRollout } from './run-rollout.ts'

/** `windrose apply FILE`. Returns the exit code. */
export async function apply(input: InputOf<typeof APPLY>): Promise<ExitCode> {
  const client = clientOf(input)
  const team = await chooseTeam(client, input)
  if (team !== undefined) return applyTeam(client, input, team)
  const { file, allowUnserved, overrule, keepNames, allowSlips } = input
  const { revision, isUnchanged } = await advisingTeam(file, async () => pack(file))
  const outline = outlineFile(file)
  // Before the plan: the server refuses the request if another apply ends in between.
  const fleet = await checkFleet(client)
  const { head, settled, lost, rollouts } = fleet
  const { fleetFile = file, machineSettings = {} } = outline ?? {}
  const history = new FolderHistory(fleetFile, fleet)
  progress('planning')
  const plan = await advisingTeam(file, () =>
    askPlan(client, file, { overrule, since: history.since, revision, outline }),
  )
  ;(input.json ? printNote : print)(formatPlan(plan))
  const compared = await compareMachine(client, machineSettings)
  const notApplied = compared?.differing ?? Object.keys(machineSettings)
  if (notApplied.length > 0) {
    const which = compared === undefined ? 'could not be compared with' : 'differ from'
    printNote(`warning: these machine settings ${which} the server's, and are not applied: ${notApplied.join(', ')}`)
    printNote('  write them into the local configuration of each server, and run "windrose reload" there')
  }

  const pulled = pulledContentOf(readTextFile(fleetFile))
  const isApplied = rollouts.some(({ id, content }) => id === head && content !== null)
  // A pull drops empty lines, which count for the hash.
  const isSame = (isApplied && plan.before.revision === plan.after.revision) || (pulled !== undefined && !plan.changed)
  // After a split, applying what is in force says that it shall stay.
  if (settled && isSame && lost.length === 0) {
    history.advance(rollouts.find(({ id }) => id === head) ?? null)
    if (input.json) printJson({ plan, notApplied, rollout: null })
    else
      print(
        `nothing to apply: ${isApplied ? 'the servers have this revision' : 'the server has these settings in its local configuration'}`,
      )
    return ExitCode.done
  }
  // Without a comparison the token may not apply, and the server refuses it below.
  const server = compared === undefined || input.force ? undefined : findServerOf(file, compared)
  if (server !== undefined) refuseUndoing({ ...server, fleetFile, pulled }, fleet)
  else if (!input.force) history.refuseOutdated(plan)
  const admitted = admitPlan(plan, input)
  refuseFailingChecks(plan, input)
  if (!isUnchanged() && JSON.stringify(pack(file).revision) !== JSON.stringify(revision)) {
    throw new CommandFailure('not applied: the files changed while the plan was made; run the command again')
  }
  await confirm('Apply this to all servers?', input)
  const request = {
    files: revision.files,
    ...admitted,
    parent: head,
    origin: originOf(fleetFile),
    allowUnserved,
    overrule,
    keepNames,
    allowSlips,
  }
  const options = { ...input, onDone: history.advance.bind(history) }
  return runRollout(client, 'POST /api/v1/rollouts', request, options, { plan, notApplied })
}

function pack(file: string): PackedFolder {
  const packed = packFolder(file)
  if (!('problems' in packed)) return packed
  reportProblems(packed.problems)
  throw new CommandFailure(`not applied: ${formatCount(packed.problems.length, 'error')}`)
}
