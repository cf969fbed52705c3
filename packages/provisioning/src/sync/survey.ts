import { statSync } from 'node:fs'
import { join } from 'node:path'
import { isLoopback, isWildcard, readSocketAddress } from '@windrose/ip'
import { formatPublicKey } from '@windrose/system'
import { asFailure, CommandFailure } from '@windrose/terminal'
import { formatList } from '@windrose/text'
import { AUTHORITY, isAmong, isOurs, readCertificates } from '../folder/authorities.ts'
import { parseSettings } from '../folder/edits/edits.ts'
import type { NewAddresses } from '../folder/edits/replace-addresses.ts'
import { CA_FILE, KEY_FILE, OWN_FILE } from '../folder/layout.ts'
import { type Filed, readLeavers } from '../folder/leavers.ts'
import { type FolderFile, readMachineFolder } from '../folder/machine-folder.ts'
import { type Progress, readProgress } from '../folder/machine-progress.ts'
import { machineOf } from '../folder/member.ts'
import { type Fleet, isServer, membersOf } from '../folder/read-folder.ts'
import { identitiesOf, keysIn } from '../folder/removed-keys.ts'
import { recordFileIn, UNFINISHED } from '../folder/setup-record.ts'
import type { Logins } from '../remote/logins.ts'
import { look, type Sight, sideBySide } from '../remote/look.ts'
import type { Offer, Package } from '../remote/offer.ts'
import { textIn } from '../remote/transfer.ts'
import { BEHIND_NAT } from '../setup/check-server.ts'

/** A machine that has a folder, and what was seen of it. */
export interface Machine extends Filed, Progress {
  readonly name: string
  /** By its folder. It may have got another key since. */
  readonly identities: readonly string[]
  /** Undefined if it was not contacted, or with a `failure`. */
  readonly sight?: Sight | undefined
  readonly offer?: Offer | undefined
  readonly failure?: CommandFailure | undefined
}

/** A machine that has been inspected. */
export interface SeenMachine extends Machine {
  readonly sight: Sight
}

/** The members of a folder and its removed machines, with what was found on them. */
export interface Survey {
  readonly fleet: Fleet
  readonly members: readonly Machine[]
  readonly leavers: readonly Machine[]
}

/** Whether the machine was reached, and windrose is set up on it. */
export function isSetUp(machine: Machine): machine is SeenMachine {
  return machine.sight?.identity !== undefined
}

/** Looks at the first of `hosts` that is known, and not `forbidden`. Rejects with a CommandFailure. */
type Visitor = (
  hosts: readonly string[],
  forbidden: readonly string[],
  paths: readonly string[],
  former: NewAddresses,
) => Promise<Pick<SeenMachine, 'sight' | 'offer'>>

/** Returns a visitor that inspects machines over ssh. */
export function visitBySsh(logins: Logins, offered: Package | undefined): Visitor {
  return async (hosts, forbidden, paths, former) => {
    const shell = await logins.open(hosts, forbidden, former)
    return { sight: await look(shell, paths), offer: await offered?.offerTo(shell) }
  }
}

