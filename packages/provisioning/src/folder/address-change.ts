import { join } from 'node:path'
import type { NewAddresses } from './edits/replace-addresses.ts'
import { OWN_FILE } from './layout.ts'
import { AGENT_PATH } from './machine-folder.ts'
import { readProgress } from './machine-progress.ts'
import { machineOf } from './member.ts'
import { type FleetFolder, type FolderMember, fleetMembers } from './read-folder.ts'
import { STORE_FILE } from './store-files.ts'

/** A machine that `fleet move` has given new addresses, until `fleet sync` has brought them everywhere. */
export interface AddressChange {
  readonly member: FolderMember
  /** Those that others use. */
  readonly outer: NewAddresses
  /** Those of its interfaces. They count only in its own files, because machines behind NAT may have equal ones. */
  readonly inner: NewAddresses
  /** The pools and the records have the new addresses. A former one that stands there now was written on purpose. */
  readonly isPublished?: boolean
}

/** The files of a machine that may name the address of a member, by their paths below /etc. */
export const WITH_ADDRESSES: readonly string[] = [OWN_FILE, STORE_FILE, AGENT_PATH]

/** The machines of a fleet whose addresses are changing. Throws a CommandFailure. */
export function readAddressChanges(fleet: FleetFolder): AddressChange[] {
  return fleetMembers(fleet).flatMap((member) => {
    const { moving } = readProgress(join(fleet.dir, machineOf(member)))
    return moving === undefined ? [] : { member, ...moving }
  })
}

/** What to replace in the files of one machine. Without a machine, what to replace in the files that all share. */
export function replacementsFor(changes: readonly AddressChange[], machine?: FolderMember): NewAddresses {
  const own = changes.find(({ member }) => member === machine)?.inner
  return Object.assign({}, ...changes.map(({ outer }) => outer), own)
}

/** What is still to be replaced in the revision in force. */
export function unpublishedAddresses(changes: readonly AddressChange[]): NewAddresses {
  return replacementsFor(changes.filter(({ isPublished }) => !isPublished))
}

/** Why no other machine can get this address now. `fleet sync` would replace it there too. */
export function findUnfinished(changes: readonly AddressChange[], address: string): string | undefined {
  const former = changes.find(({ outer }) => address in outer)?.member
  return former && `${machineOf(former)} is still moving away from ${address}: first run "windrose fleet sync"`
}
