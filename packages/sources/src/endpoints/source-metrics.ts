import type { Metric } from '@windrose/core'
import { answeredHeldOf, type ListState } from './lists/list-state.ts'
import { listKey } from './lists/source-list.ts'
import type { WithSources } from './source-writer.ts'

/** Metrics of sources. Callers choose the names of sources, so the series are by site and kind. */
export const SOURCE_METRICS: readonly Metric<WithSources>[] = [
  {
    name: 'windrose_source_endpoints',
    type: 'gauge',
    labelNames: ['site', 'kind'],
    help: 'Endpoints that sources list, including held ones, by site and kind of source: api, endpoint, file, srv or update.',
    collect: (server) => sumLists(server, (state) => state.listed.length + answeredHeldOf(state).length),
  },
  {
    name: 'windrose_source_held_endpoints',
    type: 'gauge',
    labelNames: ['site', 'kind'],
    help: 'Endpoints that their source no longer lists, but that stay in the answers for a while.',
    collect: (server) => sumLists(server, (state) => answeredHeldOf(state).length),
  },
]

const KINDS = ['endpoint', 'file', 'srv', 'update']

function sumLists(
  { sources, served }: WithSources,
  count: (state: ListState) => number,
): ReturnType<Metric<WithSources>['collect']> {
  const sums = new Map(served.current.compiled.configuration.sites.map(({ name }) => [name, new Map<string, number>()]))
  for (const list of sources.registry.lists) {
    const kind = KINDS.find((candidate) => list.source.startsWith(`${candidate}:`)) ?? 'api'
    const byKind = sums.get(list.site)
    byKind?.set(kind, (byKind.get(kind) ?? 0) + count(sources.registry.stateOf(listKey(list))!))
  }
  return [...sums].flatMap(([site, byKind]) => [...byKind].map(([kind, value]) => ({ labels: { site, kind }, value })))
}
