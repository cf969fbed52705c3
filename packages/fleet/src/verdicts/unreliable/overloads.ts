import { FAMILIES } from '@windrose/guarantees'
import type { Endpoint, Family } from '@windrose/steering'
import { poolOfId, serviceOfId } from '@windrose/text'
import * as z from 'zod'
import { endpointFamily } from '../../table/endpoint-index.ts'
import { episodeOf } from '../records/endpoint-record.ts'
import { backoffAt, isPartialMove, Shed } from '../records/move.ts'
import { familyFailure, isEpisodeOpen } from '../records/pool-record.ts'
import { MARGIN, returnClients } from './comparison.ts'
import { type PoolEndpoints, poolFamilyKey } from './pool-grades.ts'
import type { ScoringContext } from './scoring-context.ts'

/** Pools of one service that share their clients. Pools are named `service/site`. */
export interface Overload {
  /** The pool that failed under the clients of another, that other one, and the family of these clients. A pool that sheds is both. */
  readonly taker: string
  readonly left: string
  readonly family: Family
  /**
   * Whether they share for long. Two bursts in a row look like overload, so pools first share for some minutes, and longer only if the
   * failures then return.
   */
  readonly isLasting: boolean
  /** The pools that share. Empty before and after the sharing. */
  readonly pools: readonly string[]
  /** Set after a first fall. That may be an outage, so no pools share yet. */
  readonly isSuspected?: true | undefined
  /** Counts the changes. All servers take the highest. */
  readonly serial?: number | undefined
  /** When the pools last changed, in milliseconds of LivedClock. In the state file, its age. */
  readonly since: number
}

/** Says in a sentence which pool has failed under whose clients. */
export function describeOverload({ taker, left }: Overload): string {
  return `${taker} ${taker === left ? 'had errors under its full load' : `failed when it got the clients of ${left}`}`
}

/** The schema of an overload in the state file, or from another server. */
export const OVERLOAD: z.ZodType<Overload> = z.object({
  taker: z.string(),
  left: z.string(),
  family: z.enum(FAMILIES),
  isLasting: z.boolean(),
  pools: z.array(z.string()),
  isSuspected: z.literal(true).optional(),
  serial: z.int().min(0).optional(),
  since: z.number(),
})

/** The overloads in the state file, or of another server, by the name of the service. */
export type SavedOverloads = Readonly<Record<string, Overload>>

/**
 * Finds the pools that fail from overload. Overload that takes pools down in turn leaves no time for a comparison. So pools that fall
 * under each other's clients share them (C11). A single fall may be an outage, so sharing begins only if the pool recovers and a
 * second fall follows. See docs/decisions/overload-is-shared.md.
 */
export class Overloads {
  /** Grows with each change that the other servers must learn of. */
  revision = 0
  readonly #overloads = new Map<string, Overload>()

  constructor(saved: SavedOverloads, now: number) {
    for (const [service, overload] of Object.entries(saved))
      this.set(service, { ...overload, since: now - overload.since }, overload.serial ?? 0)
  }

  get size(): number {
    return this.#overloads.size
  }

  /** The overloads in which pools share now. */
  get all(): readonly Overload[] {
    return this.#overloads
      .values()
      .filter(({ pools }) => pools.length > 0)
      .toArray()
  }

