import { formatFirst, formatList } from '@windrose/text'
import { type AddressChange, replacementsFor } from '../folder/address-change.ts'
import { STORE_PORT } from '../folder/addresses.ts'
import { FLEET_FOLDER } from '../folder/layout.ts'
import { machineOf } from '../folder/member.ts'
import { nameServerAddressRecords } from '../folder/parent-records.ts'
import { type FleetFolder, type FolderMember, isServer } from '../folder/read-folder.ts'
import type { PendingWork } from './pending-work.ts'
import { type FleetStep, formatMachineNames, step, stepFor } from './step.ts'

/* The steps that follow `fleet move`. */

/** Returns the step that lets new addresses through the firewalls. */
export function admitNewAddresses({ sharesNothing }: FleetFolder, changes: readonly AddressChange[]): FleetStep[] {
  const addresses = [...new Set(Object.values(replacementsFor(changes)))]
  if (addresses.length === 0) return []
  const where = `${sharesNothing ? '' : `port ${STORE_PORT} of the stores, `}your endpoints, and your primary or secondaries`
  return [step(`Where a firewall admits only the former address, admit ${formatList(addresses)}: at ${where}.`)]
}

/** The machines that have moved come first, so that they answer before another one restarts. */
export function moveOwn({ readdressing: { changes, machines } }: PendingWork): FleetStep[] {
  return machines.flatMap((member) =>
    hasMoved(changes, member)
      ? stepFor({ kind: 'move', machines: [member] }, `Restart ${machineOf(member)} with its present addresses.`)
      : [],
  )
}

/** Returns the steps that give the new addresses to the machines that have not moved. */
export function moveOthers({ readdressing: { changes, machines: all } }: PendingWork): FleetStep[] {
  const machines = all.filter((member) => !hasMoved(changes, member))
  const what = changes.length === 0 ? 'without a former address' : `with the new address of ${namesOfMoved(changes)}`
  return stepFor({ kind: 'move', machines }, `Restart ${formatMachineNames(machines)} ${what}.`)
}

/** The servers that must answer at their new addresses before this run goes on. */
export function toReach({ readdressing: { changes, machines, publishers } }: PendingWork): FolderMember[] {
  return machines.length + publishers.length === 0 ? [] : changes.map(({ member }) => member).filter(isServer)
}

/** Returns the step that puts new addresses into the pools and the records. */
export function addressPublicationSteps({
  readdressing: { changes, publishers: machines },
  lacksRevisions,
}: PendingWork): FleetStep[] {
  if (changes.length === 0) return []
  const title = `Put the new address of ${namesOfMoved(changes)} into the pools and the records.`
  if (lacksRevisions)
    return [step(`${title}\nThe servers take no revisions, so deploy ${FLEET_FOLDER}/ with your own tools.`)]
  const reason = `move ${formatFirst(
    changes.map(({ member }) => machineOf(member)),
    4,
  )}`
  return stepFor({ kind: 'publish addresses', machines, reason }, title)
}

/** Returns the steps that change the glue of moved servers in the parent zone. */
export function changeGlue({ zone }: FleetFolder, changes: readonly AddressChange[]): FleetStep[] {
  return changes.flatMap(({ member, outer }) => {
    if (!isServer(member)) return []
    const addresses = member.addresses.filter(({ address }) => Object.values(outer).includes(address))
    if (addresses.length === 0) return []
    return step(
      `At your registrar, or in the parent of ${zone}, replace the address of ${member.name}.${zone} ("glue record" or "host name"):`,
      ...nameServerAddressRecords({ zone, servers: [{ ...member, addresses }] }, (name) => `${name}.${zone}. 300`),
    )
  })
}

function hasMoved(changes: readonly AddressChange[], member: FolderMember): boolean {
  return changes.some((change) => change.member === member)
}

function namesOfMoved(changes: readonly AddressChange[]): string {
  return formatMachineNames(changes.map(({ member }) => member))
}
