import type { EffectBody, OverridesBody } from '@windrose/api'
import { awaitServers, listServers, type Server } from '@windrose/core'
import type { Override } from '@windrose/overrides'
import { EMPTY_SET, isCleared, isExpired, type TwoPhaseSet } from '@windrose/store'
import { formatOverrideTarget } from '@windrose/text'

type ChangeTest = (known: TwoPhaseSet<Override>) => boolean
type Reach = Pick<EffectBody, 'servers' | 'lostServers' | 'isAlone' | 'outsideServers'>
type Spread = Pick<OverridesBody, 'unconfirmed' | 'isAlone' | 'outsideServers'>

/** What is known of the other name servers. */
interface Others {
  /** Whether a server of the fleet, as `vantage/name`, is known to answer no queries. */
  readonly isLost: (id: string) => boolean
  /** Whether such a server is heard, or answers queries. */
  readonly isRunning: (id: string) => boolean
  readonly listOutside: () => readonly string[]
}

/** Tells which name servers lack an override, or its end. A change is done when only dead servers and secondaries do (T7). */
export class OverrideReach {
  readonly #server: Server
  readonly #others: Others

  /** `others` are first asked for a request, so the features behind them may start later. */
  constructor(server: Server, others: Others) {
    this.#server = server
    this.#others = others
  }

  /** Gives the live servers a moment to confirm a change. */
  async await(hasIt: ChangeTest): Promise<Reach> {
    await awaitServers(this.#server, this.#server.fleet.overrides, hasIt)
    return { ...this.serversWith(hasIt), ...this.beyondFleet() }
  }

  serversWith(hasIt: ChangeTest): Pick<Reach, 'servers' | 'lostServers'> {
    const { have, missing } = listServers(this.#server, this.#server.fleet.overrides, hasIt)
    const lostServers = missing.filter((server) => this.#others.isLost(server))
    return {
      servers: { have, missing: missing.filter((server) => !lostServers.includes(server)) },
      ...(lostServers.length > 0 && { lostServers }),
    }
  }

  /** The name servers that no store leads to. */
  beyondFleet(): Pick<Reach, 'isAlone' | 'outsideServers'> {
    const outsideServers = this.#others.listOutside()
    return {
      ...(!this.#server.fleet.replication.hasStores && { isAlone: true }),
      ...(outsideServers.length > 0 && { outsideServers }),
    }
  }

  /** All changes that are not done. */
  spread(): Spread {
    const { overrides, roster, clock } = this.#server.fleet
    const { set } = overrides
    const nowMs = clock.timeMs()
    // A tentative override is not sent to the others.
    const standing = [...overrides.inForce, ...overrides.planned].filter(({ id }) => set.made.has(id))
    const gaps = roster.members.flatMap(({ kind, key, vantage, name, isAlive }) => {
      const server = `${vantage}/${name}`
      if (kind !== 'server' || this.#others.isLost(server)) return []
      const known = overrides.at(key)
      const lacked = standing.filter(({ id }) => !known.made.has(id))
      // After a restart, this server does not know what a silent one has.
      const kept = new Map([...known.made, ...set.made])
        .values()
        .filter(
          (override) => !isCleared(known, override.id) && !isExpired(override, nowMs) && isCleared(set, override.id),
        )
        .toArray()
      const isRunning = lacked.length + kept.length > 0 && this.#others.isRunning(server)
      const heardAt = roster.heardAt(key) ?? this.#server.lifecycle.startedAt
      const isOlder = ({ id, createdAt }: Override): boolean =>
        (isCleared(set, id) ? (set.cleared.get(id)?.at ?? 0) : createdAt) < heardAt
      return [...lacked, ...kept].map((override) => ({
        override,
        server,
        isRunning,
        isUnknown: !isAlive && known === EMPTY_SET && isOlder(override),
      }))
    })
    const unconfirmed = [...Map.groupBy(gaps, ({ override }) => override.id)].map(([id, some]) => ({
      id,
      target: formatOverrideTarget(some[0]!.override.target),
      action: some[0]!.override.action,
      isEnded: isCleared(set, id),
      ...(some.every(({ isUnknown }) => isUnknown) && { isUnknown: true }),
      missing: [...new Set(some.map(({ server }) => server))],
      running: [...new Set(some.filter(({ isRunning }) => isRunning).map(({ server }) => server))],
    }))
    return { unconfirmed, ...this.beyondFleet() }
  }
}
