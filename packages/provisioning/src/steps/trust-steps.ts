import { formatPublicKey, withoutPassword, writerKey } from '@windrose/system'
import { formatList } from '@windrose/text'
import type { MemberChange } from '../folder/changes/change-machine.ts'
import { machineOf } from '../folder/member.ts'
import { type FleetFolder, type FolderMember, isServer } from '../folder/read-folder.ts'
import type { MembershipUpdate, PendingWork } from './pending-work.ts'
import { type FleetStep, formatMachineNames, onEach, step, stepFor } from './step.ts'

/** The command that tells one machine. Its words are labels, addresses, base64 and hexadecimal digits, so a shell leaves them alone. */
export function trustCommand({ member, joins, store }: MemberChange): string {
  return [
    `windrose fleet ${joins === undefined ? 'distrust' : 'trust'} ${writerKey(member)}`,
    ...(joins === undefined ? [] : [`--key ${formatPublicKey(joins.publicKey)} --password-hash ${joins.passwordHash}`]),
    ...(store === undefined ? [] : [`--store '${store}'`]),
  ].join(' ')
}

/** Tells machines, and their stores, of a member that joins or leaves. */
export function membershipUpdateSteps(fleet: FleetFolder, membershipUpdate: MembershipUpdate): FleetStep[] {
  const { change, machines } = membershipUpdate
  if (machines.length === 0) return []
  const command = trustCommand(change)
  const stores = machines.filter(({ store }) => store !== undefined)
  const old = stores.filter(({ name }) => fleet.withoutAdministrator.includes(name))
  const title = `${change.joins === undefined ? 'Remove' : 'Add'} the public key and the Redis user of ${machineOf(change.member)} on ${formatMachineNames(machines)}`
  if (fleet.isTrial) {
    const running = stores.filter((member) => !old.includes(member)).map(machineOf)
    return [
      ...(running.length === 0
        ? []
        : [step(`${title}:`, `for machine in ${running.join(' ')}; do ${command} --dir $machine; done`)]),
      ...(old.length === 0
        ? []
        : [
            step(
              `The stores of ${formatMachineNames(old)} need one restart to get an administrator. Restart them in turn.`,
            ),
          ]),
      ...tellOtherStores(fleet, change),
    ]
  }
  const text = [
    `${title}.`,
    ...(old.length === 0
      ? []
      : [
          `The stores of ${formatMachineNames(old)} need one restart to get an administrator, and to take that change.`,
        ]),
    'Repeat it later where it fails, and run it also on machines that have no folder here:',
  ]
  const lines = [
    // One machine that is down must not keep a stolen key valid on the rest.
    ...onEach(machines, change.store === undefined ? command : `"${command}"`, 'echo "FAILED: $machine"'),
    ...onEach(old, '"systemctl restart redis-server@windrose && sleep 10"'),
  ]
  return [
    ...stepFor({ kind: 'tell', membershipUpdate, machines }, text.join('\n'), lines),
    ...tellOtherStores(fleet, change),
  ]
}

/** Returns the step that passes membership changes to the machines without a folder. */
export function unmanagedUpdateSteps({ unknown, leaving, trusted }: PendingWork): FleetStep[] {
  const commands = [...leaving, ...trusted].flatMap(({ change, machines }) =>
    machines.length === 0 ? [] : trustCommand(change),
  )
  if (unknown.length === 0 || commands.length === 0) return []
  return [
    step(
      `Run this as root on ${formatMachineNames(unknown)}, which this folder does not know. After --store, restart windrose there:`,
      ...commands,
    ),
  ]
}

function tellOtherStores({ otherStores }: FleetFolder, { member, joins }: MemberChange): FleetStep[] {
  if (otherStores.length === 0) return []
  const name = machineOf(member)
  const urls = formatList(otherStores.map(withoutPassword), Infinity)
  if (joins === undefined)
    return [
      step(
        `At ${urls}, remove the password of ${name} ("ACL SETUSER USER !HASH") and close its connections ("CLIENT KILL USER USER").`,
      ),
    ]
  const text = `Give ${name} a login at ${urls}, with the password in ${name}/windrose/redis.password. The manual's page "Set up Redis" has the commands.`
  return [{ ...step(text), isPreparation: true }]
}

/** Servers and agents read the list of stores only when they start. */
export function toRestartFor(updates: readonly MembershipUpdate[]): readonly FolderMember[] {
  return updates.flatMap(({ change, machines }) => (change.store === undefined ? [] : machines))
}

/** Returns the steps that restart machines in turn. */
export function restart({ isTrial }: FleetFolder, machines: readonly FolderMember[]): FleetStep[] {
  if (isTrial && machines.length > 0)
    return [step('Restart the other servers and agents in turn, with the new list of stores.')]
  const servers = machines.filter(isServer)
  const agents = machines.filter((member) => !isServer(member))
  return stepFor(
    { kind: 'restart', machines: [...servers, ...agents] },
    `Restart ${formatMachineNames([...servers, ...agents])}, with the present program and list of stores.\nNo query is lost:`,
    [...onEach(servers, 'windrose upgrade'), ...onEach(agents, 'systemctl restart windrose-agent')],
  )
}
