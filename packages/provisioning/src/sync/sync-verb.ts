import { CommandFailure, confirm, ExitCode, pause, progress } from '@windrose/terminal'
import { isClusterFolder } from '../clusters/cluster-folder.ts'
import { derive } from '../folder/derived/derive.ts'
import { NO_TOKEN_LIST } from '../folder/derived/token-list.ts'
import { readFolder } from '../folder/read-folder.ts'
import { syncClusters } from '../members/change-clusters.ts'
import { type Logins, withLogins } from '../remote/logins.ts'
import { readPackage } from '../remote/package.ts'
import type { FleetStep } from '../steps/step.ts'
import { isAmongChosen, readChoices } from './files/choices.ts'
import { fetchChosen, refuseUnknown } from './files/fetch-chosen.ts'
import { followPlan } from './follow-plan.ts'
import { makePlan, type SyncPlan } from './plan.ts'
import type { Permits } from './plan-members.ts'
import type { AskZones } from './resolvers.ts'
import { type FleetSurvey, surveyFleet, visitBySsh } from './survey.ts'
import { printDerivation, printOutcome, printPlan } from './sync-report.ts'
import { TaskRunner } from './task-runner.ts'
import { STEADY_MS } from './until-back.ts'

interface SyncInput extends Permits {
  readonly dir: string
  readonly package?: string
  readonly allowBrokenChain?: boolean
  readonly folderOnly?: boolean
  readonly dryRun?: boolean
  readonly yes?: boolean
  readonly json?: boolean
}

/**
 * `windrose fleet sync`. It keeps no journal: each look finds what is left to do, so a run that was interrupted needs only another one.
 * It looks again after its steps, and ends when that finds no task. Returns the exit code.
 */
export async function sync(input: SyncInput, askZones: AskZones): Promise<ExitCode> {
  if (!isClusterFolder(input.dir)) return withLogins((logins) => syncThrough(logins, input, askZones))
  await syncClusters(input)
  return ExitCode.done
}

async function syncThrough(logins: Logins, input: SyncInput, askZones: AskZones): Promise<ExitCode> {
  const fleet = readFolder(input.dir)
  const choices = readChoices(input.dir, input)
  const removal = { isRemoved: (name: string) => isAmongChosen(choices.remove, name), dryRun: input.dryRun }
  if (input.folderOnly) return printDerivation(derive(fleet, removal), input)
  if (fleet.isTrial)
    throw new CommandFailure(`${input.dir} is a trial on this computer, without machines: follow its NEXT-STEPS.txt`)
  const offered = input.package === undefined ? undefined : readPackage(input.package)
  const passed: FleetStep[] = []
  const survey = (): Promise<FleetSurvey> => surveyFleet(fleet, visitBySsh(logins, offered))
  if (Object.values(choices).flat().length > 0) {
    const seen = await survey()
    refuseUnknown(seen, choices)
    if (!input.dryRun) await fetchChosen(seen, choices.fetch)
  }
  // Each look leaves out the tokens that the servers have revoked.
  const derivation = derive(fleet, { ...removal, found: NO_TOKEN_LIST })
  const surveyAndPlan = async (retries = input.dryRun ? 0 : 2): Promise<SyncPlan> => {
    progress('looking at the machines')
    const plan = await makePlan(await survey(), { ...input, ...choices }, askZones)
    for (const note of derivation.differences) plan.findings.differ(1, note)
    plan.findings.notes.push(...derivation.notes)
    for (const error of derivation.errors) plan.findings.block(error)
    // An interrupted run may have restarted a machine a moment ago.
    const mayHeal = retries > 0 && plan.findings.unwell.length > 0 && !hasTasks(plan)
    return mayHeal ? pause(STEADY_MS).then(() => surveyAndPlan(retries - 1)) : plan
  }
  for (let round = 0; ; round++) {
    const plan = await surveyAndPlan()
    const { steps, findings } = plan
    if (!hasTasks(plan)) {
      printOutcome([...passed, ...steps], findings, input)
      // Last, so that an interruption does not lose the user's steps.
      if (!input.dryRun) plan.remember()
      return findings.exitCode
    }
    printPlan(plan, input)
    if (input.dryRun) return findings.exitCode
    if (round === 0) await confirm('Go on?', input)
    const refusal = round === 0 ? undefined : await refuseRound(round, input)
    const failures = refusal
      ? [new CommandFailure(refusal)]
      : await followPlan(plan, new TaskRunner(plan, offered, input.allowBrokenChain), passed)
    if (failures.length === 0) continue
    findings.obstacles.push(...failures)
    printOutcome(passed, findings, input)
    return findings.exitCode
  }
}

function hasTasks({ steps }: SyncPlan): boolean {
  return steps.some(({ task }) => task !== undefined)
}

/** Some steps become due only when others are done, such as an upgrade after a repair. */
const ROUNDS_MAX = 4

/** Why a further round of steps is not done. */
export async function refuseRound(round: number, input: SyncInput): Promise<string | undefined> {
  if (round >= ROUNDS_MAX) return 'these steps keep coming back. Does another tool manage the machines?'
  return confirm('These steps are due now. Go on?', input).then(
    () => undefined,
    () => 'cancelled; the earlier steps are done',
  )
}
