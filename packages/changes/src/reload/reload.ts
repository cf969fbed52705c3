import type { ProblemBody } from '@windrose/api'
import type { Server } from '@windrose/core'
import { ApiError, authorOf, flattenProblem, flattenWarning, formatTime } from '@windrose/core'
import type { AddedEndpoint } from '@windrose/snapshot'
import { type Source, watchFiles } from '@windrose/system'
import { findIneffective, noteMovedOverrides, type Referrers } from '@windrose/what-if'
import { guardReload } from './guard-reload.ts'
import { noteOldDatabases } from './old-databases.ts'
import { RELOAD_METRICS } from './reload-metrics.ts'

/**
 * Reads the configuration again on request, and a learnt map when its file changes. The `Reloader` of the package snapshot decides
 * whether the new one is served.
 */
export function startReload(server: Server, referrers: () => Referrers, added: Source<readonly AddedEndpoint[]>): void {
  const { routes, metrics, host, served } = server
  const { reloader, loadStatus } = server.loader
  metrics.add(RELOAD_METRICS, { served, loadStatus })
  server.fleet.problems.watch('geo_database_old', () =>
    noteOldDatabases(served.current.compiled.geography.databases, host.clock.wallMs()),
  )
  reloader.guardWith((next, consent) => guardReload(server, next, added.current, consent))
  watchFiles(host, {
    files: () => [served.current.compiled.configuration.geo.learnt?.file ?? []].flat(),
    intervalMs: LEARNT_POLL_MS,
    onChange: () => void reloader.reload('learnt', 'windrose learn'),
  })

  routes.add('POST /api/v1/reload', async (consent, { caller }) => {
    const { overrides } = referrers()
    const outcome = await reloader.reload('api', authorOf(caller, undefined), consent)
    const { loadedAt, restartNeeded } = loadStatus
    const { configuration } = served.current.compiled
    const { revision, file } = configuration
    if (!outcome.reloaded) {
      const { message, problems } = outcome.failure
      throw new ApiError(422, `${message}; still serving revision ${revision}`, problems.map(flattenProblem))
    }
    const after = referrers()
    const remarks = [
      ...findIneffective(configuration, after).map(({ message }) => message),
      ...noteMovedOverrides(overrides, after.overrides),
    ].map((message): ProblemBody => ({ severity: 'warning', file, line: 1, column: 1, message }))
    return {
      revision,
      changed: outcome.changed,
      machineSettings: outcome.machineSettings,
      loadedAt: formatTime(loadedAt),
      restartNeeded,
      warnings: [...outcome.warnings.map(flattenWarning), ...remarks],
    }
  })
}

const LEARNT_POLL_MS = 2000
