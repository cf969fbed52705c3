import { basename, join } from 'node:path'
import { ExitCode } from '@windrose/terminal'
import { formatList } from '@windrose/text'
import { AUTHORITY, isCertificateAmong, readCertificates } from '../folder/authorities.ts'
import { replaceAddresses } from '../folder/edits/replace-addresses.ts'
import { Unit } from '../folder/machine-folder.ts'
import { type FleetMember, machineOf } from '../folder/member.ts'
import { isServer } from '../folder/read-folder.ts'
import { unitsOf } from '../remote/inspect-machine.ts'
import type { Leaving, MembershipUpdate } from '../steps/pending-work.ts'
import type { FileChoices } from './files/choices.ts'
import type { SyncFindings } from './findings.ts'
import { Membership } from './membership.ts'
import { trustedBy } from './renewal.ts'
import type { AskZones } from './resolvers.ts'
import { judgeMemory, type ResolverMemory, type ZoneServers } from './resolvers.ts'
import { type FleetMachine, type FleetSurvey, isSetUp, type SeenMachine } from './survey.ts'

/** What the user's flags allow a sync to do. */
export interface Permits extends FileChoices {
  readonly allowDowngrade?: boolean
  readonly clientsTrustCa?: boolean
}

/** Who joins, stays and leaves in one run. */
export interface MemberPlan {
  /** The members that are set up, and that this run may change. */
  readonly running: readonly SeenMachine[]
  /** The same, and the removed servers that still answer. These need new keys and stores too. */
  readonly serving: readonly SeenMachine[]
  /** The members that it sets up. */
  readonly bare: readonly SeenMachine[]
  /** The members that it leaves alone. */
  readonly skipped: readonly FleetMachine[]
  readonly unknown: readonly FleetMember[]
  readonly model: SeenMachine | undefined
  readonly trusted: readonly MembershipUpdate[]
  readonly departures: readonly Departure[]
}

/** A removed machine, and what this run does about it. */
export interface Departure {
  readonly machine: FleetMachine
  /** Undefined while it must go on answering. */
  readonly leaving: Leaving | undefined
  readonly memory: ResolverMemory | undefined
  /** Whether the records of its name belong to a successor. */
  readonly isReplaced: boolean
}

interface Context extends Permits {
  readonly findings: SyncFindings
  readonly askZones: AskZones
}

/** Decides who joins, stays and leaves in one run. */
export async function planMembers(survey: FleetSurvey, context: Context): Promise<MemberPlan> {
  const { findings } = context
  const membership = new Membership(survey)
  const accepted = survey.members.filter((machine): machine is SeenMachine => {
    const objection = membership.findObjection(machine) ?? findMissingAddress(machine)
    const { name, failure } = machine
    if (objection !== undefined) findings.block(objection)
    else if (failure !== undefined) findings.block(`${name} is left out: ${failure.message}`, failure.code)
    return objection === undefined && failure === undefined
  })
  if (
    !survey.fleet.sharesNothing &&
    survey.members.some(({ failure, phase }) => failure?.code === ExitCode.unreachable && phase === undefined) &&
    accepted.some(isSetUp)
  )
    findings.notes.push(
      'if a machine that cannot be reached is dead or stolen, run "windrose fleet remove NAME --lost". If it has a new address, run "windrose fleet move NAME ADDRESS"',
    )
  const running = accepted.filter(isSetUp)
  const answering = survey.leavers
    .filter(isSetUp)
    .filter((leaver) => leaver.state.status && membership.isTrustedOn(leaver, leaver))
  const serving = [...running, ...answering]
  const models = serving.filter(({ state }) => state.status !== undefined)
  const model =
    models.find(
      (server) =>
        server.state.status?.ready &&
        !server.state.baseline &&
        server.phase !== 'joining' &&
        !membership.isBehind(server),
    ) ?? models[0]
  const departures = await planDepartures(survey, membership, { running, model }, context)
  const bare = accepted.filter((machine) => {
    if (running.includes(machine)) return false
    const obstacle =
      findPackageObstacle(machine, running, context) ?? findJoinObstacle(machine, survey, { model, departures })
    if (obstacle !== undefined) findings.block(`${machine.name} is not set up: ${obstacle}`)
    return obstacle === undefined
  })
  const taking: readonly FleetMachine[] = [...running, ...bare]
  const trusted = taking.flatMap((machine) => membership.findTrust(machine, serving) ?? [])
  const { unknown } = membership
  if (unknown.length > 0)
    findings.notes.push(
      `the fleet also has ${formatList(unknown.map(machineOf))}, which this folder does not know. Nothing is changed there`,
    )
  return {
    running,
    serving,
    bare,
    skipped: survey.members.filter((machine) => !taking.includes(machine)),
    unknown,
    model,
    trusted,
    departures,
  }
}

