import { statSync } from 'node:fs'
import { join } from 'node:path'
import { isLoopback, isUnspecifiedAddress, readSocketAddress } from '@windrose/ip'
import { formatPublicKey } from '@windrose/system'
import { asFailure, CommandFailure } from '@windrose/terminal'
import { formatList } from '@windrose/text'
import { AUTHORITY, isCertificateAmong, isOwnAuthority, readCertificates } from '../folder/authorities.ts'
import { parseSettings } from '../folder/edits/edits.ts'
import type { NewAddresses } from '../folder/edits/replace-addresses.ts'
import { CA_FILE, KEY_FILE, OWN_FILE } from '../folder/layout.ts'
import { type FiledMember, readLeavers } from '../folder/leavers.ts'
import { type FolderFile, readMachineFolder } from '../folder/machine-folder.ts'
import { readProgress, type SyncProgress } from '../folder/machine-progress.ts'
import { machineOf } from '../folder/member.ts'
import { type FleetFolder, fleetMembers, isServer } from '../folder/read-folder.ts'
import { identitiesOf, readKeysIn } from '../folder/removed-keys.ts'
import { recordFileIn, UNFINISHED } from '../folder/setup-record.ts'
import { inspectMachine, type MachineState, sideBySide } from '../remote/inspect-machine.ts'
import type { Logins } from '../remote/logins.ts'
import type { Offer, Package } from '../remote/offer.ts'
import { textIn } from '../remote/transfer.ts'
import { BEHIND_NAT } from '../setup/check-server.ts'

/** A machine that has a folder, and what was seen of it. */
export interface FleetMachine extends FiledMember, SyncProgress {
  readonly name: string
  /** By its folder. It may have got another key since. */
  readonly identities: readonly string[]
  /** Undefined if it was not contacted, or with a `failure`. */
  readonly state?: MachineState | undefined
  readonly offer?: Offer | undefined
  readonly failure?: CommandFailure | undefined
}

/** A machine that has been inspected. */
export interface SeenMachine extends FleetMachine {
  readonly state: MachineState
}

/** The members of a folder and its removed machines, with what was found on them. */
export interface FleetSurvey {
  readonly fleet: FleetFolder
  readonly members: readonly FleetMachine[]
  readonly leavers: readonly FleetMachine[]
}

/** Whether the machine was reached, and windrose is set up on it. */
export function isSetUp(machine: FleetMachine): machine is SeenMachine {
  return machine.state?.identity !== undefined
}

/** Looks at the first of `hosts` that is known, and not `forbidden`. Rejects with a CommandFailure. */
type Visitor = (
  hosts: readonly string[],
  forbidden: readonly string[],
  paths: readonly string[],
  former: NewAddresses,
) => Promise<Pick<SeenMachine, 'state' | 'offer'>>

/** Returns a visitor that inspects machines over ssh. */
export function visitBySsh(logins: Logins, offered: Package | undefined): Visitor {
  return async (hosts, forbidden, paths, former) => {
    const shell = await logins.open(hosts, forbidden, former)
    return { state: await inspectMachine(shell, paths), offer: await offered?.offerTo(shell) }
  }
}