  /** The keys of the pools that share, or whose fall is watched. */
  get keys(): readonly string[] {
    return [...this.#overloads.values()]
      .flatMap(({ pools, taker, isSuspected }) => (isSuspected ? taker : pools))
      .flatMap((pool) => [`${pool} ipv4`, `${pool} ipv6`])
  }

  /** Whether another server's overload of a service replaces this one's. All take the same, also if two have decided at once. */
  isNews(service: string, heard: Overload, now: number): boolean {
    const own = this.#overloads.get(service)
    if (now - heard.since >= (heard.pools.length === 0 ? RETURN_MS : LASTING_MS)) return false
    const lead = (heard.serial ?? 0) - (own?.serial ?? 0)
    return own === undefined || lead > 0 || (lead === 0 && orderOf(heard) > orderOf(own))
  }

  /** Replaces the overload of a service. One of this server gets the next serial. */
  set(service: string, overload: Overload, serial: number = (this.#overloads.get(service)?.serial ?? 0) + 1): void {
    this.#overloads.set(service, { ...overload, serial })
    this.revision++
  }

  isSharing({ id }: Endpoint): boolean {
    return this.#overloads.size > 0 && this.#overloads.get(serviceOfId(id))?.pools.includes(poolOfId(id)) === true
  }

  /** Call it when a pool has just fallen. It is out anyway, so only a pool that steering keeps away can relieve it. */
  seeFall(taker: PoolEndpoints, context: ScoringContext): void {
    const { records, grades, moves, read, now } = context
    if (!mayShare(taker, context) || this.isSharing(taker[0]!)) return
    const relieved = grades
      .siblings(taker)
      .filter((pool) => mayShare(pool, context) && grades.isUp(pool) && !grades.takesClients(pool))
      .filter((pool) => !isEpisodeOpen(episodeOf(records.of(pool[0]!))) || read(grades.serving(pool)).share < MARGIN)
      .filter((pool) => moves.hasTakenClients(taker, pool) && moves.canShare(pool, taker))
    if (relieved.length === 0) return
    const service = serviceOfId(nameOf(taker))
    const known = this.#overloads.get(service)
    const { pools = [], isLasting = false } = known ?? {}
    const cause = { taker: nameOf(taker), left: nameOf(relieved[0]!), family: endpointFamily(taker[0]!) }
    // Another server may have seen the same fall a moment earlier.
    if (known?.taker === cause.taker && now - known.since < SAME_FALL_MS) return
    const isSecond =
      known?.isSuspected && now - known.since < SECOND_FALL_MS && hasRecovered(known, cause.taker, context)
    if (!isSecond && !isLasting && pools.length === 0)
      return void this.set(service, { ...cause, isLasting, pools, isSuspected: true, since: now })
    const joined = [...new Set([...pools, ...[taker, ...relieved].map(nameOf)])].sort()
    this.set(service, { ...cause, isLasting, pools: joined, since: now })
    for (const key of [taker, ...relieved].map(([first]) => poolFamilyKey(first!)))
      if (records.moveOf(key)!.to !== Shed.none) records.setMove(key, returnClients(records.moveOf(key)!, now))
  }

  /** Continues and ends the sharing. `pools` has those of `keys` that exist. */
  step(pools: ReadonlyMap<string, PoolEndpoints>, context: ScoringContext): void {
    const find = (name: string): readonly PoolEndpoints[] =>
      FAMILIES.map((family) => pools.get(`${name} ${family}`)).filter((pool) => pool !== undefined)
    for (const [service, overload] of this.#overloads) {
      const sharing = overload.pools.flatMap(find)
      const ageMs = context.now - overload.since
      const isAllowed =
        sharing.every((pool) => mayShare(pool, context)) && overload.pools.every((name) => find(name).length > 0)
      const [taker] = sharing.length > 0 || overload.isSuspected ? find(overload.taker) : []
      const isOutage = taker !== undefined && failingMs(overload, context) > context.grades.ttlMs(taker) + RECOVERY_MS
      const ended = { ...overload, pools: [], isSuspected: undefined, since: context.now }
      if (!isAllowed || (sharing.length === 0 && ageMs >= RETURN_MS)) {
        this.#overloads.delete(service)
        this.revision++
      } else if (isOutage) this.set(service, { ...ended, isLasting: false })
      else if (sharing[0] && ageMs >= (overload.isLasting ? LASTING_MS : TRIAL_MS + context.grades.ttlMs(sharing[0])))
        this.set(service, { ...ended, isLasting: true })
    }
  }

  save(now: number): SavedOverloads {
    const saved = [...this.#overloads].map(([service, overload]) => [
      service,
      { ...overload, since: Math.round(now - overload.since) },
    ])
    return Object.fromEntries(saved)
  }
}

/**
 * Returns the overload of a pool that has given up a part of its clients, because it shares them too. That lasts once it has failed twice
 * more with all of them.
 */
export function sheddingOf(
  members: PoolEndpoints,
  takers: readonly PoolEndpoints[],
  { records, now }: ScoringContext,
): Overload | undefined {
  const move = records.moveOf(poolFamilyKey(members[0]!))!
  const name = nameOf(members)
  if (!isPartialMove(move) || takers.length === 0) return undefined
  const isLasting = (backoffAt(move, Shed.none, now)?.strikes ?? 0) >= 2
  const pools = [name, ...takers.map(nameOf)].sort()
  return { taker: name, left: name, family: endpointFamily(members[0]!), isLasting, pools, since: move.at }
}

/**
 * Whether a pool may share its clients with another. A capacity knows the load, so it wins. Manual failback holds a pool that has failed,
 * so it cannot share.
 */
export function mayShare(pool: PoolEndpoints, { index, avoids }: ScoringContext): boolean {
  const { service, manualFailback } = index.configuration.endpoints[pool[0]!.index]!
  return pool.some(avoids) && !manualFailback && index.configuration.services[service]!.capacity !== true
}

/** For how long the pool that fell has been failing; 0 if it works. */
function failingMs({ taker, family }: Overload, { records, now }: ScoringContext): number {
  const record = records.pools.get(taker)?.[family]
  return record !== undefined && familyFailure(record) ? Math.max(1, now - record.since) : 0
}

/** Whether the pool that fell first has worked since. One that only loses more machines, or its other family, has not. */
function hasRecovered(first: Overload, fallsNow: string, context: ScoringContext): boolean {
  if (first.taker !== fallsNow) return failingMs(first, context) === 0
  return (context.records.pools.get(first.taker)?.[first.family].okUntil ?? 0) > first.since + SAME_FALL_MS
}

function orderOf({ pools, isLasting, isSuspected, taker }: Overload): string {
  return `${pools.length} ${pools} ${isLasting} ${isSuspected} ${taker}`
}

function nameOf([first]: PoolEndpoints): string {
  return poolOfId(first!.id)
}

/**
 * For how long a lasting overload is shared. Then each pool gets its own clients again. If they are still too many, requests fail for some
 * minutes.
 */
const LASTING_MS = 30 * 60_000
const TRIAL_MS = 5 * 60_000
/** Servers see one fall at most so far apart. */
const SAME_FALL_MS = 8000
/** Pools that collapse in turn do so within this time of each other. */
const SECOND_FALL_MS = 3 * 60_000
/** An overloaded pool is up again so long after its clients have left. One that stays down has an outage. */
const RECOVERY_MS = 20_000
/** Overload that lasts returns within this time after the sharing has ended. */
const RETURN_MS = 10 * 60_000
