import { templateOf } from '@windrose/config'
import type { Served } from '@windrose/snapshot'
import type { SourceRegistry } from './lists/source-registry.ts'

/**
 * Returns a function that gives the hosts of templates that all their sources have dropped. An empty list is how an owner deletes a
 * host, so nothing is wrong if its last addresses fail during the grace period.
 */
export function followDeletedHosts(registry: SourceRegistry, served: Served): () => ReadonlySet<string> {
  let hosts: ReadonlySet<string> | undefined
  const forget = (): void => {
    hosts = undefined
  }
  registry.followLists(forget)
  served.followFiles(forget)
  return () => {
    hosts ??= findDeleted(registry, served)
    return hosts
  }
}

function findDeleted(registry: SourceRegistry, served: Served): ReadonlySet<string> {
  const { templates } = served.configured.configuration
  const states = templates.length === 0 ? [] : registry.inForce
  const emptied = states.filter(({ listed, lease }) => listed.length === 0 && lease.phase === 'none')
  const hosts = new Set(emptied.flatMap(({ list }) => (templateOf(templates, list.service) ? list.service : [])))
  if (hosts.size === 0) return hosts
  // The owner of a lease that has ended has not deleted anything.
  for (const { list, listed, lease } of [...states, ...registry.addressless])
    if (listed.length > 0 || list.lacksAddress || lease.phase !== 'none') hosts.delete(list.service)
  return hosts
}
