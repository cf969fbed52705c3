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
  const groups: (typeof left)[] = []
  for (const next of left.sort((a, b) => a.at.localeCompare(b.at))) {
    const group = groups.at(-1)
    if (group !== undefined && Date.parse(next.at) - Date.parse(group[0]!.at) <= TOGETHER_MS) group.push(next)
    else groups.push([next])
  }
  return groups.map((group) => ({ at: group.at(-1)!.at, services: group.map(({ service }) => service) }))
}
