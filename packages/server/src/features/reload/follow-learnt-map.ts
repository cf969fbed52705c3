import type { Reloader, Served } from '@windrose/snapshot'
import { watchFiles } from '@windrose/system'

/** Serves a new learnt map without a reload by hand, like a new geo database. Returns a function that stops this. */
export function followLearntMap(served: Served, reloader: Reloader): () => void {
  return watchFiles({
    files: () => [served.current.compiled.configuration.geo.learnt?.file ?? []].flat(),
    intervalMs: POLL_MS,
    onChange: () => void reloader.reload('learnt', 'windrose learn'),
  })
}

const POLL_MS = 2000
