import type { EndpointIndex } from '@windrose/fleet'
import { type PoolId, parseEndpointId } from '@windrose/text'

/** A fault at one endpoint that moves no client. */
export interface EndpointFault extends PoolId {
  /** `web/fra/192.0.2.1`, or `web/fra/192.0.2.1 from sin`. It is the same on all servers. */
  readonly name: string
  /** It names no service, so that a message can join the services that share a machine. */
  readonly text: string
  /** Its service, and the services in which that one is nested. */
  readonly servedBy: readonly string[]
  /** Whether it does no harm at the moment, or cannot be seen. Nothing has repaired it, so its ticket stays open. */
  readonly isDormant: boolean
}

/** The fault of the endpoint in a row. With a `vantage`, only the path from there is broken. */
export function faultAt(
  { configuration }: EndpointIndex,
  row: number,
  isDormant: boolean,
  vantage?: string,
): EndpointFault {
  const { endpoint, servedBy } = configuration.endpoints[row]!
  const { service, site, endpoint: target } = parseEndpointId(endpoint.id)
  return {
    name: vantage === undefined ? endpoint.id : `${endpoint.id} from ${vantage}`,
    text:
      vantage === undefined
        ? `${target} at ${site} is down`
        : `vantage ${vantage} no longer reaches ${target} at ${site}`,
    service,
    site,
    servedBy: servedBy.map((position) => configuration.services[position]!.name),
    isDormant,
  }
}
