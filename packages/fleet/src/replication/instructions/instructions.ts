import type { AlertEnd, Challenge, Override, Revocation } from '@windrose/overrides'
import type { Log } from '@windrose/system'
import { tidyAlertEnds, tidyOverrides } from './alert-versions.ts'
import { FleetSet, type SavedSet, type SetContext } from './fleet-set.ts'
import { isAlertEnd, isChallenge, isOverride, isRevocation, logOverride } from './read-instruction.ts'
import type { AddressedConfiguration } from './renames/address-layout.ts'
import { FollowedOverrides } from './renames/followed-overrides.ts'

/** The names of the sets. Each is also that of a part, and of a field of the state file. */
const NAMES = ['overrides', 'challenges', 'revoked', 'resolved'] as const

/** The sets from a state file or another process. Each set checks its own entries. */
type UncheckedSets = { readonly [Name in (typeof NAMES)[number]]?: unknown }

/** All sets of instructions, as the state file has them. */
export interface SavedInstructions {
  readonly overrides: SavedSet<Override>
  readonly challenges: SavedSet<Challenge>
  readonly revoked: SavedSet<Revocation>
  readonly resolved: SavedSet<AlertEnd>
}

/** All sets of instructions that operators give to the fleet. Times are in epoch milliseconds. */
export class Instructions {
  readonly overrides: FleetSet<Override>
  readonly challenges: FleetSet<Challenge>
  readonly revoked: FleetSet<Revocation>
  readonly resolved: FleetSet<AlertEnd>
  readonly #followed: FollowedOverrides

  /** `savedEndpoints` are the ids of the endpoints that the state file has verdicts on. */
  constructor(
    context: SetContext,
    saved: UncheckedSets | undefined,
    savedEndpoints: readonly string[],
    configuration: AddressedConfiguration,
  ) {
    this.#followed = new FollowedOverrides(configuration, savedEndpoints)
    this.overrides = new FleetSet(context, 'overrides', isOverride, tidyOverrides, this.#followed)
    this.challenges = new FleetSet(context, 'challenges', isChallenge)
    this.revoked = new FleetSet(context, 'revoked', isRevocation)
    this.resolved = new FleetSet(context, 'resolved', isAlertEnd, tidyAlertEnds)
    for (const name of NAMES) this[name].begin(saved?.[name], context.timeMs())
  }

  get saved(): SavedInstructions {
    const { overrides, challenges, revoked, resolved } = this
    return {
      overrides: overrides.saved,
      challenges: challenges.saved,
      revoked: revoked.saved,
      resolved: resolved.saved,
    }
  }

  /** Adds the entries of an earlier process of this server. True if any entry is new. */
  merge(sets: UncheckedSets, timeMs: number): boolean {
    return NAMES.map((name) => this[name].merge(sets[name], timeMs)).includes(true)
  }

  /** Switches to another configuration, or to other endpoints in `changed` rows. True if an override has followed its addresses. */
  adopt(configuration: AddressedConfiguration, changed?: readonly number[]): boolean {
    return this.#followed.adopt(configuration, changed) && this.overrides.review()
  }

  /** Begins and ends the entries whose time has come. */
  passTime(timeMs: number, log: Log): void {
    for (const [event, override] of this.overrides.passTime(timeMs)) logOverride(log, event, override)
    if (this.#followed.passTime(timeMs)) this.overrides.review()
    this.challenges.passTime(timeMs)
    this.resolved.passTime(timeMs)
  }
}
