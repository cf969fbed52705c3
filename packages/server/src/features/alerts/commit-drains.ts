import type { Server } from '../../core/server.ts'
import { logCleared, logMade } from '../overrides/overrides.ts'
import { reconcileDrains } from './alert-drains.ts'
import type { DrainChange } from './target-drain.ts'

type Parts = Pick<Server, 'fleet' | 'log' | 'now'>

/** Puts a change into force as a whole, so that no server is without the drain for a moment. Resolves when it is on disk. */
export async function commitDrains({ fleet, log }: Parts, { made, cleared }: DrainChange): Promise<void> {
  if (made.length + cleared.length === 0) return
  await fleet.change(fleet.overrides, { made, cleared: cleared.map(({ override: _, ...clearing }) => clearing) })
  for (const override of made) logMade(log, override)
  for (const { override, by } of cleared) logCleared(log, override, by)
}

/** Reconciles the drains of alerts after each change of the overrides. Returns a function that stops it. */
export function watchAlertDrains(server: Parts): () => void {
  const { overrides } = server.fleet
  // Not at once: a change arrives in the middle of a step of the fleet.
  const timer = setTimeout(() => void commitDrains(server, reconcileDrains(overrides.set, server.now())), 0).unref()
  overrides.follow(() => timer.refresh())
  return () => clearTimeout(timer)
}
