import type { Server } from '@windrose/core'
import { type ForeignFields, fieldsOf, type SharedPart } from '@windrose/fleet'
import { SILENCE_MS } from '@windrose/system'
import * as z from 'zod'
import { type RolloutLedger, readLedger } from './ledger.ts'
import { type PackedRevision, unpackRevision } from './revision-cache.ts'
import type { Waiter } from './turns.ts'

/** What a server publishes about rollouts. */
export interface RolloutsPart {
  /** Whether it has taken revisions earlier, but no longer does. */
  readonly isOff?: boolean | undefined
  readonly ledger: RolloutLedger
  /** The hash of the revision that it serves; null for its own files. */
  readonly serving: string | null
  /** Why it does not serve what it should. */
  readonly problem?: string | undefined
  /** The owners that wait there for their turn. */
  readonly waiting: readonly Waiter[]
}

const PART = z.object({
  isOff: z.boolean().optional().catch(undefined),
  serving: z.string().max(64).nullable().catch(null),
  problem: z.string().max(4000).optional().catch(undefined),
  waiting: z
    .array(z.object({ team: z.string().max(64).optional(), isLast: z.boolean().optional() }))
    .max(2000)
    .catch([]),
})

/** Reads the part of another server. */
export function readRolloutsPart(body: unknown): RolloutsPart {
  const fields = fieldsOf(body)
  return { ...PART.parse(fields), ledger: readLedger(fields['ledger']) }
}

/** Another server, as rollouts see it. */
export interface RolloutPeer {
  /** `vantage/name` */
  readonly server: string
  readonly takesPart: boolean
  readonly isLost: boolean
  /** Undefined until it is read. The same object until the server publishes another one. */
  readonly reported: RolloutsPart | undefined
}

/** Exchanges ledgers and revisions with the other servers. */
export class RolloutPeers {
  readonly #server: Pick<Server, 'fleet' | 'host'>
  readonly #rollouts: SharedPart<RolloutsPart>
  /** Gzip in base64, by hash. */
  readonly #revisions: SharedPart<ForeignFields>
  /** By the offers of a server: the hash for which its offer was damaged. */
  readonly #damaged = new WeakMap<ForeignFields, string>()
  #published: { readonly part: RolloutsPart; readonly hashes: string } | undefined

  constructor(server: Pick<Server, 'fleet' | 'host'>) {
    this.#server = server
    this.#rollouts = server.fleet.parts.share('rollouts', { read: readRolloutsPart })
    this.#revisions = server.fleet.parts.share('revisions', { read: fieldsOf })
  }

  get all(): readonly RolloutPeer[] {
    const { peers, replication } = this.#server.fleet
    return peers.flatMap(({ key, kind, vantage, name, isAlive, knownMs }) => {
      const received = replication.replicator.received.get(key)
      if (kind !== 'server' || received === undefined) return []
      const reported = this.#rollouts.of(key)
      const takesPart = received.versions.has('rollouts') && reported?.isOff !== true
      // An entry that is new to this process may be of a living server: its next beat shows that.
      return { server: `${vantage}/${name}`, takesPart, isLost: !isAlive && knownMs >= SILENCE_MS, reported }
    })
  }

  /** The revision with this hash, if a server offers it. */
  async fetch(hash: string): Promise<PackedRevision | undefined> {
    for (const { body: offers } of this.#revisions.all()) {
      const offered = offers[hash]
      if (typeof offered !== 'string' || this.#damaged.get(offers) === hash) continue
      const packed = await unpackRevision(this.#server.host.compression, hash, Buffer.from(offered, 'base64'))
      if (packed !== undefined) return packed
      this.#damaged.set(offers, hash)
    }
    return undefined
  }

  /** Publishes what has changed. A server that has never taken part publishes nothing. */
  publish(part: RolloutsPart, offered: readonly PackedRevision[]): void {
    const before = this.#published
    if (part.isOff && before === undefined) return
    const hashes = [...new Set(offered.map(({ hash }) => hash))].sort().join()
    if (hashes !== before?.hashes) {
      const contents = offered.map(({ hash, gzipped }) => [hash, gzipped.toString('base64')])
      this.#revisions.publish(Object.fromEntries(contents), before !== undefined)
    }
    const isSame = (['isOff', 'ledger', 'serving', 'problem', 'waiting'] as const).every(
      (key) => part[key] === before?.part[key],
    )
    if (!isSame) this.#rollouts.publish(part, before !== undefined)
    this.#published = { part, hashes }
  }
}
