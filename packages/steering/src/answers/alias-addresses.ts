import type { Endpoint } from '../service.ts'
import type { Spread } from './fill-buckets.ts'

/**
 * Replaces addresses by their alias. Each address has its own verdict, but in a draw they are one endpoint with the weight of
 * the alias: its share does not grow with the number of its addresses, and `consistent` moves no client when they change.
 */
export function foldAliases(endpoints: readonly Endpoint[]): readonly Endpoint[] {
  if (endpoints.every(({ addressOf }) => addressOf === undefined)) return endpoints
  const folded = endpoints.map((endpoint) => endpoint.addressOf ?? endpoint)
  return [...new Map(folded.map((endpoint) => [endpoint.index, endpoint])).values()]
}

/** Answers each alias that was drawn with all of its addresses that are among `serving`. */
export function unfoldAliases(spread: Spread, serving: readonly Endpoint[]): Spread {
  if (serving.every(({ addressOf }) => addressOf === undefined)) return spread
  const unfold = (endpoint: Endpoint): readonly Endpoint[] => {
    const addresses = serving.filter(({ addressOf }) => addressOf?.index === endpoint.index)
    return addresses.length === 0 ? [endpoint] : addresses
  }
  const variants = spread.variants.map((variant) => ({ ...variant, endpoints: variant.endpoints.flatMap(unfold) }))
  return { ...spread, variants }
}
