import type { RestoredFleet } from './read-saved-fleet.ts'

/**
 * Returns a saved state without its overloads, if the server has been away for long. The file has only their ages, and the whole fleet would
 * share the clients again for what happened hours ago. A running overload comes back from the other servers.
 */
export function dropOldOverloads(saved: RestoredFleet | undefined, timeMs: number): RestoredFleet | undefined {
  if (saved?.unreliable === undefined || timeMs - (saved.currentAt ?? timeMs) < AWAY_MS) return saved
  return { ...saved, unreliable: { ...saved.unreliable, overloads: undefined } }
}

const AWAY_MS = 30 * 60_000
