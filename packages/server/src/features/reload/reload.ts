import type { ProblemBody } from '@windrose/api'
import { watchFiles } from '@windrose/system'
import { findIneffective, type Referrers } from '@windrose/what-if'
import { authorOf } from '../../control/access/caller.ts'
import { flattenProblem, printTime } from '../../control/print-values.ts'
import { ApiError } from '../../core/api-error.ts'
import type { Server } from '../../core/server.ts'
import { RELOAD_METRICS } from './reload-metrics.ts'

/**
 * Reads the configuration again on request, and a learnt map when its file changes. The `Reloader` of the package snapshot decides
 * whether the new one is served.
 */
export function startReload(server: Server, referrers: () => Referrers): void {
  const { routes, metrics, host, served } = server
  const { reloader, loadStatus } = server.loader
  metrics.add(RELOAD_METRICS, { served, loadStatus })
  watchFiles(host, {
    files: () => [served.current.compiled.configuration.geo.learnt?.file ?? []].flat(),
    intervalMs: LEARNT_POLL_MS,
    onChange: () => void reloader.reload('learnt', 'windrose learn'),
  })

  routes.add('POST /api/v1/reload', async (_, { caller }) => {
    const outcome = await reloader.reload('api', authorOf(caller, undefined))
    const { loadedAt, restartNeeded } = loadStatus
    const { configuration } = served.current.compiled
    const { revision, file } = configuration
    if (!outcome.reloaded) {
      const { message, problems } = outcome.failure
      throw new ApiError(422, `${message}; still serving revision ${revision}`, problems.map(flattenProblem))
    }
    const orphans = findIneffective(configuration, referrers()).map(
      ({ message }): ProblemBody => ({ severity: 'warning', file, line: 1, column: 1, message }),
    )
    return {
      revision,
      changed: outcome.changed,
      loadedAt: printTime(loadedAt),
      restartNeeded,
      warnings: [...outcome.warnings.map(flattenProblem), ...orphans],
    }
  })
}

const LEARNT_POLL_MS = 2000
