import { resolve } from 'node:path'
import { type RevisionFiles, revisionEntry, withRevisionUnpacked } from '@windrose/config'
import { whoAsks } from '../../control/access/limit-callers.ts'
import { flattenProblem } from '../../control/print-values.ts'
import { ApiError } from '../../core/api-error.ts'
import type { Call } from '../../core/routes.ts'
import type { Server } from '../../core/server.ts'
import { hashOf } from '../rollouts/revision-cache.ts'
import type { RolloutDriver } from '../rollouts/rollout-driver.ts'

/** Hands out the fleet settings in force, so that people and programs can change them without undoing the changes of others. */
export function startConfig(server: Server, rollouts: RolloutDriver): void {
  const { routes, served, loader, catchUp, stateDir } = server

  routes.add('GET /api/v1/config', async (_, call) => {
    const { unavailable, head, rollouts: all } = rollouts.list()
    const takesPart = unavailable === undefined
    if (takesPart && !(rollouts.isInformed && catchUp.isServed)) {
      throw new ApiError(
        503,
        'this server has not caught up with its fleet: try again in a moment, or ask another server',
      )
    }
    const rollout = (takesPart && all.find(({ id }) => id === head)) || null
    const about = { server: server.id, head: rollout?.id ?? null, rollout }
    if (rollout !== null && rollout.content !== null) {
      const packed = await rollouts.obtain(rollout.content)
      if (packed !== undefined) return { ...about, content: packed.hash, files: packed.revision.files }
      throw new ApiError(503, `this server does not have the revision of rollout ${rollout.id} yet: ask another server`)
    }
    const { applied } = loader.reloader
    if (applied === undefined || applied.isOwn) return { ...about, content: null, ...(await packOwn(server, call)) }
    const content = hashOf(applied)
    const tried = all.find((one) => one.content === content)
    // After the loss of the ledger, the saved revision stays in force.
    if (tried === undefined) return { ...about, content, files: applied.files }
    const why = `the own files are in force, but this server serves the revision of rollout ${tried.id} for now`
    throw new ApiError(409, `${why}: try again when the rollout has ended`)
  })

  routes.add('POST /api/v1/config/compare', async ({ machineSettings }) => {
    const { file, machineDigests = {} } = served.current.compiled.configuration
    const differing = Object.keys(machineSettings).filter((key) => machineSettings[key] !== machineDigests[key])
    return { differing, file: resolve(file), stateDir }
  })
}

/** The own files as they are served, whatever the disk has now. */
async function packOwn({ host, served }: Server, { request, signal }: Call): Promise<RevisionFiles> {
  const { configuration, contents: all } = served.current.compiled
  const file = resolve(configuration.file)
  const saved = [...all].filter(([path]) => path === revisionEntry(file))
  const contents = saved.length === 0 ? all : withRevisionUnpacked(new Map(saved), file)
  const packed = await host.whatIf.run({ kind: 'pack', file, contents }, whoAsks(request), signal)
  if ('files' in packed) return packed
  if ('unavailable' in packed) throw new ApiError(503, packed.unavailable)
  const problems = 'problems' in packed ? packed.problems.map(flattenProblem) : []
  throw new ApiError(422, `the own files of this server cannot be a revision: read ${file} on its machine`, problems)
}
