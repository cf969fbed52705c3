import type { EndpointIndex } from '@windrose/fleet'

export interface EndpointFault {
  /** `web/fra/192.0.2.1`, or `web/fra/192.0.2.1 from sin`. It is the same on all servers. */
  readonly name: string
  readonly service: string
  readonly site: string
  /** Its service, and the services in which that one is nested. */
  readonly servedBy: readonly string[]
  /** It does no harm at the moment, or cannot be seen. But nothing has repaired it, so its ticket stays open. */
  readonly isDormant: boolean
}

export function faultAt(
  { configuration }: EndpointIndex,
  row: number,
  name: string,
  isDormant: boolean,
): EndpointFault {
  const { service, site, servedBy } = configuration.endpoints[row]!
  const nameOf = (position: number): string => configuration.services[position]!.name
  return {
    name,
    service: nameOf(service),
    site: configuration.sites[site]!.name,
    servedBy: servedBy.map(nameOf),
    isDormant,
  }
}
