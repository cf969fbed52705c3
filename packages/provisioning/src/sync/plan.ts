import { join } from 'node:path'
import { asFailure } from '@windrose/terminal'
import { formatList } from '@windrose/text'
import type { MemberMove, PublishedMove } from '../folder/changes/change-settings.ts'
import { derive } from '../folder/derived/derive.ts'
import type { TokenList } from '../folder/derived/token-list.ts'
import { takesRevisions } from '../folder/edits/edits.ts'
import { FLEET_FOLDER } from '../folder/layout.ts'
import { writeProgress } from '../folder/machine-progress.ts'
import { type FleetMember, machineOf } from '../folder/member.ts'
import { type FolderServer, fleetMembers, isServer } from '../folder/read-folder.ts'
import { FLEET_FILE } from '../folder/revision/pulled-header.ts'
import { listSteps } from '../steps/list-steps.ts'
import type { Readdressing } from '../steps/pending-work.ts'
import type { FleetStep } from '../steps/step.ts'
import { CATCH_UP, endRenewalStep, TELL_CLIENTS } from '../steps/upkeep-steps.ts'
import { planAddresses } from './addresses/plan-addresses.ts'
import { compareFiles } from './files/compare-files.ts'
import { planTokens, type TokenPlan } from './files/plan-tokens.ts'
import { SyncFindings } from './findings.ts'
import { guardLastServer } from './last-server.ts'
import { type MemberPlan, type Permits, planMembers } from './plan-members.ts'
import { planUpkeep } from './plan-upkeep.ts'
import { AuthorityChange } from './renewal.ts'
import type { AskZones } from './resolvers.ts'
import { editRevision, fetchRevision, isInForce } from './revision.ts'
import type { FleetSurvey } from './survey.ts'

/** What one look at the fleet has found to do. */
export interface SyncPlan extends FleetSurvey, MemberPlan {
  readonly steps: readonly FleetStep[]
  readonly findings: SyncFindings
  readonly readdressing: Readdressing
  readonly authority: AuthorityChange | undefined
  /** What the running servers add to the tokens of the folder. */
  readonly foundTokens: TokenList
  /** All members after the steps, also those without a folder. */
  readonly staying: readonly FleetMember[]
  /** Writes into the folder what is finished. It is for a plan without tasks. */
  remember(): void
}

/** Plans the steps that bring the machines to what the folder records. It changes nothing. */
export async function makePlan(survey: FleetSurvey, permits: Permits, askZones: AskZones): Promise<SyncPlan> {
  const { fleet } = survey
  const findings = new SyncFindings()
  const authority = AuthorityChange.of(fleet.dir)
  const context = { ...permits, fleet, findings, authority, askZones }
  const plan = await planMembers(survey, context)
  const mayRestart = guardLastServer(plan, context)
  const readdressing = await planAddresses(plan, context, mayRestart)
  const { renewalState, needingOld, ...upkeep } = planUpkeep(plan, {
    ...context,
    moving: readdressing.machines,
    mayRestart,
  })
  const { model, bare, departures } = plan
  const staying = [...fleetMembers(fleet), ...plan.unknown]
  const moves = await findMoves(plan, fleet.zone, staying, findings).catch((error: unknown) => {
    findings.block(`the zones stay as they are: on ${model!.name}, ${asFailure(error).message}`)
    return []
  })
  const tokens = planTokens(fleet.dir, plan.serving, context)
  if (!moves.some(({ needsApply }) => needsApply) && readdressing.publishers.length === 0)
    await noteUnapplied(fleet.dir, plan, findings)
  const founders = [
    ...bare.filter(({ phase }) => phase !== 'joining'),
    ...plan.running.filter(({ phase }) => phase === 'founding'),
  ]
  const steps = listSteps(fleet, {
    ...upkeep,
    model: model?.member as FolderServer | undefined,
    bare: bare.map(({ member }) => member),
    isFounding: founders.some(({ member }) => isServer(member)),
    unknown: plan.unknown,
    trusted: plan.trusted,
    leaving: departures.flatMap(({ leaving }) => leaving ?? []),
    moves,
    readdressing,
    mayRestart: (member) => mayRestart({ member }),
    tokens: tokens.updates,
    lacksRevisions: !takesRevisions(model?.state.settings ?? {}),
  })
  if (renewalState === 'awaits clients') steps.push(TELL_CLIENTS)
  if (renewalState === 'done') steps.push(endRenewalStep(needingOld))
  const startsFromFolder = fleet.sharesNothing ? model !== undefined : model === undefined && departures.length > 0
  if (startsFromFolder && bare.some(({ member }) => isServer(member))) steps.unshift(CATCH_UP)
  const remember = (): void => {
    // While something is wrong, the next run must look at the zones again.
    rememberProgress(survey, plan, findings.obstacles.length === 0 ? moves : [], tokens)
    if (findings.obstacles.length === 0)
      for (const { folder } of survey.members) writeProgress(folder, { moving: undefined })
    else if (readdressing.isPublished)
      for (const { member, ...moving } of readdressing.changes)
        writeProgress(join(fleet.dir, machineOf(member)), { moving: { ...moving, isPublished: true } })
    derive(fleet, { found: tokens.found })
    if (renewalState === 'done') authority?.finish(needingOld.length > 0)
  }
  return { ...survey, ...plan, steps, findings, readdressing, authority, foundTokens: tokens.found, staying, remember }
}

