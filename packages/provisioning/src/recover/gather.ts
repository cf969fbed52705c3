import { readWriterKey, writerKey } from '@windrose/system'
import { asFailure, CommandFailure } from '@windrose/terminal'
import { formatList } from '@windrose/text'
import { listZoneFiles } from '../folder/changes/change-settings.ts'
import { findAddresses } from '../folder/edits/edit-zone.ts'
import { parseSettings } from '../folder/edits/edits.ts'
import { KEY_FILE, OWN_FILE, SHARED_FOLDER } from '../folder/layout.ts'
import { AGENT_PATH } from '../folder/machine-folder.ts'
import { agentAt, type FleetMember, INIT_LIMITS, machineOf, refuseReserved } from '../folder/member.ts'
import { invalid, readLabel } from '../folder/read-answers.ts'
import { identitiesOf } from '../folder/removed-keys.ts'
import { FLEET_FILE } from '../folder/revision/pulled-header.ts'
import { ADMINISTRATOR_FILE } from '../folder/store-files.ts'
import { inspectMachine, type MachineState, sideBySide } from '../remote/inspect-machine.ts'
import type { Logins } from '../remote/logins.ts'
import { type CarriedFiles, fetchInstalled } from '../remote/transfer.ts'
import { fetchRevision, type Revision } from '../sync/revision.ts'

/** The files and the state that were copied from the machines of a fleet. */
export interface GatheredFleet {
  /** The first is the server that was named. */
  readonly machines: readonly MachineCopy[]
  readonly lost: readonly FleetMember[]
  /** The agents that were set up by hand. They never had a folder. */
  readonly leftOut: readonly FleetMember[]
  readonly revision: Revision
}

/** What was copied from one machine. */
export interface MachineCopy {
  readonly name: string
  readonly state: MachineState
  /** All that its folder had. */
  readonly files: CarriedFiles
}

/** Copies the files of all members into memory. Rejects with a CommandFailure if one is missing, or if they disagree. */
export async function gather(
  logins: Logins,
  hosts: readonly string[],
  lostNames: readonly string[],
): Promise<GatheredFleet> {
  const wrong = hosts.find((host) => !/^\w[\w.:@-]{0,300}$/.test(host) || lostNames.includes(host))
  if (wrong !== undefined) throw invalid('server', wrong, 'expected a running one, as [USER@]HOST')
  const named = await sideBySide(hosts, (host) => copy(logins, [host]))
  const { name, state } = named[0]!
  if (state.status === undefined) throw new CommandFailure(`no server runs on ${name}: name a running one first`)
  const revision = await fetchRevision(state.shell)
  const listed = state.keys
    .keys()
    .map((writer) => readWriterKey(writer)!)
    .toArray()
  const leftOut = listed.filter(
    (member) => member.kind === 'agent' && writerKey(member) !== writerKey(agentAt(member.vantage)),
  )
  const members = listed.filter((member) => !leftOut.includes(member))
  if (members.length > INIT_LIMITS.servers + INIT_LIMITS.agents)
    throw new CommandFailure(`a folder holds at most ${INIT_LIMITS.servers} servers and ${INIT_LIMITS.agents} agents`)
  const open = members.filter((member) => !named.some((copied) => copied.name === machineOf(member)))
  const stray = lostNames.find((lost) => !open.some((member) => machineOf(member) === lost))
  if (stray !== undefined)
    throw invalid('lost machine', stray, `${name} lists ${formatList(open.map(machineOf)) || 'no other'}`)
  const lost = open.filter((member) => lostNames.includes(checkName(machineOf(member))))
  const others = await sideBySide(
    open.filter((member) => !lost.includes(member)),
    (member) => copyMember(logins, member, revision),
  )
  const machines = [...new Map([...named, ...others].map((copy) => [copy.name, copy])).values()]
  refuseDisagreement(machines, lost)
  return { machines, lost, leftOut, revision }
}

async function copyMember(logins: Logins, member: FleetMember, revision: Revision): Promise<MachineCopy> {
  const name = machineOf(member)
  const copied = await copy(logins, [name, ...(findHost(revision, member)?.addresses ?? [])]).catch(
    (error: unknown) => {
      const { message, code } = asFailure(error)
      throw new CommandFailure(`${message}\nNothing written. If ${name} is dead or stolen, add --lost ${name}`, code)
    },
  )
  if (copied.name !== name) throw new CommandFailure(`"ssh ${name}" leads to ${copied.name}: correct ~/.ssh/config`)
  return copied
}

async function copy(logins: Logins, hosts: readonly string[]): Promise<MachineCopy> {
  const state = await inspectMachine(await logins.open(hosts), [
    ADMINISTRATOR_FILE,
    'redis/windrose.crt',
    'redis/windrose.key',
  ])
  if (state.identity === undefined) throw new CommandFailure(`${hosts[0]} is not set up as a server or an agent`)
  const files = new Map([...(await fetchInstalled(state.shell)), ...state.files])
  // The package has put the example of the other role there.
  for (const path of state.settings.health?.name === undefined
    ? [OWN_FILE, 'windrose/gslb.example.zone']
    : [AGENT_PATH])
    files.delete(path)
  return { name: checkName(state.identity), state, files }
}

/** A name from a machine becomes that of a folder, and a word for ssh. */
function checkName(name: string): string {
  const label = name.replace(/^agent-/, '')
  if (readLabel('machine', label) !== label) throw invalid('machine', name, 'expected lower-case letters')
  // A running server may have the name of the shared folder: see `sharedFolderIn`.
  if (label === name && name !== SHARED_FOLDER) refuseReserved(name)
  return name
}

/** Where the zone files have a server's addresses. */
export function findHost(
  { texts }: Revision,
  { kind, name }: Pick<FleetMember, 'kind' | 'name'>,
): { readonly zone: string; readonly addresses: readonly string[] } | undefined {
  for (const { apex, path = '' } of kind === 'server'
    ? listZoneFiles(parseSettings(FLEET_FILE, texts.get(FLEET_FILE)!), '.')
    : []) {
    const addresses = findAddresses(apex, texts.get(path) ?? '', `${name}.${apex}`)
    if (addresses.length > 0) return { zone: apex, addresses }
  }
  return undefined
}

/**
 * Throws a CommandFailure if the machines disagree about the keys that they trust. Only a person can tell a machine that has missed a
 * change from one that somebody has tampered with.
 */
export function refuseDisagreement(
  machines: readonly Pick<MachineCopy, 'name' | 'state'>[],
  lost: readonly FleetMember[],
): void {
  const writers = new Set(machines.flatMap(({ state }) => [...state.keys.keys()]))
  const lines = [...writers]
    .filter((writer) => !lost.some((member) => writerKey(member) === writer))
    .flatMap((writer) => {
      const keysOn = ({ state }: Pick<MachineCopy, 'state'>): string =>
        identitiesOf(readWriterKey(writer)!, state.keys)
          .map((identity) => identity.slice(writer.length + 1))
          .sort()
          .join(' ')
      const views = [...Map.groupBy(machines, keysOn)]
      if (views.length === 1) return []
      return views.map(
        ([keys, some]) => `\n  ${writer} has ${keys || 'no key'} on ${formatList(some.map(({ name }) => name))}`,
      )
    })
  if (lines.length > 0)
    throw new CommandFailure(
      `nothing written, because the machines disagree on their members or keys:${lines.join('')}\n` +
        `Correct /etc/${KEY_FILE} where it is wrong, with "windrose fleet trust" or "windrose fleet distrust", and run this again.`,
    )
}
