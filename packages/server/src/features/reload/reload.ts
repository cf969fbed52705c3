import type { ProblemBody, ReloadBody } from '@windrose/api'
import type { FastifyInstance } from 'fastify'
import { authorOf } from '../../control/access/caller.ts'
import { ApiError } from '../../control/api-error.ts'
import { flattenProblem, printTime } from '../../control/print-values.ts'
import type { RunningParts } from '../../running-parts.ts'
import { warnOfOverrides } from '../overrides/warn-of-overrides.ts'

type Parts = Pick<RunningParts, 'reloader' | 'loadStatus' | 'served' | 'fleet'>

export function addReloadRoute(server: FastifyInstance, { reloader, loadStatus, served, fleet }: Parts): void {
  server.post('/api/v1/reload', async ({ caller }): Promise<ReloadBody> => {
    const outcome = await reloader.reload('api', authorOf(caller, undefined))
    const { loadedAt, restartNeeded } = loadStatus
    const { configuration } = served.current.compiled
    const { revision, file } = configuration
    if (!outcome.reloaded) {
      const { message, problems } = outcome.failure
      throw new ApiError(422, `${message}; still serving revision ${revision}`, problems.map(flattenProblem))
    }
    const overrides = warnOfOverrides(fleet, configuration).map(
      (message): ProblemBody => ({ severity: 'warning', file, line: 1, column: 1, message }),
    )
    return {
      revision,
      changed: outcome.changed,
      loadedAt: printTime(loadedAt),
      restartNeeded,
      warnings: [...outcome.warnings.map(flattenProblem), ...overrides],
    }
  })
}
