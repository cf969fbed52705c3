import { drainAfterFall, isDrainAfterFall, type Override } from '@windrose/overrides'
import type { Log } from '@windrose/system'
import {
  BEAT_MS,
  elapsedMs,
  type LivedTime,
  LONG_AGO,
  laterOf,
  livedTimeOf,
  type Moment,
  SILENCE_MS,
} from '@windrose/system'
import { formatOverrideTarget } from '@windrose/text'
import type { FleetSet } from '../replication/instructions/fleet-set.ts'
import { EQUAL_CLOCKS_MS } from '../replication/instructions/peer-uptimes.ts'
import type { Peer } from '../replication/peers.ts'
import type { EndpointIndex } from '../table/endpoint-index.ts'
import { type Contact, hearsMost, lacksContact, steadyMs, votingMs } from '../votes/contact.ts'
import { type FailedPool, findFailedPools } from './failback-pools.ts'
import type { HealthRecords } from './records/records.ts'

/** The state of the fleet at one step, from which manual failback decides. */
export interface FailbackSituation extends Moment {
  readonly endpointIndex: EndpointIndex
  readonly peers: readonly Peer[]
  readonly contact: Contact
  /** Whether verdicts or overrides have changed. */
  readonly hasChanged: boolean
}

/**
 * Drains a failed pool with manual failback when a later tier takes its clients, until an operator clears the drain.
 *
 * If this server has votes from half of the places or fewer, or one of them sees the pool up, the others may know better. Then its drain
 * is tentative:
 *
 *   withdrawn   when the pool is up, and another server has run all the time without seeing it fall
 *   adopted     by servers that cannot know, because they were stopped, cut off, or without a verdict on the pool meanwhile
 *   shared      when all servers have been alive for a while, and nobody objects
 */
export class ManualFailback {
  readonly #log: Log
  readonly #overrides: FleetSet<Override>
  /** When the drains of servers that are not heard were first seen. */
  readonly #seenAt = new WeakMap<Override, LivedTime>()
  readonly #records: HealthRecords
  #failed: ReadonlyMap<string, FailedPool> | undefined
  /** Whether verdicts have changed since `#failed` was found. */
  #hasChanged = false

  constructor(overrides: FleetSet<Override>, log: Log, records: HealthRecords) {
    this.#records = records
    this.#overrides = overrides
    this.#log = log
  }

  /** After a new configuration: a pool that is down in it has not fallen just now. */
  reset(): void {
    this.#failed = undefined
  }

