import type { RecentByService } from '@windrose/what-if'
import type { Traffic } from './traffic-meter.ts'

/** The recent queries of those services that have enough of them to weigh clients by. */
export function recentQueries(
  traffic: Pick<Traffic, 'byClass'>,
  services: readonly { readonly name: string }[],
): RecentByService {
  return new Map(
    services.flatMap(({ name }) => {
      const recent = traffic.byClass(name)
      return recent === undefined ? [] : [[name, recent.counts] as const]
    }),
  )
}
