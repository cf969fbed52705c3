import type { IncidentBody } from '@windrose/api'

/** Services whose answers a failed site left at about the same time. */
interface Departure {
  /** The time of the last of them, so that no service seems quicker than it was. */
  readonly at: string
  readonly services: readonly string[]
}

const TOGETHER_MS = 5000

/** When the site left the answers of its services, oldest first. It has not left those in which some clients still get it. */
export function departuresOf({ services }: Pick<IncidentBody, 'services'>): readonly Departure[] {
  const left = services.flatMap(({ service, leftAt, keptAt }) =>
    leftAt == null || keptAt ? [] : { service, at: leftAt },
  )
  const groups: { at: string; services: string[] }[] = []
  let since = -Infinity
  for (const { service, at } of left.sort((a, b) => a.at.localeCompare(b.at))) {
    if (Date.parse(at) - since > TOGETHER_MS) {
      since = Date.parse(at)
      groups.push({ at, services: [] })
    }
    const group = groups.at(-1)!
    group.at = at
    group.services.push(service)
  }
  return groups
}
