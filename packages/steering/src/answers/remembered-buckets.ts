import type { Endpoint, Service } from '../service.ts'
import { fillBuckets, type Spread } from './fill-buckets.ts'

/**
 * `fillBuckets` with a cache for each service. Ranking all buckets takes a thousand times as long as the rest of a decision, and
 * after a change of health most client classes are served by the same few sets of endpoints.
 */
export function rememberedBuckets(
  service: Service,
  endpoints: readonly Endpoint[],
  answers: number,
  candidates: readonly Endpoint[],
): Spread {
  const remembered = spreads.get(service) ?? new Map<string, Spread>()
  spreads.set(service, remembered)
  const key = `${answers} of ${contestKey(endpoints)} among ${candidates.map(({ index }) => index).join()}`
  const known = remembered.get(key)
  // Moved to the end, so that the first entry is the least recently used.
  if (known !== undefined) remembered.delete(key)
  const spread = known ?? fillBuckets(service.name, endpoints, answers, candidates)
  remembered.set(key, spread)
  if (remembered.size > SPREADS_MAX) remembered.delete(remembered.keys().next().value!)
  return spread
}

/** Everything that a contest depends on, except the name of the service. */
function contestKey(endpoints: readonly Endpoint[]): string {
  return endpoints.map(({ index, weight }) => `${index}*${weight}`).join()
}

/** By service object: a new configuration has new ones. */
const spreads = new WeakMap<Service, Map<string, Spread>>()

/** 4 KiB each. */
const SPREADS_MAX = 64
