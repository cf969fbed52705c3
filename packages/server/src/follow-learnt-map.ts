import type { FileSource } from '@windrose/snapshot'
import { watchFiles } from '@windrose/system'
import type { History } from './history/history.ts'

/** Serves a new learnt map without a reload by hand, like a new geo database. Returns a function that stops this. */
export function followLearntMap(files: FileSource, history: History): () => void {
  return watchFiles({
    files: () => [files.current.configuration.geo.learnt?.file ?? []].flat(),
    intervalMs: POLL_MS,
    onChange: () => void history.reload(files, 'learnt', 'windrose learn'),
  })
}

const POLL_MS = 2000
