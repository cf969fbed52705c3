import type { ClientsBody } from '@windrose/api'

type Country = ClientsBody['countries'][string]

/**
 * The countries where most clients, or most clients of a region, get another site than before; those that move most first. A full site
 * may send away only a few clients of a country; such a country is not in the list.
 */
export function movedCountries(
  clients: Pick<ClientsBody, 'countries'> | undefined,
): readonly (readonly [string, Country])[] {
  return Object.entries(clients?.countries ?? {})
    .filter(([, country]) => newSitesOf(country).length > 0)
    .sort(([, a], [, b]) => b.movedWeight - a.movedWeight || b.units - a.units)
}

/** The sites that a country or its regions move to; null stands for no address. */
export function newSitesOf({ before, after, regions }: Country): readonly (string | null)[] {
  const parts = regions.length > 0 ? regions : [{ before: before[0]?.site ?? null, after: after[0]?.site ?? null }]
  return [...new Set(parts.filter((part) => part.before !== part.after).map((part) => part.after))]
}
