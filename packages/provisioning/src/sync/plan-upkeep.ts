import { formatBuild } from '@windrose/api'
import { withoutPassword } from '@windrose/system'
import { formatFirst, formatList } from '@windrose/text'
import { machineOf } from '../folder/member.ts'
import { type FleetFolder, type FolderMember, isServer } from '../folder/read-folder.ts'
import { unitsOf } from '../remote/inspect-machine.ts'
import { NO_WORK, type PendingWork, type Renewal } from '../steps/pending-work.ts'
import { planFileUpdate } from './files/plan-files.ts'
import type { SyncFindings } from './findings.ts'
import type { MemberPlan, Permits } from './plan-members.ts'
import { type AuthorityChange, keepsCertificateElsewhere } from './renewal.ts'
import type { FleetMachine, SeenMachine } from './survey.ts'

interface Context extends Permits {
  readonly fleet: FleetFolder
  readonly findings: SyncFindings
  readonly authority: AuthorityChange | undefined
  /** The machines that get new addresses in this run. */
  readonly moving: readonly FolderMember[]
  readonly mayRestart: (machine: FleetMachine) => boolean
}

/** The work on running members: upgrades, restarts, edited files and renewals. */
export interface Upkeep
  extends Pick<PendingWork, 'installs' | 'stopped' | 'outdated' | 'unconfirmed' | 'edited' | 'renewal'> {
  /** How far a renewal is after these steps. */
  readonly renewalState: 'open' | 'awaits clients' | 'done'
  /** What may have a certificate of the old authority that is not renewed. */
  readonly needingOld: readonly string[]
}

/** Finds the work on the members that run. While one machine is unwell, those that work keep their program and their files. */
export function planUpkeep(plan: MemberPlan, context: Context): Upkeep {
  const { running, skipped } = plan
  const { findings, moving, mayRestart } = context
  // A move repairs what the former address has broken, and changes the files. The next look finds the rest.
  if (moving.length > 0) {
    const untrusting = context.authority?.findStages(plan.serving).untrusting ?? []
    const { installs, edited, unconfirmed, stopped, outdated, renewal } = NO_WORK
    const none = { installs, edited, unconfirmed, stopped, outdated, needingOld: [] }
    return { ...none, renewal: { ...renewal, untrusting }, renewalState: 'open' }
  }
  const unwell: FleetMachine[] = skipped.filter(({ member, phase }) => isServer(member) && phase !== 'joining')
  for (const machine of running) {
    const trouble = findTrouble(machine, plan)
    if (trouble === undefined) continue
    unwell.push(machine)
    findings.unwell.push(machine.member)
    findings.block(`${machine.name} ${trouble}`)
  }
  const wanted = running.map((machine) => ({
    machine,
    offer: chooseOffer(machine, context),
    ...planFileUpdate(machine, plan, context),
  }))
  const changing = wanted.filter(
    ({ offer, paths, removed }) => offer !== undefined || paths.length + removed.length > 0,
  )
  const held = changing.filter(({ machine }) => unwell.length > 0 && !unwell.includes(machine))
  const due = changing.filter((change) => !held.includes(change) && mayRestart(change.machine))
  if (held.length > 0) {
    const names = formatList(held.map(({ machine }) => machine.name))
    findings.block(
      `no new version or file for ${names} yet: first repair or remove ${formatList(unwell.map(({ name }) => name))}`,
    )
  }
  const installs = due.flatMap(({ machine: { member }, offer }) =>
    offer ? { member, from: offer.installed, to: offer.version } : [],
  )
  const edited = due.flatMap(({ machine: { member }, paths, removed }) =>
    paths.length + removed.length > 0 ? { member, paths, removed } : [],
  )
  // These steps start the services themselves, and may be what they need to start.
  const untouched = plan.serving.filter(
    ({ member }) => ![...installs, ...edited].some((change) => change.member === member),
  )
  return {
    installs,
    edited,
    unconfirmed: untouched.flatMap((machine) =>
      machine.state.baseline && running.includes(machine) ? machine.member : [],
    ),
    stopped: untouched.filter(isStopped).map(({ member }) => member),
    outdated: plan.serving
      .filter((machine) => machine.state.awaitsRestart || (untouched.includes(machine) && runsEarlierProgram(machine)))
      .map(({ member }) => member),
    ...planRenewal(plan, unwell, context),
  }
}

