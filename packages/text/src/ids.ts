/**
 * The ids of pools and endpoints, and references to services. Maps, messages, state files and the API hold them as text. No name of a
 * service or a site has a slash. The parsers check nothing: a missing part is empty.
 */

/** A service, `web`, or one pool of it, `web/fra`. The second form also names the service that is made for that pool. */
export interface ServiceReference {
  readonly service: string
  readonly site: string | undefined
}

/** The parts of a pool's id, such as `web/fra`. */
export interface PoolId extends ServiceReference {
  readonly site: string
}

/** The parts of an endpoint's id, such as `web/fra/192.0.2.1`. */
export interface EndpointId extends PoolId {
  /** An address or a name. An address of an alias has both: `lb.example.net./192.0.2.1`. */
  readonly endpoint: string
}

/** Reads `web` or `web/fra`. */
export function parseServiceReference(text: string): ServiceReference {
  const [service = '', site] = text.split('/', 2)
  return { service, site }
}

/** Whether a reference, or the name of a service, stands for one pool of another service. */
export function isPoolReference(text: string): boolean {
  return text.includes('/')
}

/** Reads the id of a pool, or the pool in the id of an endpoint. */
export function parsePoolId(text: string): PoolId {
  const [service = '', site = ''] = text.split('/', 2)
  return { service, site }
}

/** Formats the id of a pool, such as `web/fra`. */
export function formatPoolId({ service, site }: PoolId): string {
  return `${service}/${site}`
}

/** Splits the id of an endpoint, such as `web/fra/192.0.2.1`. */
export function parseEndpointId(text: string): EndpointId {
  const [service = '', site = '', ...endpoint] = text.split('/')
  return { service, site, endpoint: endpoint.join('/') }
}

/** Formats the id of an endpoint, such as `web/fra/192.0.2.1`. */
export function formatEndpointId({ service, site, endpoint }: EndpointId): string {
  return `${service}/${site}/${endpoint}`
}

/** The name of the service in a reference, or in the id of a pool or an endpoint. */
export function serviceOfId(text: string): string {
  return text.split('/', 1)[0]!
}

/** The id of the pool in the id of an endpoint. It makes no parts, because loops over all endpoints call it. */
export function poolOfId(endpointId: string): string {
  return endpointId.slice(0, endpointId.indexOf('/', endpointId.indexOf('/') + 1))
}

/** The id of an endpoint as the configuration lists it: that of the alias, for one of its addresses. */
export function listedId(endpointId: string): string {
  return endpointId.split('/', 3).join('/')
}

/**
 * Reads the last part of the id of an endpoint. Of an address of an alias, the configuration lists the alias, and answers have the
 * address. Otherwise both are the same.
 */
export function parseEndpointLabel(label: string): { readonly listed: string; readonly answered: string } {
  const slash = label.lastIndexOf('/')
  return { listed: slash < 0 ? label : label.slice(0, slash), answered: label.slice(slash + 1) }
}