/** Looks at the members, and at the removed machines that may still have to be stopped. It changes nothing. */
export async function surveyFleet(fleet: FleetFolder, visitor: Visitor): Promise<FleetSurvey> {
  const members = fleetMembers(fleet).map((member) =>
    readMachine({ member, folder: join(fleet.dir, machineOf(member)) }),
  )
  const leavers = readLeavers(fleet.dir).map(readMachine)
  const taken = members.flatMap(hostsOf)
  const ownHosts = (leaver: FleetMachine): string[] => hostsOf(leaver).filter((host) => !taken.includes(host))
  const addressesOf = ({ member }: FleetMachine): string[] =>
    (member.addresses ?? []).flatMap((listener) => [listener.address, listener.private ?? listener.address])
  const forbidden = leavers
    .filter(({ isLost }) => isLost)
    .flatMap(addressesOf)
    .filter((address) => !members.flatMap(addressesOf).includes(address))
  const visit = async (machine: FleetMachine, hosts: readonly string[]): Promise<FleetMachine> => {
    try {
      const paths = comparedFiles(machine).map(({ path }) => path)
      const { state, offer } = await visitor(hosts, forbidden, [...paths, recordFileIn('')], machine.former)
      refuseStranger(fleet, machine, state)
      // The machine may have lost its power during `setup`.
      const isNew = machine.phase === 'founding' || machine.phase === 'joining'
      const isUnfinished = isNew && textIn(state.files, recordFileIn('')).includes(UNFINISHED)
      return { ...machine, state: isUnfinished ? { ...state, identity: undefined } : state, offer }
    } catch (error) {
      return { ...machine, failure: asFailure(error) }
    }
  }
  const seen = await sideBySide(members, (member) => visit(member, hostsOf(member)))
  // Without its sync.json, only the members' keys tell whether the steps of a removal were done.
  const phaseOf = ({ phase, member, identities, isLost }: FleetMachine): SyncProgress['phase'] => {
    const listed = seen.filter(isSetUp).flatMap(({ state }) => identitiesOf(member, state.keys))
    if (phase === 'leaving' || phase === 'lost' || phase === 'retired') return phase
    if (isLost) return 'lost'
    return identities.some((identity) => listed.includes(identity)) ? 'leaving' : 'retired'
  }
  const phased = leavers.map((leaver) => ({ ...leaver, phase: phaseOf(leaver) }))
  return {
    fleet,
    members: seen,
    leavers: await sideBySide(phased, async (leaver) =>
      leaver.phase === 'leaving' && ownHosts(leaver).length > 0 ? visit(leaver, ownHosts(leaver)) : leaver,
    ),
  }
}

function readMachine(filed: FiledMember): FleetMachine {
  const { member, folder } = filed
  return {
    ...filed,
    name: machineOf(member),
    identities: identitiesOf(member, readKeysIn(folder)),
    ...readProgress(folder),
  }
}

function hostsOf({ name, member }: FleetMachine): string[] {
  return [name, ...(member.addresses ?? []).map(({ address }) => address)]
}

/** Every look fetches these files, so a geo database is compared only by its hash. */
export function comparedFiles({ folder }: FiledMember): readonly FolderFile[] {
  return readMachineFolder(folder).files.filter(({ source }) => statSync(source).size <= COMPARED_MEGABYTES * 2 ** 20)
}

const COMPARED_MEGABYTES = 16

/** A name such as `ns1` can lead to any machine of a company. Throws a CommandFailure. */
function refuseStranger(
  { dir }: FleetFolder,
  { name, member, folder }: FleetMachine,
  { identity, files, addresses }: MachineState,
): void {
  const refusal = (what: string, advice: string): CommandFailure =>
    new CommandFailure(`ssh leads to ${what}. Is "Host ${name}" in ~/.ssh/config right? ${advice}`)
  if (identity === undefined) {
    const listen = isServer(member) ? [parseSettings(join(folder, OWN_FILE)).listen ?? []].flat() : []
    const own = listen
      .map((text) => readSocketAddress(String(text)))
      .flatMap((listener) => ('problem' in listener || isLoopback(listener) ? [] : listener.address))
    if (own.length === 0 || own.some((address) => isUnspecifiedAddress(address) || addresses.includes(address))) return
    throw refusal(
      `a machine that does not have ${formatList(own)}`,
      `${BEHIND_NAT}.\n  The certificates have the address too. To correct it, run "windrose fleet move ${name} ADDRESS"`,
    )
  }
  const purge = 'To give a machine a new identity, delete its keys and its state with "apt purge windrose"'
  if (identity !== name) throw refusal(JSON.stringify(identity), purge)
  const authorities = [join(dir, AUTHORITY.cert), join(folder, CA_FILE)].flatMap((file) => readCertificates(file))
  const keys = [...readKeysIn(folder).values()].flat().map(formatPublicKey)
  // Several fleets may have their company's authority.
  const sharesAuthority = readCertificates(`/etc/${CA_FILE}`, textIn(files, CA_FILE)).some(
    (certificate) => isCertificateAmong(certificate, authorities) && (isOwnAuthority(certificate) || keys.length === 0),
  )
  if (!sharesAuthority && !keys.some((key) => textIn(files, KEY_FILE).includes(key)))
    throw refusal(
      `${name} of another fleet, with other keys`,
      'If that fleet has lost its folder, run "windrose fleet recover"',
    )
}
