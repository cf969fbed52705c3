import { templateOf } from '@windrose/config'
import { ApiError } from '@windrose/core'
import { type Compiled, servicesByName } from '@windrose/snapshot'
import { formatCount, formatFirst } from '@windrose/text'

/** Throws an ApiError if a name is steered before a change, and not after it. */
export function refuseRemovedNames(before: Compiled, after: Compiled): void {
  const { hosts, services } = before.configuration
  // Sources add and remove hosts at any time. A change removes a host only together with its template.
  const allowed = new Set(hosts.filter((host) => templateOf(after.configuration.templates, host) !== undefined))
  const kept = servicesByName(after.zones)
  const removed = [...servicesByName(before.zones)].flatMap(([name, service]) =>
    kept.has(name) || allowed.has(services[service]?.name ?? '') ? [] : name,
  )
  if (removed.length === 0) return
  const what = `the change removes ${formatCount(removed.length, 'steered name')}: ${formatFirst(removed, 5)}`
  const remedy = 'If you mean that, leave out --keep-names (in the API: keepNames)'
  throw new ApiError(422, `${what}; nothing has changed. ${remedy}`)
}
