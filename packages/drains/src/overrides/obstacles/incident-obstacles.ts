import type { StatusBody } from '@windrose/api'
import { chooseServices, type Server } from '@windrose/core'
import type { Fleet } from '@windrose/fleet'
import type { Incident, StatusSummary } from '@windrose/monitoring'
import { Memo } from '@windrose/system'
import { readDrainedTarget } from './drained-target.ts'
import { findObstacles } from './find-obstacles.ts'

type DrainObstacles = NonNullable<StatusBody['drainObstacles']>

/**
 * Adds the reasons against a drain of the pools in the `open` incidents. The dashboard offers such a drain to keep a failed pool out
 * of the answers. But a pool with failures may still be the best that clients have, for example when another site is lost.
 */
export function withDrainObstacles(
  { fleet, served }: Server,
  open: readonly Incident[],
  summary: StatusSummary,
): StatusSummary {
  if (summary.incidents.length === 0) return summary
  const { configuration, table } = fleet.endpointIndex
  const unserved = configuration.services.map((service) => fleet.unservedOf(service).length).join()
  const inputs = [table.health.cells, table.epochs, unserved, ...open]
  const all = OBSTACLES.of(fleet.endpointIndex, inputs, () => open.flatMap((incident) => findAt(fleet, incident)))
  const isChosen = chooseServices(served.current.compiled.configuration, summary.team)
  const drainObstacles = all.filter(({ service }) => isChosen(service))
  return drainObstacles.length === 0 ? summary : { ...summary, drainObstacles }
}

const OBSTACLES = new Memo<DrainObstacles>()

/** One question covers all pools of the incident. The site may have thousands of healthy services, which need no answer. */
function findAt(fleet: Fleet, { site, services }: Incident): DrainObstacles {
  const target = { kind: 'site', site } as const
  const hurt = new Set(services.flatMap(({ service, now }) => (now === 'over' ? [] : service)))
  const whole = readDrainedTarget(fleet, target)
  const drained = { ...whole, services: whole.services.filter(({ name }) => hurt.has(name)) }
  return findObstacles(fleet, { target, drained }, ['serving', 'stranded']).map((obstacle) => ({ site, ...obstacle }))
}
