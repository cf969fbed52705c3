import type { DetourBody } from '@windrose/api'
import { formatFraction, formatList } from '@windrose/text'

/** One sentence for each detour, without a capital or a full stop. IPv6 has its own only where it fares otherwise than IPv4. */
export function describeDetours(
  detours: readonly DetourBody[],
  titleOf: (site: string) => string = String,
): readonly string[] {
  return withoutTwins(detours).map(({ service, family, kind, sites, share, area }) => {
    const version = family === 'ipv4' ? 'IPv4' : 'IPv6'
    const over = family === 'ipv6' && kind !== 'no_address' ? ' IPv6' : ''
    const fence = area === undefined ? '' : ` (fenced in ${area})`
    const clients = `${share === undefined ? 'some' : formatFraction(share).replace(/ of$/, ' of the')}${over} clients of ${service}${fence}`
    const places = formatList(sites.map(titleOf), 5)
    if (kind === 'no_address') return `${clients} lose their ${version} address`
    if (kind === 'stays') return `${clients} stay at ${places}`
    const [one, several] =
      kind === 'unknown' ? ['has no check result', 'have no check result'] : [`is ${kind}`, `are ${kind}`]
    return `${clients} go to ${places}, which ${sites.length === 1 ? one : several}`
  })
}

/** Joins the detours of one kind that several services have. Each keeps its own share and area only if all have the same. */
export function joinDetours(detours: readonly DetourBody[]): readonly DetourBody[] {
  const groups = Map.groupBy(withoutTwins(detours), ({ kind, family }) => `${kind} ${family}`)
  return [...groups.values()].map((alike): DetourBody => {
    const { family, kind, share, area } = alike[0]!
    return {
      service: formatList(alike.map(({ service }) => service)),
      family,
      kind,
      sites: [...new Set(alike.flatMap(({ sites }) => sites))],
      ...(alike.every((detour) => detour.share === share) && { share }),
      ...(alike.every((detour) => detour.area === area) && { area }),
    }
  })
}

function withoutTwins(detours: readonly DetourBody[]): readonly DetourBody[] {
  const keyOf = ({ service, kind, sites, share }: DetourBody): string =>
    `${service} ${kind} ${sites.toSorted()} ${share}`
  const ofIpv4 = new Set(detours.filter(({ family, kind }) => family === 'ipv4' && kind !== 'no_address').map(keyOf))
  return detours.filter((detour) => detour.family === 'ipv4' || !ofIpv4.has(keyOf(detour)))
}
