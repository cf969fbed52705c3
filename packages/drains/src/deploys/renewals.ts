import { openSavedValue, type SavedValue, type Server } from '@windrose/core'
import { goodFields, lacksContact, type SharedPart } from '@windrose/fleet'
import type { Override } from '@windrose/overrides'
import { teamOfAuthor } from '@windrose/system'
import { formatOverrideTarget } from '@windrose/text'
import * as z from 'zod'

interface Renewal {
  readonly count: number
  /** Whether the command may go on without another renewal, because its token is about to expire. */
  readonly isLast: boolean
}

/** By the id of the drain. The state file and the part `renewals` have this form. */
type SavedRenewals = Readonly<Record<string, Renewal>>

const RENEWALS = goodFields(z.object({ count: z.int().min(0), isLast: z.boolean() }))

/**
 * Knows which deploys still run (T11). A command renews its drain at any server. The servers pass on the highest count of renewals, and
 * each measures by its own clock for how long that has not grown.
 */
export class Renewals {
  readonly #server: Server
  readonly #part: SharedPart<SavedRenewals>
  readonly #file: SavedValue
  /** `heardAt` is in milliseconds of LivedClock. */
  readonly #known = new Map<string, Renewal & { heardAt: number }>()
  #published = '{}'

  constructor(server: Server) {
    this.#server = server
    this.#part = server.fleet.parts.share('renewals', { read: (body) => RENEWALS.parse(body) })
    this.#file = openSavedValue(server, 'renewals.json', 'renewals')
    this.#merge(RENEWALS.parse(this.#file.loaded))
    server.fleet.parts.beforeBeat(() => this.#exchange())
  }

  /** Records a renewal. It has no effect on a plain drain, or on one that has ended. */
  renew({ id }: Override, isLast: boolean): void {
    this.#merge({ [id]: { count: (this.#known.get(id)?.count ?? 0) + 1, isLast } })
  }

  /** Whether a command has renewed the drain, and has stopped that without notice. */
  isAbandoned({ id }: Override): boolean {
    return (this.#sinceRenewal(id) ?? 0) >= ABANDONED_MS
  }

  /** The time since the last renewal. Undefined if none is expected: the drain is abandoned, or nobody renews it by design. */
  silentMs(drain: Override): number | undefined {
    return this.isAbandoned(drain) ? undefined : this.#sinceRenewal(drain.id)
  }

  /** The drains in force of the same owner's earlier deploys of the same target. */
  earlierThan({ id, deploy, target, author, createdAt }: Override): readonly Override[] {
    const { inForce } = this.#server.fleet.overrides
    if (deploy === undefined || !inForce.some((override) => override.id === id)) return []
    return inForce.filter(
      (override) =>
        override.deploy !== undefined &&
        override.id !== id &&
        override.createdAt <= createdAt &&
        teamOfAuthor(override.author) === teamOfAuthor(author) &&
        formatOverrideTarget(override.target) === formatOverrideTarget(target),
    )
  }

  #sinceRenewal(id: string): number | undefined {
    const known = this.#known.get(id)
    return known === undefined || known.isLast ? undefined : this.#server.fleet.clock.now() - known.heardAt
  }

  /** Also forgets the drains that have ended. */
  #merge(renewals: SavedRenewals): void {
    const { overrides, clock } = this.#server.fleet
    const ids = new Set(overrides.inForce.flatMap(({ id, deploy }) => (deploy === undefined ? [] : id)))
    for (const id of this.#known.keys()) if (!ids.has(id)) this.#known.delete(id)
    for (const [id, renewal] of Object.entries(renewals)) {
      if (ids.has(id) && rankOf(renewal) > rankOf(this.#known.get(id)))
        this.#known.set(id, { ...renewal, heardAt: clock.now() })
    }
  }

  #exchange(): void {
    const { fleet } = this.#server
    for (const renewals of [{}, ...this.#part.all().map(({ body }) => body)]) this.#merge(renewals)
    if (!this.#hearsRenewals()) {
      for (const known of this.#known.values())
        if (fleet.clock.now() - known.heardAt < ABANDONED_MS) known.heardAt = fleet.clock.now()
    }
    const renewals = Object.fromEntries(this.#known.entries().map(([id, { count, isLast }]) => [id, { count, isLast }]))
    const text = JSON.stringify(renewals)
    if (text !== this.#published) this.#part.publish(renewals)
    this.#published = text
    // A count only has to grow, so it is not worth a write.
    this.#file.save(Object.fromEntries(this.#known.entries().map(([id, { isLast }]) => [id, { count: 0, isLast }])))
  }

  /** Silence proves nothing if the command may be at a server that this one cannot hear. */
  #hearsRenewals(): boolean {
    const { replication, contact } = this.#server.fleet
    const { hasCaughtUp, hasStores, replicator } = replication
    return !hasStores || (hasCaughtUp && replicator.reachesStore && !lacksContact(contact))
  }
}

/** A command that changes its server may get the same count twice. */
function rankOf(renewal: Renewal | undefined): number {
  return renewal === undefined ? -1 : 2 * renewal.count + Number(renewal.isLast)
}

const ABANDONED_MS = 30_000