async function findMoves(
  { running, bare, departures, model }: MemberPlan,
  zone: string,
  staying: readonly FleetMember[],
  findings: SyncFindings,
): Promise<readonly PublishedMove[]> {
  const joining = [...running, ...bare].filter(({ phase }) => phase === 'joining')
  const leaving = departures.filter(
    ({ machine: { name, phase }, isReplaced }) =>
      phase !== 'retired' && (!isReplaced || joining.some((machine) => machine.name === name)),
  )
  const moves: MemberMove[] = [
    ...joining.map(({ member }) => ({ member, isJoining: true })),
    ...leaving.map(({ machine: { member } }) => ({ member, isJoining: false })),
  ]
  if (model === undefined || moves.length === 0) return []
  const edited = editRevision(await fetchRevision(model.state.shell), zone, moves, staying)
  for (const { member, files } of edited.remnants) {
    findings.block(
      `${member.name} still has an NS record in ${formatList(files)}, because sync edits no included file or zone. Correct the name servers there and in the parents, and apply that`,
    )
  }
  return edited.moves.map((move) => {
    const departure = leaving.find(({ machine }) => machine.member === move.member)
    const isForgotten = departure?.machine.forgottenAt !== undefined
    return { ...move, zones: departure?.memory?.parents ?? (isForgotten ? [] : move.zones) }
  })
}

/** A running server does not get gslb/ from this command. */
async function noteUnapplied(dir: string, { model }: MemberPlan, findings: SyncFindings): Promise<void> {
  if (model === undefined || !takesRevisions(model.state.settings)) return
  const revision = await fetchRevision(model.state.shell).catch(asFailure)
  if (!('texts' in revision) || isInForce(dir, revision)) return
  findings.differ(
    1,
    `${FLEET_FOLDER}/ differs from the configuration in force. If a colleague has applied a change, run "windrose config pull ${FLEET_FOLDER}". If you have edited it, run "windrose apply ${FLEET_FOLDER}/${FLEET_FILE}"`,
  )
}

/** A machine has joined or left when the zones and all members know it. */
function rememberProgress(
  { members }: FleetSurvey,
  { running, departures }: MemberPlan,
  moves: readonly PublishedMove[],
  tokens: TokenPlan,
): void {
  const isKnown = (member: FleetMember): boolean => moves.some((move) => move.member === member)
  for (const machine of running) {
    const { member, folder, phase } = machine
    writeProgress(folder, {
      agreed: { ...compareFiles(machine).agreed, ...tokens.agreed.get(machine) },
      sent: {},
      earlier: [],
      phase: phase === 'joining' && !isKnown(member) ? phase : undefined,
    })
  }
  for (const { machine, leaving, memory, isReplaced } of departures) {
    const isOver =
      isKnown(machine.member) ||
      (isReplaced && !members.some(({ name, phase }) => name === machine.name && phase === 'joining'))
    writeProgress(machine.folder, {
      phase: leaving !== undefined && isOver ? 'retired' : machine.phase,
      ...(memory && { forgottenAt: memory.forgottenAt }),
    })
  }
}
