import { templateOf } from '@windrose/config'
import type { Served } from '@windrose/snapshot'
import { groupBy, maxOf } from '@windrose/system'
import { isEmptied, type ListState } from './lists/list-state.ts'
import { reportKey } from './lists/site-report.ts'
import { listKey, type SourceList } from './lists/source-list.ts'
import type { SourceRegistry } from './lists/source-registry.ts'

/** Kubernetes deletes the objects of a namespace one by one. Hosts that a source drops within this time count as dropped together. */
const TOGETHER_MS = 60_000

/**
 * Returns a function that gives the hosts of templates that nobody expects to work: all their sources have dropped them, or their
 * application has not been ready yet. The last addresses of a deleted host may fail while they stay.
 */
export function followIdleHosts(registry: SourceRegistry, served: Served): () => ReadonlySet<string> {
  return follow(registry, served, findIdle)
}

/**
 * Returns a function that gives the hosts of templates that have just been deleted at a site, as `host/site`. Only a source that lists
 * its whole site can tell that: from other lists, dead machines vanish too.
 */
export function followDeletedPools(registry: SourceRegistry, served: Served): () => ReadonlySet<string> {
  return follow(registry, served, findDeleted)
}

function follow(registry: SourceRegistry, served: Served, find: typeof findIdle): () => ReadonlySet<string> {
  let found: ReadonlySet<string> | undefined
  const forget = (): void => {
    found = undefined
  }
  registry.followLists(forget)
  served.followFiles(forget)
  return () => {
    found ??= find(registry, served)
    return found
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

function findDeleted(registry: SourceRegistry, served: Served): ReadonlySet<string> {
  const { templates } = served.configured.configuration
  const states = templates.length === 0 ? [] : registry.lists.map((list) => registry.stateOf(listKey(list))!)
  const bySource = groupBy(
    states.filter(({ list }) => list.isWhole),
    ({ list }) => reportKey(list),
  )
  const lists = [...bySource.values()].flatMap(findLastDeleted).filter(({ service }) => templateOf(templates, service))
  const poolOf = ({ service, site }: SourceList): string => `${service}/${site}`
  const pools = new Set(lists.map(poolOf))
  for (const state of states) if (!isDeleted(state)) pools.delete(poolOf(state.list))
  return pools
}

/** The lists that one source has dropped last. There are none if these were most of its hosts, which may be a mistake. */
function findLastDeleted(states: readonly ListState[]): readonly SourceList[] {
  const deleted = states.filter(isDeleted).map(({ list }) => list)
  const lastAt = maxOf(deleted.map(({ at }) => at))
  const last = deleted.filter(({ at }) => lastAt - at < TOGETHER_MS)
  return last.length <= Math.max(1, states.length - deleted.length) ? last : []
}

function isIdle(state: ListState): boolean {
  return state.list.isStarting ?? isDeleted(state)
}

/** The owner of a lease that has ended has not deleted anything, and a source that drops most of its hosts at once may be broken. */
function isDeleted(state: ListState): boolean {
  return isEmptied(state) && state.lease.phase === 'none' && state.held.every(({ hold }) => hold !== 'sudden')
}