function findTrouble(machine: SeenMachine, { serving }: MemberPlan): string | undefined {
  const {
    member,
    state: { status, program },
  } = machine
  if (isStopped(machine)) return 'has a service that does not run'
  if (machine.state.baseline !== undefined) return 'was not seen to come back from its last change'
  if (!isServer(member)) {
    const views = serving.flatMap(({ state }) => state.status ?? [])
    const isHeard = views.some(({ agents }) =>
      agents.some(({ vantage, state }) => vantage === member.vantage && state !== 'silent'),
    )
    return isHeard || views.length === 0 ? undefined : 'is heard by no server: see "journalctl -u windrose-agent" there'
  }
  if (status === undefined) return 'does not respond to "windrose status"'
  if (!status.ready) return `is not ready: it waits for ${formatFirst(status.waitingFor, 3)}`
  return runsEarlierProgram(machine) ? `runs ${formatBuild(status)}, but has ${program} installed` : undefined
}

function isStopped({ member, state }: SeenMachine): boolean {
  return unitsOf(member).some((unit) => !state.activeUnits.includes(unit))
}

/** A restart into an older program would be a downgrade that nobody has asked this command for. */
function runsEarlierProgram({ state: { status, program } }: SeenMachine): boolean {
  if (status === undefined || formatBuild(status) === program) return false
  return status.version.localeCompare(program.split(' ')[0]!, 'en', { numeric: true }) <= 0
}

function chooseOffer({ name, offer }: SeenMachine, { findings, allowDowngrade }: Context): FleetMachine['offer'] {
  if (offer === undefined || offer.effect === 'none') return undefined
  if (offer.problem !== undefined) findings.block(`${name} keeps its version: ${offer.problem}`)
  else if (offer.installed === '')
    findings.block(
      `${name} keeps its version: its windrose is not from this kind of package. Upgrade it as you installed it`,
    )
  else if (offer.effect === 'downgrade' && !allowDowngrade)
    findings.block(
      `${name} keeps ${offer.installed}, because the package has the older ${offer.version}. To go back, add --allow-downgrade`,
    )
  else return offer
  return undefined
}

/** A machine that does not trust the new authority would lose each store that gets a certificate from it. */
function planRenewal(
  plan: MemberPlan,
  unwell: readonly FleetMachine[],
  context: Context,
): Pick<Upkeep, 'renewal' | 'renewalState' | 'needingOld'> {
  const { fleet, findings, authority, clientsTrustCa } = context
  const needingOld = [
    ...fleet.otherStores.map(withoutPassword),
    ...[...plan.unknown.filter(({ kind }) => kind === 'server'), ...plan.serving.filter(keepsCertificateElsewhere)].map(
      ({ name }) => name,
    ),
  ]
  const only = (stages: Partial<Renewal>, renewalState: Upkeep['renewalState'] = 'open') => ({
    renewal: { ...NO_WORK.renewal, ...stages },
    renewalState,
    needingOld,
  })
  if (authority === undefined) return only({})
  const overtaken = plan.serving.find((machine) => authority.isOvertaken(machine))
  if (overtaken !== undefined) {
    findings.block(
      `no certificate is renewed: ${overtaken.name} has a certificate authority from another folder. Use that folder, or run "windrose fleet recover"`,
    )
    return only({})
  }
  const { untrusting, stores, apis, trustingOld } = authority.findStages(plan.serving)
  const missing = new Set([...plan.skipped, ...unwell].map(({ name }) => name))
  if (missing.size > 0)
    findings.block(`no certificate is renewed yet: first repair or remove ${formatList([...missing])}`)
  if (missing.size > 0 || plan.bare.length > 0 || plan.departures.some(({ leaving }) => leaving?.isRunning))
    return only({ untrusting })
  if (clientsTrustCa)
    return only({ untrusting, stores, apis, trustingOld: needingOld.length === 0 ? trustingOld : [] }, 'done')
  if (plan.unknown.length === 0) return only({ untrusting, stores }, 'awaits clients')
  findings.notes.push(
    `the stores keep their certificates too: add operator/ca.crt to the ca.crt of ${formatList(plan.unknown.map(machineOf))} before you confirm`,
  )
  return only({ untrusting }, 'awaits clients')
}