  /** Makes and withdraws the drains of failed pools. Returns whether overrides have changed. */
  step(situation: FailbackSituation): boolean {
    const { timeMs, contact, hasChanged } = situation
    const overrides = this.#overrides
    const before = overrides.tentative()
    this.#hasChanged ||= hasChanged
    // A drain outlasts the verdict that causes it, so a fall at the start counts only if the others let it stand.
    const waits = contact.phase === 'starting' && this.#failed !== undefined
    const fresh = this.#hasChanged && !waits ? this.#drainFallen(situation) : []
    const shared = fresh.flatMap(({ drain, isDisputed }) => (!isDisputed && hearsMost(contact) ? [drain] : []))
    const doubtful = fresh.flatMap(({ drain }) => (shared.includes(drain) ? [] : [drain]))
    const candidates = [...this.#adopted(situation), ...doubtful, ...before.values()]
    const hearsAll = situation.peers.every(({ key }) => votingMs(contact, key) >= SILENCE_MS)
    const tentative: Override[] = []
    for (const drain of new Map(candidates.map((override) => [override.id, override])).values()) {
      if (overrides.set.made.has(drain.id) || overrides.set.cleared.has(drain.id)) continue
      const pool = this.#poolsOf(drain)[0]!
      const objector = this.#findObjector(drain, situation)
      if (objector === undefined) (hearsAll ? shared : tentative).push(drain)
      else if (this.#failed?.has(pool) === true) tentative.push(drain)
      else {
        const message = `pool ${pool} is back in service: ${objector.vantage}/${objector.name} saw it up throughout`
        this.#log.info({ event: 'failback_withdrawn', pool }, message)
      }
    }
    // In one change, so that a service with several such pools is decided again only once.
    const isShared = shared.length > 0 && overrides.merge({ made: shared }, timeMs)
    if (tentative.length === before.size && tentative.every(({ id }) => before.has(id))) return isShared
    overrides.setTentative(tentative, timeMs)
    return true
  }

  #drainFallen({
    endpointIndex,
    contact,
    timeMs,
  }: FailbackSituation): readonly { drain: Override; isDisputed: boolean }[] {
    const failed = findFailedPools(endpointIndex, this.#records)
    const before = this.#failed
    // A pool that is still down when its drain is cleared has not failed again.
    const fallen = [...failed].filter(([name]) => before?.has(name) === false)
    this.#failed = failed
    this.#hasChanged = false
    if (lacksContact(contact)) return []
    return fallen.flatMap(([name, pool]) => {
      // A drain that has followed a rename has the id of the former name.
      if (this.#overrides.inForce.some((override) => override.made && isHoldOf(name, override))) return []
      const drain = drainAfterFall(
        pool,
        this.#overrides.set,
        timeMs,
        (override) => !this.#poolsOf(override).includes(name),
      )
      if (drain === undefined) return []
      this.#log.warn({ event: 'failback_waits', pool: name }, `pool ${name} drained: ${drain.reason}`)
      return [{ drain, isDisputed: pool.isDisputed }]
    })
  }

  #poolsOf(drain: Override): readonly string[] {
    return this.#overrides.show(drain).map(({ target }) => formatOverrideTarget(target))
  }

  #adopted(situation: FailbackSituation): readonly Override[] {
    return situation.peers
      .flatMap((peer) => (peer.kind === 'server' ? this.#tentativeOf(peer, situation) : []))
      .filter((drain) => this.#mayHaveMissed(drain, situation))
      .filter((drain) => this.#findObjector(drain, situation) === undefined)
  }

  /** Whether this server was away, or lacked a verdict on the pool, at some time since a drain was made. */
  #mayHaveMissed({ target, createdAt }: Override, situation: FailbackSituation): boolean {
    const { unknownUntil = LONG_AGO } = this.#records.pools.get(formatOverrideTarget(target)) ?? {}
    return laterOf(situation.contact.steadySince.now, unknownUntil) > livedTimeOf(createdAt, situation)
  }

  /** The tentative drains of another server, with their times on the clock of this one. */
  #tentativeOf({ key, isAlive, ageMs, body }: Peer, { now, timeMs, contact }: FailbackSituation): readonly Override[] {
    const drains = [...this.#overrides.tentative(key).values()]
    const aheadMs = Math.round((body.time ?? timeMs) + (isAlive ? ageMs : 0) - timeMs)
    if (Math.abs(aheadMs) < EQUAL_CLOCKS_MS) return drains
    if (isAlive) return drains.map((drain) => ({ ...drain, createdAt: drain.createdAt - aheadMs }))
    // Its entry is old, or its clock is wrong: then it soon writes again. The first answers of a server cannot wait for that.
    return drains.filter((drain) => {
      if (!this.#seenAt.has(drain)) this.#seenAt.set(drain, now)
      return steadyMs(contact) < SILENCE_MS || elapsedMs(this.#seenAt.get(drain)!, now) >= SILENCE_MS
    })
  }

  #findObjector({ id, createdAt }: Override, { peers, contact, timeMs }: FailbackSituation): Peer | undefined {
    return peers.find(({ kind, key, body }) => {
      // Its parts arrive after its beat, and it may see the fall a moment later than this server.
      const isKnown = kind === 'server' && Math.min(votingMs(contact, key), timeMs - createdAt) >= 2 * BEAT_MS
      if (!isKnown || (body.steady ?? 0) < timeMs - createdAt + BEAT_MS) return false
      return !this.#overrides.tentative(key).has(id) && !this.#overrides.at(key).made.has(id)
    })
  }
}

function isHoldOf(pool: string, override: Override): boolean {
  return isDrainAfterFall(override) && formatOverrideTarget(override.target) === pool
}
