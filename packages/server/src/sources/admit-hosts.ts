import { chooseHosts, HOSTS_MAX } from '@windrose/config'
import type { SourceBook } from '@windrose/fleet'
import { findOpenPool, type Served } from '@windrose/snapshot'
import { serviceOfHost } from './service-of-host.ts'

/**
 * Returns a function that tells why a list with endpoints cannot be for this service or host at a site. It counts the new hosts
 * that it admits, so make one for each listing.
 */
export function admitLists(
  served: Served,
  book: SourceBook,
): (name: string, site: string) => { readonly problem: string } | undefined {
  const { configuration } = served.current.compiled
  let hosts: Set<string> | undefined
  return (name, site) => {
    const pool = findOpenPool(configuration, name, site)
    if ('problem' in pool) return pool
    const isHost = pool.isOfTemplate || configuration.joinRules[pool.service.index]!.host !== undefined
    if (!isHost) return undefined
    const found = serviceOfHost({ served }, name)
    if ('problem' in found) return found
    if (found.service !== name) return { problem: `${name} is steered to the service ${found.service}` }
    if (!pool.isOfTemplate) return undefined
    hosts ??= new Set(
      chooseHosts(
        configuration,
        book.current.map(({ service }) => service),
      ),
    )
    if (hosts.size >= HOSTS_MAX && !hosts.has(name)) {
      return { problem: `no room for ${name}: templates may have ${HOSTS_MAX} hosts` }
    }
    hosts.add(name)
    return undefined
  }
}
