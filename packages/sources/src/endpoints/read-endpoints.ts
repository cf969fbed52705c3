import { containsAddress, formatAddress, readAddress, readPrefix } from '@windrose/ip'
import { isHostName, type ListedEndpoint, SOURCE_LIMITS } from './lists/source-list.ts'

/** An endpoint as a source gives it. */
export interface GivenEndpoint {
  readonly address: string
  readonly ttl?: number | undefined
  readonly names?: readonly string[] | undefined
  readonly weight?: number | undefined
  readonly standby?: true
  /** Default true. `null` leaves it to other entries with this address. */
  readonly ready?: boolean | null | undefined
  readonly routedHost?: string | undefined
}

/**
 * Checks the endpoints of one list, and puts them into canonical form and order. Of a repeated address, the last one counts, but it
 * is ready if any is: several applications may share it.
 */
export function readEndpoints(
  given: readonly GivenEndpoint[],
): readonly ListedEndpoint[] | { readonly problem: string } {
  const { endpoints: max } = SOURCE_LIMITS
  if (given.length > max) return { problem: `${given.length} endpoints: a source may have ${max} in one pool` }
  const endpoints = new Map<string, ListedEndpoint>()
  const readiness = new Map<string, boolean>()
  for (const { address: text, ttl, names, weight = 1, standby, ready = true, routedHost } of given) {
    const octets = readAddress(text)
    const shown = JSON.stringify(text.slice(0, 60))
    if (octets === undefined) return { problem: `invalid endpoint ${shown}: expected an IP address without a port` }
    if (isUnconnectable(octets)) return { problem: `invalid endpoint ${shown}: ${UNCONNECTABLE}` }
    if (!Number.isInteger(weight) || weight < 0 || weight > 65_535) {
      return { problem: `invalid weight ${weight} of ${shown}: expected a whole number from 0 to 65535` }
    }
    if (routedHost !== undefined && !isHostName(routedHost)) {
      const host = JSON.stringify(routedHost.slice(0, 60))
      return { problem: `invalid routedHost ${host} of ${shown}: expected a DNS name such as www.example.com` }
    }
    const address = formatAddress(octets)
    if (ready !== null) readiness.set(address, readiness.get(address) || ready)
    endpoints.set(address, {
      address,
      ...(ttl !== undefined && { ttl }),
      ...(names !== undefined && { names }),
      ...(weight !== 1 && { weight }),
      ...(standby && { standby }),
      ...(readiness.get(address) === false && { ready: false }),
      ...(routedHost !== undefined && { routedHost }),
    })
  }
  return [...endpoints.values()].sort(
    (a, b) => Number(a.standby ?? 0) - Number(b.standby ?? 0) || (a.address < b.address ? -1 : 1),
  )
}

/** Why a well-formed address cannot be an endpoint; undefined if it can, or is not well-formed. */
export function findUnconnectable(text: string): string | undefined {
  const octets = readAddress(text)
  return octets !== undefined && isUnconnectable(octets) ? UNCONNECTABLE : undefined
}

function isUnconnectable(octets: Uint8Array): boolean {
  return NOT_SERVERS.some((prefix) => containsAddress(prefix, octets))
}

const UNCONNECTABLE = 'clients cannot connect to an unspecified, link-local, mapped or multicast address'

/** Link-local addresses also lead to the metadata services of clouds, and checks would send their secrets there. */
const NOT_SERVERS = [
  '0.0.0.0/8',
  '169.254.0.0/16',
  '224.0.0.0/3',
  '::/128',
  '::ffff:0:0/96',
  'fe80::/10',
  'ff00::/8',
].map((text) => readPrefix(text)!.prefix)
