import { COHORT_SEED, type Cohort, type Decision, decide, type Service, UNPLACED } from '@windrose/steering'
import { Counter } from '../counters.ts'
import type { Exchange } from '../exchange.ts'
import type { Runtime } from '../runtime.ts'
import type { Snapshot } from '../snapshot.ts'
import type { CacheKey } from './answer-cache.ts'
import { Entry, EntryFlag, Variant } from './cache-words.ts'
import { clientBucket, clientKeyScope, sharedDraw } from './client-key.ts'
import { findCohort } from './cohort-words.ts'
import { identifyClient } from './identify-client.ts'

/**
 * Chooses the answer of a service to this client, for one address family. It finds the client's class, takes the cached decision
 * or makes a new one, and picks a variant by a random draw or by the client's bucket. Returns the variant's position in the
 * answer cache, or ~ the position of the entry if there is no variant. Narrows the scope of the reply to that of the decision.
 *
 * With `pool` (numbered as in the answer cache), only addresses of this pool are returned: they go with other addresses of the
 * same pool.
 */
export function steer(exchange: Exchange, runtime: Runtime, service: Service, isIpv6: boolean, pool = -1): number {
  const { query, reply } = exchange
  const { snapshot, client, cache, counters, journal, protection } = runtime
  counters[Counter.steered]!++
  const clientClass = classFor(exchange, runtime, service)
  // A plain load is enough to find an entry: it was valid a moment ago. A new decision reads the epoch atomically first.
  let entry = cache.find(service.index, isIpv6, clientClass, snapshot.epochs[service.index]!)
  if (entry !== 0 && (cache.entries[entry + Entry.flags]! & EntryFlag.cohort) !== 0) {
    entry = findCohort(cache.entries, entry, clientBucket(exchange, COHORT_SEED))
  }
  if (entry === 0) entry = decideAndRemember(exchange, runtime, service.index, isIpv6, clientClass)
  else counters[Counter.cacheHits]!++
  const flags = cache.entries[entry + Entry.flags]!
  const isByClient = (flags & EntryFlag.byClient) !== 0
  let scope = (flags & EntryFlag.dependsOnClient) === 0 ? 0 : client.scope
  if ((flags & (EntryFlag.byClient | EntryFlag.cohort)) !== 0) scope = Math.max(scope, clientKeyScope(query))
  if (scope > reply.scope) reply.scope = scope
  let variant = ~entry
  let choices: readonly number[] | undefined
  if (cache.entries[entry + Entry.variants] !== 0) {
    if (isByClient) {
      variant = cache.variantOf(entry, clientBucket(exchange, cache.seedOf(entry), cache.bucketsOf(entry)))
      if (pool >= 0 && cache.poolOf(variant) !== pool) variant = ~entry
    } else if (pool < 0) {
      const isShared = (flags & EntryFlag.moves) !== 0 && protection !== undefined
      variant = isShared
        ? cache.variantAt(entry, sharedDraw(exchange, service.index, protection.seconds))
        : cache.draw(entry, runtime.random)
    } else {
      choices = cache.variantsAt(entry, pool)
      if (choices.length > 0) variant = cache.drawOf(entry, choices, runtime.random)
    }
  }
  if (journal !== undefined) {
    journal.decide(exchange, runtime, { service, isIpv6, clientClass, scope, entry, variant, choices })
  }
  // The site chosen for this client has no addresses of the family.
  return variant > 0 && cache.entries[variant + Variant.records] === 0 ? ~entry : variant
}

function decideAndRemember(
  exchange: Exchange,
  runtime: Runtime,
  service: number,
  isIpv6: boolean,
  clientClass: number,
): number {
  const { snapshot, cache, counters, journal } = runtime
  counters[Counter.cacheMisses]!++
  const key: CacheKey = { service, isIpv6, clientClass, epoch: Atomics.load(snapshot.epochs, service) }
  const whole = decideFor(snapshot, key)
  const cohort = whole.cohorts && cohortOf(whole.cohorts, clientBucket(exchange, COHORT_SEED))
  const decision = cohort?.decision ?? whole
  const entry = cache.put(key, decision, cohort)
  journal?.remember(entry, decision, cohort)
  return entry
}

function cohortOf(cohorts: readonly Cohort[], bucket: number): Cohort {
  return cohorts.find(({ end }) => bucket < end)!
}

/** The client's class in the service's client map, or 0 if it has none. Also sets `query.bySubnet`. */
export function classFor(exchange: Exchange, runtime: Runtime, service: Service): number {
  const { query } = exchange
  const client = runtime.client
  query.bySubnet = query.subnetLength > 0 && query.subnetSource > 0 && service.byResolver !== true
  client.clientClass = 0
  client.scope = 0
  if (service.clientMap >= 0) {
    identifyClient(exchange, runtime.snapshot.maps[service.clientMap]!, client)
  }
  return client.clientClass
}

/** Makes the decision for a cache key. */
export function decideFor(snapshot: Snapshot, key: Omit<CacheKey, 'epoch'>): Decision {
  const service = snapshot.services[key.service]!
  const classes = service.clientMap < 0 ? undefined : snapshot.maps[service.clientMap]!.classes
  const family = key.isIpv6 ? 'ipv6' : 'ipv4'
  const client = classes?.[key.clientClass] ?? UNPLACED
  return decide(service, family, client, snapshot.health, snapshot.shares)
}
