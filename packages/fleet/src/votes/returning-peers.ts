import { isUpState, positionsIn, riseAfterCutMs, type TargetIds, TargetState, type Vote } from '@windrose/health'
import { BEAT_MS, Memo } from '@windrose/system'
import { isVoting, type Peer } from '../replication/peers.ts'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import { type Contact, steadyMs } from './contact.ts'

const PARTS = ['isBehind', 'lacksList'] as const

interface Presence {
  /** The `start` of the process that votes; absent while it does not vote. */
  readonly start?: number
  /** The targets that it saw failing when it returned, by id, each with the time by which it must have seen them rise. */
  readonly outdated: Map<string, number>
  /** Its votes when it last counted, and the targets that they are for. */
  readonly last?: (Pick<Peer, 'states'> & Pick<EndpointIndex, 'targets'>) | undefined
  /** The parts of the votes that it brings along which have not arrived yet. */
  readonly awaited?: readonly (typeof PARTS)[number][]
}

/**
 * Ignores for a while the old failures that a returning server or agent reports. A peer that returns may have been behind a broken link, or
 * have an old disk, and calls endpoints down until it has seen them rise. So the failures that it brings along do not count against
 * somebody's "up" for as long as a rise takes. New failures count at once, and so do those that it had reported before it left: a peer that
 * pauses again and again would otherwise never be heard.
 */
export class ReturningPeers {
  #presences: ReadonlyMap<string, Presence> = new Map()

  /** Notes which peers have returned. Call it at every step. `now` is in milliseconds of LivedClock. */
  see(peers: readonly Peer[], { targets }: EndpointIndex, now: number, contact: Contact): void {
    // A peer that was never away is heard within two beats of the start.
    const isFirstHearing = contact.phase === 'starting' && steadyMs(contact) <= 2 * BEAT_MS
    const presenceOf = (peer: Peer): Presence => {
      const known = this.#presences.get(peer.key)
      if (!isVoting(peer)) return { outdated: new Map(), last: known?.last }
      const awaited = PARTS.filter((part) => peer[part])
      const last = awaited.length > 0 ? known?.last : { states: peer.states, targets }
      if (known !== undefined && known.start === peer.start && known.awaited?.every((part) => peer[part])) {
        // The time of its latest beat counts: a peer that has died meanwhile could not report the rise.
        for (const [id, until] of known.outdated) if (now - peer.ageMs >= until) known.outdated.delete(id)
        return { ...known, last }
      }
      const reported = new Set(
        known?.last?.targets.flatMap(({ id }, i) => (known.last!.states[i] === TargetState.down ? id : [])),
      )
      const failed = isFirstHearing
        ? []
        : targets.filter(({ id }, i) => peer.states[i]! & TargetState.down && !reported.has(id))
      const rises = failed.map(({ id, check }) => [id, now + riseAfterCutMs(check)] as const)
      return { start: peer.start, outdated: new Map(rises), awaited, last }
    }
    this.#presences = new Map(peers.map((peer) => [peer.key, presenceOf(peer)]))
  }

  /** The same voters, without the votes that do not count yet. */
  withhold<T extends Vote & { readonly key: string | undefined }>(
    voters: readonly T[],
    { list }: EndpointIndex,
  ): readonly T[] {
    const outdated = voters.map(({ key }) => this.#presences.get(key ?? '')?.outdated)
    if (!outdated.some((failures) => failures?.size)) return voters
    const rows = voters.map(({ states }) => states)
    // Rows that stay the same objects are not counted again. Outdated failures are only ever removed, so their number shows a change.
    const inputs = [list, ...rows, ...outdated, ...outdated.map((failures) => failures?.size)]
    const counting = COUNTING.of(this, inputs, () => rows.map((_, i) => withoutOutdated(rows, i, outdated, list)))
    return voters.map((voter, i) => ({ ...voter, states: counting[i]! }))
  }
}

const COUNTING = new Memo<readonly Uint8Array[]>()

/** The votes of one voter that count. It also forgets its outdated failures that have risen, or that the others confirm. */
function withoutOutdated(
  rows: readonly Uint8Array[],
  voter: number,
  all: readonly (Presence['outdated'] | undefined)[],
  list: TargetIds,
): Uint8Array {
  const outdated = all[voter]
  if (!outdated?.size) return rows[voter]!
  const states = rows[voter]!.slice()
  const positions = positionsIn(list)
  for (const id of outdated.keys()) {
    const i = positions.get(id)
    if (i === undefined) continue
    if (states[i] === TargetState.up) outdated.delete(id)
    else if (rows.some((row, other) => other !== voter && isUpState(row[i]!))) states[i] = TargetState.none
    // To withhold a true failure later would bring a recovering target back early, and take it out again when the time is over.
    else if (rows.some((row, other) => row[i] === TargetState.down && !all[other]?.has(id))) outdated.delete(id)
  }
  return states
}
