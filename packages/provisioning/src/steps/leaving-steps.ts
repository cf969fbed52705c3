import { formatList } from '@windrose/text'
import { Unit } from '../folder/machine-folder.ts'
import { machineOf } from '../folder/member.ts'
import type { Fleet, FolderMember } from '../folder/read-folder.ts'
import { onEach, type Step, step, stepFor } from './step.ts'
import { restart, tell, toRestartFor } from './trust-steps.ts'
import type { Leaving } from './work.ts'

/** Returns the step that replaces the secrets of a lost machine. */
export function replaceSecrets({ member }: Leaving): Step {
  const certificates =
    member.kind === 'server' ? ' Its certificates are valid until you run "windrose fleet renew".' : ''
  return step(
    `If somebody else may have the disk of ${machineOf(member)}, replace these secrets:\n${secretsOf(member)}.\n` +
      `The manual's page "Rotate secrets" has the steps.${certificates}`,
  )
}

/** Returns the steps that stop an agent and make the others distrust it. */
export function retireAgent(fleet: Fleet, leaving: Leaving): Step[] {
  return [...stop(fleet, leaving, Unit.agent), ...tell(fleet, leaving)]
}

/** Returns the steps that stop a server once resolvers have forgotten it. */
export function retireServer(fleet: Fleet, leaving: Leaving): Step[] {
  const { member, mustWait } = leaving
  const wait = step(
    `Wait until resolvers have forgotten ${member.name}: the longer TTL of the NS records in the parent and in the zone.\n` +
      'Meanwhile, send pushes, leases and DNS updates to the other servers.',
  )
  return [
    ...(mustWait ? [wait] : []),
    ...stop(fleet, leaving, Unit.server),
    ...tell(fleet, leaving),
    ...restart(fleet, toRestartFor([leaving])),
    ...(member.store === undefined ? [] : stop(fleet, leaving, Unit.store)),
    step(`Erase the disk of ${member.name}. If you cannot, replace ${secretsOf(member)}.`),
  ]
}

function stop({ isTrial }: Fleet, { member, isRunning }: Leaving, unit: Unit): Step[] {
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
