import { type Fleet, partOf, type RolloutsPart } from '@windrose/fleet'
import { SILENCE_MS } from '@windrose/health'
import { type PackedRevision, unpackRevision } from './revision-cache.ts'

/** Another server, as rollouts see it. */
export interface RolloutPeer {
  /** `vantage/name` */
  readonly server: string
  readonly takesPart: boolean
  readonly isLost: boolean
  /** Undefined until it is read. The same object until the server publishes another one. */
  readonly reported: RolloutsPart | undefined
}

/** Reads what other servers say about rollouts. Agents only vote, so nothing of theirs counts. */
export class RolloutPeers {
  readonly #fleet: Fleet
  readonly #reported = new WeakMap<object, RolloutsPart>()
  /** By part: the hash for which its offer was damaged. */
  readonly #damaged = new WeakMap<object, string>()

  constructor(fleet: Fleet) {
    this.#fleet = fleet
  }

  get all(): readonly RolloutPeer[] {
    return this.#fleet.peers.flatMap(({ key, kind, vantage, name, isAlive, knownMs }) => {
      const received = this.#fleet.replicator.received.get(key)
      if (kind !== 'server' || received === undefined) return []
      const part = received.parts.get('rollouts')
      const reported = part && (this.#reported.get(part) ?? partOf(received, 'rollouts'))
      if (part !== undefined) this.#reported.set(part, reported!)
      const takesPart = received.versions.has('rollouts') && reported?.isOff !== true
      // An entry that is new to this process may be of a living server: its next beat shows that.
      return { server: `${vantage}/${name}`, takesPart, isLost: !isAlive && knownMs >= SILENCE_MS, reported }
    })
  }

  /** The revision with this hash, if a server offers it. */
  async fetch(hash: string): Promise<PackedRevision | undefined> {
    for (const received of [...this.#fleet.replicator.received.values()]) {
      const part = received.parts.get('revisions')
      if (received.kind !== 'server' || part === undefined || this.#damaged.get(part) === hash) continue
      const offered = partOf(received, 'revisions')[hash]
      if (typeof offered !== 'string') continue
      const packed = await unpackRevision(hash, Buffer.from(offered, 'base64'))
      if (packed !== undefined) return packed
      this.#damaged.set(part, hash)
    }
    return undefined
  }
}
