import type { Fleet, Peer } from '@windrose/fleet'
import { levelNames, type PeerEntry } from '@windrose/store'
import { BEAT_MS } from '@windrose/system'

/** The names of the parts in which servers share their lists. */
export const LIST_PARTS: ReturnType<typeof levelNames<'lists'>> = levelNames('lists')
const SOURCE_PARTS = [...LIST_PARTS, 'horizon', 'readings']

type Heard = Pick<Fleet, 'peers' | 'replication' | 'prober'>

/** Tracks up to when this server has read the lists of all other servers. Times are those of the SteadyClock. */
export class PeerSync {
  readonly #fleet: Heard
  /** By key: the last beat whose parts were all read, and when. */
  #servers = new Map<string, { readonly beat: number; readonly at: number }>()
  /** All servers have been heard since then. */
  heardAt: number

  constructor(fleet: Heard, heardAt: number) {
    this.#fleet = fleet
    this.heardAt = heardAt
  }

  /** Call it in each step of the fleet. Returns the length of a silence that has just ended, or 0. */
  listen(now: number): number {
    const { peers, replication, prober } = this.#fleet
    const { replicator, hasHeard } = replication
    const before = this.#servers
    this.#servers = new Map()
    let heardAt = prober.isCut || !hasHeard ? this.heardAt : now
    for (const { key, kind, isAlive, body } of peers) {
      const entry = replicator.received.get(key)
      if (kind !== 'server' || entry === undefined) continue
      const last = before.get(key) ?? { beat: -1, at: this.heardAt }
      // Owners cannot reach a server that is cut off, although its beats may arrive.
      const isNew = isAlive && !body.cut && entry.beat !== last.beat && hasCurrentParts(entry)
      this.#servers.set(key, isNew ? { beat: entry.beat, at: now } : last)
      if (!isNew) heardAt = Math.min(heardAt, last.at)
    }
    const silentMs = heardAt - this.heardAt
    this.heardAt = Math.max(this.heardAt, heardAt)
    return silentMs > GAP_MS ? silentMs : 0
  }
}

/**
 * The gap between two beats from which a server counts as unheard. It is longer than the time between two reads of a beat, even if one
 * comes too early for it.
 */
export const GAP_MS: number = 2.5 * BEAT_MS

/** Whether all that a server publishes of sources was read in the versions that its beat names. */
export function hasCurrentParts({ incarnation, versions, parts }: PeerEntry): boolean {
  return SOURCE_PARTS.every((name) => {
    const named = versions.get(name)
    const part = parts.get(name)
    return named === undefined || (part?.incarnation === incarnation && part.part >= named)
  })
}

/** The id of a server, `VANTAGE/NAME`, as lists name it. */
export function serverIdOf({ vantage, name }: Pick<Peer, 'vantage' | 'name'>): string {
  return `${vantage}/${name}`
}
