import { FAMILIES } from '@windrose/guarantees'
import {
  type EndpointMemory,
  isForgotten,
  loadMemory,
  NO_MEMORY,
  remember,
  returnedAt,
  type SavedMemory,
  saveMemory,
  TargetState,
} from '@windrose/health'
import {
  allSteps,
  type Endpoint,
  type Family,
  type HealthTable,
  isCandidate,
  isHeldCell,
  presentState,
  type Service,
} from '@windrose/steering'
import { rampLengthMs } from './endpoint-cell.ts'
import type { EndpointIndex } from './endpoint-index.ts'

/** By `service/site`, then by family and view. */
export type SavedPools = Readonly<Record<string, Readonly<Record<string, SavedMemory>>>>

type Configured = EndpointIndex['configuration']['endpoints'][number]

/**
 * Remembers the falls of whole pools, by the same rule as those of endpoints. A rolling restart makes every endpoint flap, but not
 * their pool, and only a pool that flaps loses its clients to another site. Pools that have not failed lately take no room.
 */
export class PoolHistory {
  readonly #pools = new Map<string, Map<string, EndpointMemory>>()
  /** One endpoint of each pool that may have fallen or recovered since the last step. */
  readonly #touched = new Map<string, Configured>()

  /** `now` is in milliseconds of LivedClock, as all times here. */
  constructor(saved: SavedPools, now: number) {
    for (const [pool, memories] of Object.entries(saved))
      this.#pools.set(pool, new Map(Object.entries(memories).map(([key, one]) => [key, loadMemory(one, now)])))
  }

  /** When the pool of an endpoint is over its last failure, with flapping and ramp. Infinity while it has too little up. */
  settlesAt({ configuration, table }: EndpointIndex, row: number, view: number): number {
    const { endpoint } = configuration.endpoints[row]!
    const family = familyOf(endpoint)
    const memory = this.#pools.get(poolOf(endpoint.id))?.get(poolKey(family, table.health.vantages[view - 1])) ?? STEADY
    if (memory.verdict === TargetState.down) return Number.POSITIVE_INFINITY
    return returnedAt(memory) + rampLengthMs(configuration.health.rampMs)
  }

  /** Call it for an endpoint that has changed or gone. */
  touch(configured: Configured, isDown: boolean): void {
    if (!isDown && this.#pools.size === 0) return
    const pool = poolOf(configured.endpoint.id)
    if (isDown || this.#pools.has(pool)) this.#touched.set(pool, configured)
  }

  /** Reads the touched pools from the table. Returns the endpoints of those that have fallen or recovered. */
  step({ configuration, table: { health } }: EndpointIndex, now: number): readonly Endpoint[] {
    const turned: (readonly Endpoint[])[] = []
    for (const [name, touched] of this.#touched) {
      const service = configuration.services[touched.service]!
      const position = service.pools.findIndex(({ site, nested }) => site === touched.site && nested === undefined)
      const memories = this.#pools.get(name) ?? new Map<string, EndpointMemory>()
      const isHarmless = touched.manualFailback && !mayHaveLostClients(service, position, health)
      for (const family of FAMILIES) {
        for (let view = 0; view <= health.vantages.length; view++) {
          const state = presentState({ service, family, view, health }, position)
          const key = poolKey(family, health.vantages[view - 1])
          const [memory = STEADY, result] = [memories.get(key), state === 'ok' ? TargetState.up : TargetState.down]
          if (state === undefined || result === memory.verdict || (isHarmless && view === 0 && state !== 'ok')) continue
          this.#pools.set(name, memories.set(key, remember(memory, result, now)))
          turned.push(service.pools[position]!.endpoints.filter((endpoint) => isCandidate(endpoint, family)))
        }
      }
    }
    this.#touched.clear()
    return turned.flat()
  }

  /** Prepares for another configuration. `former` has the earlier ids of renamed endpoints. */
  reset({ configuration: { services } }: EndpointIndex, former: ReadonlyMap<string, string>): void {
    this.#touched.clear()
    if (this.#pools.size === 0) return
    for (const [id, formerId] of former) {
      const memories = this.#pools.get(poolOf(formerId))
      if (memories !== undefined && !this.#pools.has(poolOf(id))) this.#pools.set(poolOf(id), new Map(memories))
    }
    const present = new Set(services.flatMap(({ name, pools }) => pools.map(({ siteName }) => `${name}/${siteName}`)))
    for (const pool of this.#pools.keys()) if (!present.has(pool)) this.#pools.delete(pool)
  }

  /** Also forgets the pools whose failures no longer make a difference. `rampMs` is `health.ramp`. */
  save(now: number, rampMs: number): SavedPools {
    const saved: [string, SavedPools[string]][] = []
    for (const [pool, memories] of this.#pools) {
      if ([...memories.values()].every((memory) => isForgotten(memory, now - rampMs))) this.#pools.delete(pool)
      else saved.push([pool, Object.fromEntries([...memories].map(([key, one]) => [key, saveMemory(one, now)]))])
    }
    return Object.fromEntries(saved)
  }
}

/** Of a pool with manual failback. If a later tier had taken its clients, it would be held. */
function mayHaveLostClients({ pools, steps }: Service, position: number, { cells }: HealthTable): boolean {
  if (pools[position]?.endpoints.some(({ index }) => isHeldCell(cells[index]!))) return true
  const tiers = allSteps(steps).flatMap((step) => (step.kind === 'failover' ? step.tiers : []))
  return tiers.some((tier) => tier.length > 1 && tier.includes(position))
}

/**
 * Up to version 0.3.0 only the falls of endpoints were saved. If all endpoints of a pool were flapping, the pool was avoided, so it
 * gets the memory of the one that stops first.
 */
export function poolsOfVerdicts(verdicts: Readonly<Record<string, SavedMemory>>): SavedPools {
  const steadiest = new Map<string, SavedMemory>()
  const flapsMs = (memory: SavedMemory): number => loadMemory(memory, 0).flapsUntil
  for (const [id, memory] of Object.entries(verdicts)) {
    const known = steadiest.get(poolOf(id))
    if (known === undefined || flapsMs(memory) < flapsMs(known)) steadiest.set(poolOf(id), memory)
  }
  const flapping = [...steadiest].filter(([, memory]) => flapsMs(memory) > 0)
  return Object.fromEntries(flapping.map(([pool, memory]) => [pool, { ipv4: memory, ipv6: memory }]))
}

export const STEADY: EndpointMemory = { ...NO_MEMORY, verdict: TargetState.up }

/** `service/site` of the id of an endpoint. */
export function poolOf(id: string): string {
  return id.slice(0, id.indexOf('/', id.indexOf('/') + 1))
}

/** A name counts with the IPv4 addresses. */
export function familyOf({ kind }: Endpoint): Family {
  return kind === 'ipv6' ? 'ipv6' : 'ipv4'
}

function poolKey(family: Family, vantage: string | undefined): string {
  return vantage === undefined ? family : `${family} ${vantage}`
}
