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
  readonly said: RolloutsPart | undefined
}

/** Reads what other servers say about rollouts. Agents only vote, so nothing of theirs counts. */
export class RolloutPeers {
  readonly #fleet: Fleet
  readonly #said = new WeakMap<object, RolloutsPart>()
  /** By part: the hash for which its offer was damaged. */
  readonly #damaged = new WeakMap<object, string>()

  constructor(fleet: Fleet) {
    this.#fleet = fleet
  }

  get all(): readonly RolloutPeer[] {
    return this.#fleet.peers.flatMap(({ key, kind, vantage, name, isAlive, knownMs }) => {
      const heard = this.#fleet.replicator.heard.get(key)
      if (kind !== 'server' || heard === undefined) return []
      const part = heard.parts.get('rollouts')
      const said = part && (this.#said.get(part) ?? partOf(heard, 'rollouts'))
      if (part !== undefined) this.#said.set(part, said!)
      const takesPart = heard.versions.has('rollouts') && said?.isOff !== true
      // An entry that is new to this process may be of a living server: its next beat shows that.
      return { server: `${vantage}/${name}`, takesPart, isLost: !isAlive && knownMs >= SILENCE_MS, said }
    })
  }

  /** The revision with this hash, if a server offers it. */
  async fetch(hash: string): Promise<PackedRevision | undefined> {
    for (const heard of [...this.#fleet.replicator.heard.values()]) {
      const part = heard.parts.get('revisions')
      if (heard.kind !== 'server' || part === undefined || this.#damaged.get(part) === hash) continue
      const offered = partOf(heard, 'revisions')[hash]
      if (typeof offered !== 'string') continue
      const packed = await unpackRevision(hash, Buffer.from(offered, 'base64'))
      if (packed !== undefined) return packed
      this.#damaged.set(part, hash)
    }
    return undefined
  }
}
