import type { ServicesBody, StatusBody } from '@windrose/api'

type Listed = Pick<ServicesBody['services'][number], 'service' | 'sites'>

/** Marks the pools that flap as avoided. Such a pool has endpoints that are up, but it serves only clients without a better site. */
export function markAvoided<Item extends Listed>(
  listed: readonly Item[],
  { incidents, drainObstacles = [] }: Pick<StatusBody, 'incidents' | 'drainObstacles'>,
): readonly Item[] {
  const avoided = new Set(
    incidents.flatMap(({ site, services }) =>
      services.flatMap((hurt) => (hurt.isFlapping ? `${hurt.service}/${site}` : [])),
    ),
  )
  for (const { service, site, kind } of drainObstacles) if (kind === 'serving') avoided.delete(`${service}/${site}`)
  return listed.map((entry) => ({
    ...entry,
    sites: entry.sites.map((pool) =>
      avoided.has(`${entry.service}/${pool.site}`) ? { ...pool, isAvoided: true } : pool,
    ),
  }))
}
