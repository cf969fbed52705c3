import type { Snapshot } from '@windrose/nameserver'

/**
 * The changes from one snapshot to the next: the parts that were replaced and, of the services, only those that were replaced.
 */
export interface SnapshotChanges {
  readonly parts: Partial<Omit<Snapshot, 'services'>>
  /** The services that replace those with the same index. */
  readonly services: Snapshot['services']
  /** The new number of services. */
  readonly count: number
  /** Changes to the endpoints of further services. */
  readonly splices?: readonly PoolSplice[]
}

type Service = Snapshot['services'][number]
type Endpoints = Service['pools'][number]['endpoints']

/** A change of one pool: `endpoints` replace its endpoints from `start` up to `end`. */
interface PoolSplice {
  readonly service: number
  readonly pool: number
  readonly start: number
  readonly end: number
  readonly endpoints: Endpoints
}

/** Finds the parts and services that the second snapshot has replaced. */
export function changesBetween(before: Snapshot, after: Snapshot): SnapshotChanges {
  const { services, ...others } = after
  // A removed part is a change, too: for example the keys of a zone that is no longer signed.
  const gone = Object.keys(before).filter((key) => !(key in after))
  const changed = Object.entries(others).filter(([key, value]) => value !== before[key as keyof Snapshot])
  const parts = Object.fromEntries([...changed, ...gone.map((key) => [key, undefined])]) as SnapshotChanges['parts']
  return { parts, services: services.filter((service, i) => service !== before.services[i]), count: services.length }
}

/**
 * The same changes, but of a service that only has other endpoints, only these: a thread answers nothing while it reads a copy.
 * The result fits `before` and no other snapshot.
 */
export function shortenChanges(before: Snapshot, changes: SnapshotChanges): SnapshotChanges {
  const services: Service[] = []
  const splices: PoolSplice[] = []
  for (const service of changes.services) {
    const known = before.services[service.index]
    const isAlike =
      isSameExcept('pools', known, service) &&
      known!.pools.length === service.pools.length &&
      service.pools.every((pool, i) => isSameExcept('endpoints', known!.pools[i], pool))
    if (!isAlike) services.push(service)
    for (const [pool, { endpoints }] of isAlike ? service.pools.entries() : []) {
      const splice = spliceBetween(known!.pools[pool]!.endpoints, endpoints)
      if (splice.end > splice.start || splice.endpoints.length > 0)
        splices.push({ service: service.index, pool, ...splice })
    }
  }
  return { ...changes, services, splices }
}

function isSameExcept<T extends object>(field: keyof T, a: T | undefined, b: T): boolean {
  if (a === undefined) return false
  return (Object.keys({ ...a, ...b }) as (keyof T)[]).every((key) => key === field || a[key] === b[key])
}

function spliceBetween(before: Endpoints, after: Endpoints): Omit<PoolSplice, 'service' | 'pool'> {
  const common = Math.min(before.length, after.length)
  let start = 0
  let tail = 0
  while (start < common && before[start] === after[start]) start++
  while (start + tail < common && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  return { start, end: before.length - tail, endpoints: after.slice(start, after.length - tail) }
}

/** Applies changes to a snapshot, and returns the new one. */
export function withChanges(
  before: Snapshot,
  { parts, services: changed, count, splices = [] }: SnapshotChanges,
): Snapshot {
  const after = { ...before, ...parts }
  if (changed.length + splices.length === 0 && count === before.services.length) return after
  const services = before.services.slice(0, count)
  for (const service of changed) services[service.index] = service
  for (const { service: index, pool: position, start, end, endpoints } of splices) {
    const service = services[index]!
    const pool = service.pools[position]!
    const spliced = [...pool.endpoints.slice(0, start), ...endpoints, ...pool.endpoints.slice(end)]
    services[index] = { ...service, pools: service.pools.with(position, { ...pool, endpoints: spliced }) }
  }
  return { ...after, services }
}
