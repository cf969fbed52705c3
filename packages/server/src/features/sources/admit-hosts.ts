import { chooseHosts, HOSTS_MAX } from '@windrose/config'
import { findOpenPool, type Served } from '@windrose/snapshot'
import { findOveruse } from '@windrose/system'
import type { SourceRegistry } from './lists/source-registry.ts'
import { serviceOfHost } from './service-of-host.ts'

/**
 * Returns a function that tells why a list with endpoints cannot be for this service or host at a site. It counts the new hosts
 * that it admits, so make one for each listing.
 */
export function admitLists(
  served: Served,
  registry: SourceRegistry,
  author: string,
): (name: string, site: string) => { readonly problem: string } | undefined {
  const { configuration } = served.current.compiled
  let hosts: Readonly<Record<'all' | 'own', Set<string>>> | undefined
  return (name, site) => {
    const pool = findOpenPool(configuration, name, site)
    if ('problem' in pool) return pool
    const isHost = pool.isOfTemplate || configuration.joinRules[pool.service.index]!.host !== undefined
    if (!isHost) return undefined
    const found = serviceOfHost({ served }, name)
    if ('problem' in found) return found
    if (found.service !== name) return { problem: `${name} is steered to the service ${found.service}` }
    if (!pool.isOfTemplate) return undefined
    if (hosts === undefined) {
      const lists = registry.inForce
      const hostsOf = (some: typeof lists): Set<string> =>
        new Set(
          chooseHosts(
            configuration,
            some.map(({ service }) => service),
          ),
        )
      hosts = { all: hostsOf(lists), own: hostsOf(lists.filter((list) => list.author === author)) }
    }
    const { all, own } = hosts
    const overuse = all.has(name) ? undefined : findOveruse(WHAT, own.size + 1, HOSTS_MAX, all.size - own.size)
    if (overuse !== undefined) return { problem: `no room for ${name}: ${overuse}` }
    all.add(name)
    own.add(name)
    return undefined
  }
}

const WHAT = 'hosts of templates'
