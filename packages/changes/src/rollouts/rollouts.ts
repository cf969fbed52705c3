import { teamOfService } from '@windrose/config'
import type { Metric, Server } from '@windrose/core'
import { findUnreachedAddresses } from '@windrose/fleet'
import type { Planner } from '../what-if/plan-route.ts'
import { headRollout, runningRollout } from './ledger.ts'
import { watchOverruledFile } from './overruled-file.ts'
import { addPlatformRoutes } from './requests/platform-routes.ts'
import { RolloutDriver } from './rollout-driver.ts'

/**
 * Rollouts give a revision of the configuration to all servers: first to one, then to the rest. `requests/` only begins a rollout; the
 * servers finish it without the caller. `revision-trial.ts` finds a fault, `step-rollouts.ts` aborts or finishes the rollout, and
 * `revision-follower.ts` serves what the ledger wants.
 */
export function startRollouts(server: Server, makePlan: Planner): RolloutDriver {
  const { lifecycle, routes, metrics } = server
  const rollouts = new RolloutDriver(server)
  lifecycle.onRunning(() => rollouts.start())
  watchOverruledFile(server, rollouts)
  server.catchUp.include(() => rollouts.catchUp())
  server.catchUp.require(rollouts)
  lifecycle.onStop(() => rollouts.settled())
  metrics.add(ROLLOUT_METRICS, rollouts)

  routes.add('GET /api/v1/rollouts', async () => {
    const body = rollouts.list()
    // A caller that learns of the end may restart this server at once.
    if (body.settled) await rollouts.flush()
    const { notes, awaitsVantages } = findUnreachedAddresses(server.fleet)
    const owned = notes.map((note) => {
      const team = teamOfService(server.served.current.compiled.configuration, note.subject)
      return {
        kind: 'unreached_addresses',
        service: note.subject,
        team: team?.name,
        about: note.about,
        message: note.message,
      }
    })
    const unreached = rollouts.findUnreached()
    const listed = body.rollouts.map((rollout) => ({ ...rollout, unreached: unreached.get(rollout.id) }))
    return { ...body, rollouts: listed, notes: owned, awaitsVantages }
  })

  addPlatformRoutes(server, rollouts, makePlan)
  return rollouts
}

const ROLLOUT_METRICS: readonly Metric<RolloutDriver>[] = [
  {
    name: 'windrose_rollout_generation',
    type: 'gauge',
    help: 'Number of the last completed rollout. It rises with each rollout, and is 0 before the first.',
    collect: (rollouts) => [{ labels: {}, value: headRollout(rollouts.ledger)?.generation ?? 0 }],
  },
  {
    name: 'windrose_rollout_running',
    type: 'gauge',
    help: '1 while a revision is being rolled out.',
    collect: (rollouts) => [{ labels: {}, value: Number(runningRollout(rollouts.ledger) !== undefined) }],
  },
]