/** Looks at the members, and at the removed machines that may still have to be stopped. It changes nothing. */
export async function surveyFleet(fleet: Fleet, visitor: Visitor): Promise<Survey> {
  const members = membersOf(fleet).map((member) => readMachine({ member, folder: join(fleet.dir, machineOf(member)) }))
  const leavers = readLeavers(fleet.dir).map(readMachine)
  const taken = members.flatMap(hostsOf)
  const ownHosts = (leaver: Machine): string[] => hostsOf(leaver).filter((host) => !taken.includes(host))
  const addressesOf = ({ member }: Machine): string[] =>
    (member.addresses ?? []).flatMap((one) => [one.address, one.private ?? one.address])
  const forbidden = leavers
    .filter(({ isLost }) => isLost)
    .flatMap(addressesOf)
    .filter((one) => !members.flatMap(addressesOf).includes(one))
  const visit = async (machine: Machine, hosts: readonly string[]): Promise<Machine> => {
    try {
      const paths = comparedFiles(machine).map(({ path }) => path)
      const { sight, offer } = await visitor(hosts, forbidden, [...paths, recordFileIn('')], machine.former)
      refuseStranger(fleet, machine, sight)
      // The machine may have lost its power during `setup`.
      const isNew = machine.phase === 'founding' || machine.phase === 'joining'
      const isUnfinished = isNew && textIn(sight.files, recordFileIn('')).includes(UNFINISHED)
      return { ...machine, sight: isUnfinished ? { ...sight, identity: undefined } : sight, offer }
    } catch (error) {
      return { ...machine, failure: asFailure(error) }
    }
  }
  const seen = await sideBySide(members, (one) => visit(one, hostsOf(one)))
  // Without its sync.json, only the members' keys tell whether the steps of a removal were done.
  const phaseOf = ({ phase, member, identities, isLost }: Machine): Progress['phase'] => {
    const listed = seen.filter(isSetUp).flatMap(({ sight }) => identitiesOf(member, sight.keys))
    if (phase === 'leaving' || phase === 'lost' || phase === 'retired') return phase
    if (isLost) return 'lost'
    return identities.some((one) => listed.includes(one)) ? 'leaving' : 'retired'
  }
  const phased = leavers.map((one) => ({ ...one, phase: phaseOf(one) }))
  return {
    fleet,
    members: seen,
    leavers: await sideBySide(phased, async (one) =>
      one.phase === 'leaving' && ownHosts(one).length > 0 ? visit(one, ownHosts(one)) : one,
    ),
  }
}

function readMachine(filed: Filed): Machine {
  const { member, folder } = filed
  return {
    ...filed,
    name: machineOf(member),
    identities: identitiesOf(member, keysIn(folder)),
    ...readProgress(folder),
  }
}

function hostsOf({ name, member }: Machine): string[] {
  return [name, ...(member.addresses ?? []).map(({ address }) => address)]
}

/** Every look fetches these files, so a geo database is compared only by its hash. */
export function comparedFiles({ folder }: Filed): readonly FolderFile[] {
  return readMachineFolder(folder).files.filter(({ source }) => statSync(source).size <= COMPARED_MEGABYTES * 2 ** 20)
}

const COMPARED_MEGABYTES = 16

/** A name such as `ns1` can lead to any machine of a company. Throws a CommandFailure. */
function refuseStranger(
  { dir }: Fleet,
  { name, member, folder }: Machine,
  { identity, files, addresses }: Sight,
): void {
  const refusal = (what: string, advice: string): CommandFailure =>
    new CommandFailure(`ssh leads to ${what}. Is "Host ${name}" in ~/.ssh/config right? ${advice}`)
  if (identity === undefined) {
    const listen = isServer(member) ? [parseSettings(join(folder, OWN_FILE)).listen ?? []].flat() : []
    const own = listen
      .map((text) => readSocketAddress(String(text)))
      .flatMap((one) => ('problem' in one || isLoopback(one) ? [] : one.address))
    if (own.length === 0 || own.some((one) => isWildcard(one) || addresses.includes(one))) return
    throw refusal(
      `a machine that does not have ${formatList(own)}`,
      `${BEHIND_NAT}.\n  The certificates have the address too. To correct it, run "windrose fleet move ${name} ADDRESS"`,
    )
  }
  const purge = 'To give a machine a new identity, delete its keys and its state with "apt purge windrose"'
  if (identity !== name) throw refusal(JSON.stringify(identity), purge)
  const authorities = [join(dir, AUTHORITY.cert), join(folder, CA_FILE)].flatMap((file) => readCertificates(file))
  const keys = [...keysIn(folder).values()].flat().map(formatPublicKey)
  // Several fleets may have their company's authority.
  const sharesAuthority = readCertificates(`/etc/${CA_FILE}`, textIn(files, CA_FILE)).some(
    (one) => isAmong(one, authorities) && (isOurs(one) || keys.length === 0),
  )
  if (!sharesAuthority && !keys.some((key) => textIn(files, KEY_FILE).includes(key)))
    throw refusal(
      `${name} of another fleet, with other keys`,
      'If that fleet has lost its folder, run "windrose fleet recover"',
    )
}
