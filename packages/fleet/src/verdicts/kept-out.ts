import { isUpState, riseTimeMs } from '@windrose/health'
import { isDrainAfterFall, type Override, rankOverrides, type TeamOf } from '@windrose/overrides'
import { BEAT_MS, maxOf } from '@windrose/system'
import type { EndpointIndex, IndexedEndpoint } from '../table/endpoint-index.ts'
import type { VerdictInputs } from './write-table.ts'

/**
 * Returns a test of whether an operator keeps all clients off an endpoint. Its health does not show a drain beside a hold of manual
 * failback.
 */
export function findKeptOut(overrides: readonly Override[], timeMs: number, teamOf: TeamOf): (id: string) => boolean {
  let overrideOf: ReturnType<typeof rankOverrides> | undefined
  return (id) => {
    overrideOf ??= rankOverrides(
      overrides.filter((override) => !isDrainAfterFall(override) && override.percent === undefined),
      timeMs,
      teamOf,
    )
    return (overrideOf(id)?.action ?? 'up') !== 'up'
  }
}

/** The time that the checks of an endpoint need to see its repair. */
export function repairMs({ counting }: IndexedEndpoint, { targets }: EndpointIndex, { states }: VerdictInputs): number {
  const risesMs = counting.map((i) => (isUpState(states[0]![i]!) ? 0 : riseTimeMs(targets[i]!.check)))
  return BEAT_MS + Math.min(maxOf([0, ...risesMs]), RISE_MAX_MS)
}

/** The limit of `repairMs`. An hourly check must not hold back a page for hours. */
const RISE_MAX_MS = 300_000
