import { formatList } from '@windrose/text'
import { Unit } from '../folder/machine-folder.ts'
import { machineOf } from '../folder/member.ts'
import type { FleetFolder, FolderMember } from '../folder/read-folder.ts'
import type { Leaving } from './pending-work.ts'
import { type FleetStep, onEach, step, stepFor } from './step.ts'
import { membershipUpdateSteps, restart, toRestartFor } from './trust-steps.ts'

/** Returns the step that replaces the secrets of a lost machine. */
export function replaceSecrets({ member }: Leaving): FleetStep {
  const certificates =
    member.kind === 'server' ? ' Its certificates are valid until you run "windrose fleet renew".' : ''
  return step(
    `If somebody else may have the disk of ${machineOf(member)}, replace these secrets:\n${secretsOf(member)}.\n` +
      `The manual's page "Rotate secrets" has the steps.${certificates}`,
  )
}

/** Returns the steps that stop an agent and make the others distrust it. */
export function retireAgent(fleet: FleetFolder, leaving: Leaving): FleetStep[] {
  return [...stop(fleet, leaving, Unit.agent), ...membershipUpdateSteps(fleet, leaving)]
}

/** Returns the steps that stop a server once resolvers have forgotten it. */
export function retireServer(fleet: FleetFolder, leaving: Leaving): FleetStep[] {
  const { member, mustWait } = leaving
  const wait = step(
    `Wait until resolvers have forgotten ${member.name}: the longer TTL of the NS records in the parent and in the zone.\n` +
      'Meanwhile, send pushes, leases and DNS updates to the other servers.',
  )
  return [
    ...(mustWait ? [wait] : []),
    ...stop(fleet, leaving, Unit.server),
    ...membershipUpdateSteps(fleet, leaving),
    ...restart(fleet, toRestartFor([leaving])),
    ...(member.store === undefined ? [] : stop(fleet, leaving, Unit.store)),
    step(`Erase the disk of ${member.name}. If you cannot, replace ${secretsOf(member)}.`),
  ]
}

function stop({ isTrial }: FleetFolder, { member, isRunning }: Leaving, unit: Unit): FleetStep[] {
  const text = `Stop ${unit === Unit.store ? 'the store of ' : ''}${machineOf(member)}`
  if (isTrial) return [step(`${text}.`)]
  const task = { kind: unit === Unit.store ? 'stop store' : 'stop', machines: isRunning ? [member] : [] } as const
  return stepFor(task, `${text}, if it still runs:`, onEach([member], `systemctl disable --now ${unit}`))
}

function secretsOf({ kind, store }: FolderMember): string {
  if (kind === 'agent') return 'the files of checks, and the passwords and tokens that checks send'
  const secrets = ['DNSSEC keys', 'TSIG keys', 'cookie secrets', 'the files of checks', 'the URLs of receivers']
  return formatList(store === undefined ? secrets : [...secrets, 'all Redis passwords'], Infinity)
}
