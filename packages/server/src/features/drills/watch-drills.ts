import type { RunningParts } from '../../running-parts.ts'
import { logCleared } from '../overrides/override-routes.ts'
import { findTroubles } from './find-troubles.ts'

type Parts = Pick<RunningParts, 'fleet' | 'log' | 'now'>

/**
 * Ends drills when another site is in trouble. Every server does that for every drill, so the end depends neither on the command
 * nor on the server that started it. Returns the function that stops it.
 */
export function watchDrills(parts: Parts): () => void {
  const timer = setInterval(() => endRiskyDrills(parts), WATCH_MS).unref()
  return () => clearInterval(timer)
}

const WATCH_MS = 500

/** One look of `watchDrills`. */
export function endRiskyDrills({ fleet, log, now }: Parts): void {
  for (const drill of fleet.overrides.inForce) {
    if (drill.drill !== true || drill.target.kind !== 'site') continue
    const [trouble] = findTroubles(fleet, drill.target.site)
    if (trouble === undefined) continue
    // The reason is part of the name, so that the history of every release shows it.
    const by = `windrose, because ${trouble}`
    void fleet.clear({ id: drill.id, by, at: now() })
    logCleared(log, drill, by)
  }
}
