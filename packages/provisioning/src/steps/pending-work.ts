import type { AddressChange } from '../folder/address-change.ts'
import type { MemberChange } from '../folder/changes/change-machine.ts'
import type { PublishedMove } from '../folder/changes/change-settings.ts'
import type { FleetMember } from '../folder/member.ts'
import type { FolderMember, FolderServer } from '../folder/read-folder.ts'

/**
 * How the machines differ from what the folder records. `init`, `fleet add` and `fleet remove` know the difference that they have
 * made, and `fleet sync` finds it by looking. `listSteps` turns it into steps for both.
 */
export interface PendingWork {
  /** The running server from which new machines get what all share. Undefined in a new fleet. */
  readonly model: FolderServer | undefined
  /** The members that are not set up. */
  readonly bare: readonly FolderMember[]
  /** Whether a server begins to answer that `fleet add` has not made. */
  readonly isFounding: boolean
  /** The members that have no folder. */
  readonly unknown: readonly FleetMember[]
  readonly trusted: readonly MembershipUpdate[]
  readonly leaving: readonly Leaving[]
  readonly moves: readonly PublishedMove[]
  /** Whether other tools than `apply` deploy the fleet settings. */
  readonly lacksRevisions: boolean
  /** The machines with another version than the package. */
  readonly installs: readonly { readonly member: FolderMember; readonly from: string; readonly to: string }[]
  readonly stopped: readonly FolderMember[]
  /** The machines whose process has an earlier program or list of stores than their files. */
  readonly outdated: readonly FolderMember[]
  /** The machines that an earlier run has changed, and not seen come back. */
  readonly unconfirmed: readonly FolderMember[]
  readonly edited: readonly FileUpdate[]
  readonly tokens: readonly TokenUpdate[]
  readonly renewal: Renewal
  readonly readdressing: Readdressing
  /** Whether this run may restart a machine. */
  readonly mayRestart: (member: FolderMember) => boolean
}

/** What is left of `fleet move`. */
export interface Readdressing {
  readonly changes: readonly AddressChange[]
  /** The machines whose files have a former address. */
  readonly machines: readonly FolderMember[]
  /** The servers through which to change the fleet settings. */
  readonly publishers: readonly FolderMember[]
  /** Every revision in force was seen to have none of the former addresses. */
  readonly isPublished?: boolean
}

/** The files that a machine gets from its folder, and those that it loses, by their paths below /etc. */
export interface FileUpdate {
  readonly member: FolderMember
  readonly paths: readonly string[]
  readonly removed: readonly string[]
}

/** The new token file of a server, and the names of the tokens that change. */
export interface TokenUpdate {
  readonly member: FolderMember
  readonly path: string
  readonly text: string
  readonly added: readonly string[]
  readonly removed: readonly string[]
}

/** A member that joins or leaves, and the machines that do not know it yet. */
export interface MembershipUpdate {
  readonly change: MemberChange
  readonly machines: readonly FolderMember[]
  /** The identities that they shall list as removed. */
  readonly identities?: readonly string[]
}

/** A member that leaves, and the machines that still trust it. */
export interface Leaving extends MembershipUpdate {
  readonly member: FolderMember
  readonly isLost: boolean
  readonly isRunning: boolean
  /** Whether the steps must tell the user to wait for resolvers. `fleet sync` lists a server only when that time is over. */
  readonly mustWait: boolean
}

/** The machines that need each stage of a renewal of the certificates. */
export type Renewal = Readonly<Record<'untrusting' | 'stores' | 'apis' | 'trustingOld', readonly FolderMember[]>>

/** The work of a fleet whose machines match the folder. */
export const NO_WORK: PendingWork = {
  model: undefined,
  bare: [],
  isFounding: false,
  unknown: [],
  trusted: [],
  leaving: [],
  moves: [],
  lacksRevisions: false,
  installs: [],
  stopped: [],
  outdated: [],
  unconfirmed: [],
  edited: [],
  tokens: [],
  renewal: { untrusting: [], stores: [], apis: [], trustingOld: [] },
  readdressing: { changes: [], machines: [], publishers: [] },
  mayRestart: () => true,
}
