import type { ProblemBody } from '@windrose/api'
import type { Server } from '@windrose/core'
import { ApiError, authorOf, flattenProblem, flattenWarning, formatTime } from '@windrose/core'
import { judgeChains, refuseBrokenChain } from '@windrose/monitoring'
import { type Compiled, findChainRisks } from '@windrose/snapshot'
import { watchFiles } from '@windrose/system'
import type { Problem } from '@windrose/text'
import { findIneffective, noteMovedOverrides, type Referrers } from '@windrose/what-if'
import { noteOldDatabases } from './old-databases.ts'
import { RELOAD_METRICS } from './reload-metrics.ts'

/**
 * Reads the configuration again on request, and a learnt map when its file changes. The `Reloader` of the package snapshot decides
 * whether the new one is served.
 */
export function startReload(server: Server, referrers: () => Referrers): void {
  const { routes, metrics, host, served } = server
  const { reloader, loadStatus } = server.loader
  metrics.add(RELOAD_METRICS, { served, loadStatus })
  server.fleet.problems.watch('geo_database_old', () =>
    noteOldDatabases(served.current.compiled.geography.databases, host.clock.wallMs()),
  )
  reloader.guardWith((next) => guardChains(server, next))
  watchFiles(host, {
    files: () => [served.current.compiled.configuration.geo.learnt?.file ?? []].flat(),
    intervalMs: LEARNT_POLL_MS,
    onChange: () => void reloader.reload('learnt', 'windrose learn'),
  })

  routes.add('POST /api/v1/reload', async ({ allowBrokenChain = false }, { caller }) => {
    const { overrides } = referrers()
    const outcome = await reloader.reload('api', authorOf(caller, undefined), { skipsGuard: allowBrokenChain })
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

/** An error if a reload breaks a chain of trust, and a warning for each parent that cannot be asked. */
async function guardChains(server: Server, next: Compiled): Promise<readonly Problem[]> {
  const chains = await judgeChains(server, findChainRisks(server.served.current.compiled, next))
  const position = { file: next.configuration.file, line: 1, column: 1 }
  const refusal = refuseBrokenChain(chains, 'run "windrose reload --allow-broken-chain"')
  if (refusal !== undefined) return [{ severity: 'error', position, message: refusal }]
  return chains.flatMap(({ outcome, message }) =>
    outcome === 'unknown' ? { severity: 'warning', position, message } : [],
  )
}
