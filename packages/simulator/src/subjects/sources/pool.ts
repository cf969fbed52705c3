import type { SourceMoment } from '../../evidence/connectivity.ts'
import { type SimulatedHistory, WARM_MS } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { addressAt, OUTSIDE } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import type { Exception } from '../../ruling.ts'

/** How long dropped endpoints stay in the answers of these pools. */
export const GRACE_MS = 20_000

/** The choices for a pool whose endpoints come from a source. */
export interface PoolOptions {
  readonly site: string
  readonly isChecked?: boolean
  /** Its name is steered to another service, whose pool is this one. */
  readonly isNested?: boolean
  /** The configuration gives it an endpoint too. */
  readonly hasFixed?: boolean
  /** Its service has a healthy pool at another site, which the clients of its name may not use. Not with `isNested`. */
  readonly hasOtherSite?: boolean
  /** Its clients can use no other pool, so no answer may depend on it. */
  readonly minHealthy?: number
  /** Its SRV name has a target of a later priority. */
  readonly hasStandby?: boolean
}

/** The pool of one owner, in a service of its own. Its name is also that of its DNS name, its source, its token and its key. */
export interface SourcedPool extends PoolOptions {
  readonly name: string
  /** Addresses that work, unless a fault says otherwise. */
  readonly living: readonly string[]
  /** Addresses at which there is no machine. */
  readonly dead: readonly string[]
  readonly fixed: string | undefined
  readonly standby: string | undefined
  /** What its token or key may list. */
  readonly networks: readonly string[]
}

/**
 * What a server must know of an address by now. `listed`: its owner wants it. `dropped`: its owner has left it out, so it may have a
 * grace period. `lapsed`: its lease has ended, so it may be a last resort. `removed`: it has no excuse.
 */
export type Claim = 'listed' | 'dropped' | 'lapsed' | 'removed'

/** The truth about a source, from what its callers have sent and got back. */
export interface SourceOwner {
  readonly pool: SourcedPool
  /** Called at each moment, before the others. */
  observe(moment: SourceMoment): void
  /** An exception if the server may or may not list the address. */
  claim(moment: SourceMoment, server: ServerMachine, address: string): Claim | Exception
  /** Until when an address that was listed at `listedAt` must save its service from having no healthy one (S2). */
  savesUntil(address: string, listedAt: number): number
  /** Whether a dropped address may have been among more than half that went at once. Default: it may. */
  mayBeSudden?(address: string): boolean
  /** Why a server's status must name the source now, if it must. */
  failure?(moment: SourceMoment, server: ServerMachine, answered: readonly string[]): string | undefined
}

/**
 * Adds a service with a pool whose endpoints come from a source. `declare` gives the source that the configuration names, for the name of
 * the pool.
 */
export function addPool(
  history: SimulatedHistory,
  kind: string,
  options: PoolOptions,
  declare?: (name: string) => object,
): SourcedPool {
  const { layout, settings, addresses } = history
  const { site, isChecked, isNested, hasFixed, hasStandby, minHealthy } = options
  const count = Object.keys(settings.tokens).filter((token) => token.endsWith('-pool')).length
  const name = `${kind}${count + 1}-pool`
  const subnet = FIRST_SUBNET + count
  const at = (where: string, host: number): string => addressAt(layout, where, subnet, host)
  const living = [1, 2, 3, 4, 5].map((host) => at(site, host))
  const networks = [site, OUTSIDE.site].map((where) => `${at(where, 0)}/24`)
  const fixed = hasFixed ? at(site, 9) : undefined
  const endpoints = fixed === undefined ? [] : [fixed]
  const standby = hasStandby ? at(site, 8) : undefined
  const otherSite = options.hasOtherSite ? layout.sites.find((candidate) => candidate !== site) : undefined
  const pools = {
    ...(otherSite !== undefined && { [otherSite]: [at(otherSite, 9)] }),
    [site]: { endpoints, min_healthy: minHealthy, sources: declare && { [name]: declare(name) } },
  }
  settings.services[name] = { policy: 'all', panic: 0, pools, ...(isChecked && { checks: ['tcp'] }) }
  if (isNested) settings.services[`outer-${name}`] = { policy: 'failover', pools: { [site]: { service: name } } }
  settings.zone.steer[name] = isNested ? `outer-${name}` : `${name}/${site}`
  settings.tokens[name] = { role: 'register', sites: [site], services: [name], networks }
  settings.more['sources'] = { grace: `${GRACE_MS / 1000}s` }
  if (isChecked) addresses.push(living[0]!)
  return { ...options, name, living, dead: [1, 2].map((host) => at(OUTSIDE.site, host)), fixed, standby, networks }
}

const FIRST_SUBNET = 100

/** Draws the choices for such a pool. */
export function drawPoolOptions({ layout }: SimulatedHistory, draw: RandomStream): PoolOptions {
  const isChecked = draw.chance(0.7)
  const isNested = draw.chance(0.2)
  const hasFixed = draw.chance(0.2)
  const site = draw.pick(layout.sites)
  return {
    site,
    isChecked,
    isNested,
    hasFixed,
    hasOtherSite: isChecked && !isNested,
    ...(draw.chance(0.3) && { minHealthy: 3 }),
  }
}

/** The next list of an owner: it grows, shrinks, is suddenly empty, or is replaced by other or by dead addresses. */
export function drawList(
  { living, dead }: SourcedPool,
  before: readonly string[],
  draw: RandomStream,
): readonly string[] {
  const others = living.filter((address) => !before.includes(address))
  const grown = [...before, ...draw.some(others, draw.between(1, 3))]
  if (before.length === 0) return grown.sort()
  return [
    ...draw.pick([grown, grown, draw.some(before, before.length - 1), before.slice(0, 1), [], others, dead, dead]),
  ].sort()
}

/** The times of some steps, in order, and at least a few seconds apart. */
export function drawTimes({ busyMs }: SimulatedHistory, draw: RandomStream, count: number): readonly number[] {
  const slots = Array.from({ length: Math.floor(busyMs / SLOT_MS) }, (_, i) => WARM_MS + i * SLOT_MS)
  return draw
    .some(slots, count)
    .map((atMs) => atMs + draw.between(0, 1999))
    .sort((a, b) => a - b)
}

const SLOT_MS = 6000
/** The time by which the servers have started. */
export const FIRST_MS = 5000

/** Formats addresses for the report of a broken promise. */
export function formatList(addresses: readonly string[]): string {
  return addresses.join(' ') || 'nothing'
}