async function planDepartures(
  { fleet, leavers }: FleetSurvey,
  membership: Membership,
  { running, model }: Pick<MemberPlan, 'running' | 'model'>,
  { findings, askZones }: Context,
): Promise<Departure[]> {
  const departures: Departure[] = []
  let zones: readonly ZoneServers[] | undefined
  for (const machine of leavers) {
    const { member, name, phase, state } = machine
    const membershipUpdate = membership.findDistrust(
      machine,
      phase === 'leaving' && isServer(member) ? running : membership.listers,
    )
    if (phase === 'retired' && membershipUpdate.machines.length === 0) continue
    // A unit that is enabled may only be restarting.
    const isItself = isSetUp(machine) && membership.isTrustedOn(machine, machine)
    const active = isItself ? [...machine.state.activeUnits, ...machine.state.enabledUnits] : []
    const isOutOfReach = phase === 'leaving' && state === undefined && membershipUpdate.machines.length > 0
    let memory: ResolverMemory | undefined
    if (isServer(member) && (isOutOfReach || active.includes(Unit.server))) {
      zones ??= await askZones(model?.state.status?.zones.map(({ apex }) => apex) ?? [fleet.zone])
      memory = judgeMemory(machine, fleet.zone, zones, Date.now())
    }
    const isNeeded = isServer(member) && (isOutOfReach || isItself) && !canTakeOver(running, machine, fleet.otherStores)
    const reason = memory?.reason ?? (isNeeded ? 'no other server and store are ready' : undefined)
    if (reason !== undefined) findings.notes.push(`${name} stays in the fleet for now: ${reason}`)
    if (isOutOfReach)
      findings.notes.push(
        `${name} cannot be reached, so stop it yourself. If it is dead or stolen, run "windrose fleet remove ${basename(machine.folder)} --lost"`,
      )
    const isRunning = unitsOf(member).some((unit) => active.includes(unit))
    const leaving = { ...membershipUpdate, member, isLost: phase !== 'leaving', isRunning, mustWait: false }
    departures.push({
      machine,
      memory,
      leaving: reason === undefined ? leaving : undefined,
      isReplaced: membership.isReplaced(machine),
    })
  }
  return departures
}

/** Why a server cannot move yet. */
function findMissingAddress({ name, moving, state }: FleetMachine): string | undefined {
  if (moving === undefined || state?.identity === undefined) return undefined
  const listen = [state.settings.listen ?? []].flat().join(' ')
  const missing = Object.entries(moving.inner).flatMap(([from, to]) =>
    replaceAddresses(listen, { [from]: to }) === listen || state.addresses.includes(to) ? [] : to,
  )
  return missing.length === 0
    ? undefined
    : `${name} does not have ${formatList(missing)} yet. Add the address to its interface, and run this again. Behind NAT, run "windrose fleet move ${name} PUBLIC/PRIVATE"`
}

function canTakeOver(
  running: readonly SeenMachine[],
  { member }: FleetMachine,
  otherStores: readonly string[],
): boolean {
  const ready = running.filter(({ state }) => state.status?.ready)
  return ready.some(
    ({ state }) => member.store === undefined || otherStores.length > 0 || state.activeUnits.includes(Unit.store),
  )
}

function findPackageObstacle(
  { offer, state }: SeenMachine,
  running: readonly SeenMachine[],
  { allowDowngrade }: Permits,
): string | undefined {
  if (offer === undefined)
    return state.program === ''
      ? 'it has no windrose. Name the Debian package or the archive with --package'
      : undefined
  const isOlder = [offer, ...running.map((machine) => machine.offer)].some((offered) => offered?.effect === 'downgrade')
  return (
    offer.problem ??
    (isOlder && !allowDowngrade ? `the package has ${offer.version}, which is older than what is installed` : undefined)
  )
}

function findJoinObstacle(
  { name, member }: SeenMachine,
  { fleet, members, leavers }: FleetSurvey,
  { model, departures }: Pick<MemberPlan, 'model' | 'departures'>,
): string | undefined {
  const sharesAddress = ({ member: other }: FleetMachine): boolean =>
    other.addresses?.some(({ address }) => member.addresses?.some((own) => own.address === address)) ?? false
  const former = departures.find(
    ({ machine, leaving }) =>
      isServer(machine.member) &&
      !leaving?.isLost &&
      leaving?.machines.length !== 0 &&
      (machine.name === name || sharesAddress(machine)),
  )
  if (former !== undefined) return `the former ${former.machine.name} has its name or address, and must leave first`
  if (model === undefined) {
    // A machine that starts from the folder alone would bring back the first configuration and tokens.
    const unasked = [...members, ...leavers.filter(({ phase }) => phase === 'leaving')].filter(
      (machine) => isServer(machine.member) && (machine.state === undefined || isSetUp(machine)),
    )
    const names = formatList(unasked.map((machine) => machine.name))
    return unasked.length === 0
      ? undefined
      : `${names} may have newer tokens and keys than this folder, and must not be left out`
  }
  const isTrusted = readCertificates(join(fleet.dir, AUTHORITY.cert)).some((certificate) =>
    isCertificateAmong(certificate, trustedBy(model)),
  )
  return isTrusted || !isServer(member)
    ? undefined
    : `the fleet does not trust ${AUTHORITY.cert}. Get the present folder from your colleagues, or rebuild it with "windrose fleet recover"`
}
