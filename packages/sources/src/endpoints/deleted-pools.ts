import { templateOf } from '@windrose/config'
import type { Served } from '@windrose/snapshot'
import { reportKey } from './lists/site-report.ts'
import { listedIn, listKey, type SourceList } from './lists/source-list.ts'
import type { SourceRegistry } from './lists/source-registry.ts'

/** Kubernetes deletes the objects of a namespace one by one. Hosts that a source drops within this time count as dropped together. */
const TOGETHER_MS = 60_000

/** The version of a list in which its source has dropped all endpoints. */
interface Drop {
  readonly list: SourceList
  /** The source had reported all of them as not ready. */
  readonly wasUnready: boolean
}

/**
 * Returns a function that gives, as `host/site`, the hosts of templates that were deleted at a site after their pods had gone. Only a
 * source that lists its whole site can tell that: from other lists, dead machines vanish too.
 */
export function followDeletedPools(registry: SourceRegistry, served: Served): () => ReadonlySet<string> {
  /** By source and site: its last drop, and those that went together with it, oldest first. */
  const drops = new Map<string, Drop[]>()
  let pools: ReadonlySet<string> | undefined
  registry.followLists((changes) => {
    pools = undefined
    for (const { list, replaced } of changes) {
      const before = replaced === undefined ? [] : listedIn(replaced)
      if (!list.isWhole || list.lacksAddress || before.length === 0 || listedIn(list).length > 0) continue
      const together = drops.get(reportKey(list)) ?? []
      together.push({ list, wasUnready: before.every(({ ready }) => ready === false) })
      while (list.at - together[0]!.list.at >= TOGETHER_MS) together.shift()
      drops.set(reportKey(list), together)
    }
  })
  return () => {
    const { templates } = served.configured.configuration
    pools ??= new Set(
      [...drops]
        .flatMap(([source, together]) => findDeleted(registry, source, together))
        .flatMap(({ service, site }) => (templateOf(templates, service) ? `${service}/${site}` : [])),
    )
    return pools
  }
}

/** A source that has dropped several hosts, and more than it keeps, may have done so by mistake. */
function findDeleted(registry: SourceRegistry, source: string, together: readonly Drop[]): readonly SourceList[] {
  const dropped = together.filter(({ list }) => registry.get(listKey(list))?.at === list.at)
  const deleted = dropped.flatMap(({ list, wasUnready }) => (wasUnready ? list : []))
  if (deleted.length === 0 || dropped.length === 1) return deleted
  const kept = registry.inForce.filter(({ list, listed }) => listed.length > 0 && reportKey(list) === source)
  return dropped.length <= kept.length ? deleted : []
}
