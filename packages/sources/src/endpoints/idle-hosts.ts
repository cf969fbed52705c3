import { templateOf } from '@windrose/config'
import type { Served } from '@windrose/snapshot'
import { isEmptied, type ListState } from './lists/list-state.ts'
import type { SourceRegistry } from './lists/source-registry.ts'

/**
 * Returns a function that gives the hosts of templates that nobody expects to work: all their sources have dropped them, or their
 * application has not been ready yet. The last addresses of a deleted host may fail while they stay.
 */
export function followIdleHosts(registry: SourceRegistry, served: Served): () => ReadonlySet<string> {
  let hosts: ReadonlySet<string> | undefined
  const forget = (): void => {
    hosts = undefined
  }
  registry.followLists(forget)
  served.followFiles(forget)
  return () => {
    hosts ??= findIdle(registry, served)
    return hosts
  }
}

function findIdle(registry: SourceRegistry, served: Served): ReadonlySet<string> {
  const { templates } = served.configured.configuration
  const states = templates.length === 0 ? [] : registry.inForce
  const hosts = new Set(
    states.filter(isIdle).flatMap(({ list }) => (templateOf(templates, list.service) ? list.service : [])),
  )
  if (hosts.size === 0) return hosts
  for (const state of [...states, ...registry.addressless]) if (!isIdle(state)) hosts.delete(state.list.service)
  return hosts
}

/** The owner of a lease that has ended has not deleted anything, and a source that drops most of its hosts at once may be broken. */
function isIdle(state: ListState): boolean {
  const { list, held, lease } = state
  if (list.isStarting) return true
  return isEmptied(state) && lease.phase === 'none' && held.every(({ hold }) => hold !== 'sudden')
}
