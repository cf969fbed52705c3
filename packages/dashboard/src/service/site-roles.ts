import type { ServicesBody } from '@windrose/api'

/**
 * The sites of a service, by what they do for its clients. `fallbacks` are in the order in which clients would get them. Those that are
 * `flapping` pass their checks, but get no clients. A site that is down or unreliable is in no list.
 */
export type SiteRoles = Readonly<Record<'serving' | 'fallbacks' | 'flapping', readonly string[]>>

/** Reads the roles off the server's answers. The order of the pools says nothing about them. */
export function rolesOf(sites: ServicesBody['services'][number]['sites']): SiteRoles {
  const working = sites.filter(({ up, isAvoided }) => up > 0 && !isAvoided)
  const waiting = working.filter(({ standby }) => standby).sort((a, b) => a.standby! - b.standby!)
  // Beside the others, a drained site serves the clients that have no other, such as those of IPv6.
  const drained = sites.filter(({ up, down }) => up + down === 0)
  const answered = [...working, ...drained].filter(({ standby }) => standby === undefined)
  return {
    serving: answered.some(({ up }) => up > 0) ? answered.map(({ site }) => site) : [],
    fallbacks: waiting.flatMap(({ site, up, flapping }) => (flapping === up ? [] : site)),
    flapping: waiting.flatMap(({ site, up, flapping }) => (flapping === up ? site : [])),
  }
}
