import type { SourceListBody, SourcesBody } from '@windrose/api'
import { printTime } from '../../../control/print-values.ts'
import { presentEndpoints } from '../lists/leases.ts'
import { listKey, WHOLE_SITE } from '../lists/source-list.ts'
import type { WithSources } from '../source-writer.ts'

/** The lists that have endpoints, by service, site and source. */
export function listSources(
  { sources, host }: WithSources,
  only: { readonly service?: string | undefined; readonly site?: string | undefined },
): SourcesBody {
  const timeMs = host.clock.wallMs()
  const { failures } = sources
  const lists = sources.registry.inForce.flatMap((list): SourceListBody[] => {
    const { service, site, source, author, server, expiresAt } = list
    const present = presentEndpoints(list, timeMs)
    if (present.length === 0 || (only.service ?? service) !== service || (only.site ?? site) !== site) return []
    // A source that lists a whole site renews only this entry while its lists stay the same.
    const wholeKey = listKey({ service: WHOLE_SITE, site, source })
    const whole = sources.registry.get(wholeKey)
    const staleAt = list.staleAt ?? whole?.staleAt
    const failure = (failures.get(listKey(list)) ?? failures.get(wholeKey))?.reason
    const endpoints = present.map(({ address, weight = 1, heldUntil }) => ({
      address,
      weight,
      ...(heldUntil === undefined ? {} : { heldUntil: printTime(heldUntil) }),
    }))
    return [
      {
        ...{ service, site, source, endpoints, author, server },
        listedAt: printTime(Math.max(list.at, whole?.at ?? 0)),
        ...(expiresAt === undefined ? {} : { expiresAt: printTime(expiresAt) }),
        ...(staleAt === undefined ? {} : { staleAt: printTime(staleAt) }),
        ...(failure === undefined ? {} : { failure }),
      },
    ]
  })
  return { now: printTime(timeMs), lists: lists.sort((a, b) => (listKey(a) < listKey(b) ? -1 : 1)) }
}
