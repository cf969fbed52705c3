import type { KnownAgentBody, SiteBody } from '@windrose/api'
import { type Configuration, hasSameSettings } from '@windrose/config'
import { type Fleet, type Peer, sourcesDiffer } from '@windrose/fleet'
import type { HealthTable } from '@windrose/steering'
import { cellVerdict, healthOf, isDrained, isNeverUp } from '@windrose/steering'
import { Memo } from '@windrose/system'
import { VERDICT_WORDS } from './transition-log.ts'

// What both the status and the metrics report.

/** The living servers whose settings, verdicts or sources differ from those of this server. */
export function findDiffering(fleet: Fleet): readonly Peer[] {
  return fleet.peers.filter(({ kind, isAlive, body }) => {
    if (kind !== 'server' || !isAlive) return false
    if (!hasSameSettings(body, fleet.endpointIndex.configuration)) return true
    return body.digest !== fleet.digest || sourcesDiffer(fleet.sourceDigest, body.sources)
  })
}

/** Whether a peer is voting, cut off or silent, in the words of the status. */
export function peerState({ isAlive, body }: Peer): KnownAgentBody['state'] {
  if (!isAlive) return 'silent'
  return body.cut ? 'cut off' : 'voting'
}

type EndpointCounts = SiteBody['endpoints']

/** Counts the endpoints of each service or site. */
export function countEndpointStates(
  configuration: Configuration,
  health: HealthTable,
  by: 'service' | 'site',
): readonly EndpointCounts[] {
  return COUNTS[by].of(configuration, [health.cells], () => countCells(configuration, health, by))
}

/** Counts some of the endpoints by site. */
export function countEndpointsBySite(
  configuration: Configuration,
  health: HealthTable,
  endpoints: Configuration['endpoints'],
): readonly EndpointCounts[] {
  return countCells({ ...configuration, endpoints }, health, 'site', (at) => endpoints[at]!.endpoint.index)
}

const COUNTS = {
  service: new Memo<readonly EndpointCounts[]>(),
  site: new Memo<readonly EndpointCounts[]>(),
}

function countCells(
  { endpoints, ...configuration }: Configuration,
  health: HealthTable,
  by: 'service' | 'site',
  rowAt: (at: number) => number = (at) => at,
): readonly EndpointCounts[] {
  const none = { total: 0, up: 0, flapping: 0, unknown: 0, down: 0, drained: 0, failing: 0 }
  const counts = configuration[`${by}s`].map((): typeof none & { flappingDown?: number; passive?: number } => ({
    ...none,
  }))
  const groups = groupsOf(endpoints, by)
  for (let at = 0; at < groups.length; at++) {
    const cell = healthOf(health, rowAt(at))
    const count = counts[groups[at]!]!
    count.total++
    if (cell.state === 'passive') count.passive = (count.passive ?? 0) + 1
    else count[VERDICT_WORDS[cellVerdict(cell)]!]++
    if (isDrained(cell)) count.drained++
    if (cell.state === 'down' || isNeverUp(cell)) count.failing++
    if (cell.state === 'down' && cell.isFlapping) count.flappingDown = (count.flappingDown ?? 0) + 1
  }
  return counts
}

/**
 * The number of each endpoint's service or site. It is kept, because reading it from a hundred thousand objects takes several times
 * as long as counting them.
 */
function groupsOf(endpoints: Configuration['endpoints'], by: 'service' | 'site'): Uint32Array {
  const groups = GROUPS[by].getOrInsertComputed(endpoints, () =>
    Uint32Array.from(endpoints, (endpoint) => endpoint[by]),
  )
  return groups
}

const GROUPS = {
  service: new WeakMap<Configuration['endpoints'], Uint32Array>(),
  site: new WeakMap<Configuration['endpoints'], Uint32Array>(),
}
