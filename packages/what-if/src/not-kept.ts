import { statSync } from 'node:fs'
import { basename } from 'node:path'
import type { ExplanationBody } from '@windrose/api'
import { printName } from '@windrose/dns'
import { outsideNames } from '@windrose/snapshot'
import type { Service, Step } from '@windrose/steering'
import type { PresentState } from './compare-states.ts'

/**
 * Notes on what may have decided on an earlier answer, but is not in the history: round trips, addresses of aliases, and geo
 * databases that were replaced after `nowMs`, the time of the answer in epoch milliseconds.
 */
export function notKept(
  { names }: Pick<ExplanationBody, 'names'>,
  { configuration, zones, geography }: Pick<PresentState['compiled'], 'configuration' | 'zones' | 'geography'>,
  nowMs: number,
): readonly string[] {
  const decided = names.flatMap((name) => [name, ...(name.hints ?? [])])
  const asked = new Set(decided.map(({ service }) => service))
  const services = configuration.services.filter(({ name }) => asked.has(name))
  // An alias without addresses counts as down, so it matters even if it is not in the answer.
  const aliases = configuration.endpoints.flatMap(({ endpoint: { isAlias, target }, servedBy }) =>
    isAlias === true && services.some(({ index }) => servedBy.includes(index))
      ? outsideNames(zones, configuration.services, target).map((name) => printName(name).replace(/\.$/, ''))
      : [],
  )
  const isByClient = decided.some(({ decision }) => decision?.dependsOnClient)
  const replaced = isByClient ? geography.databases.filter((database) => changedAt(database) > nowMs) : []
  return [
    ...services
      .filter(readsRoundTrips)
      .map(({ name }) => `the round trips for the service ${name} are the current ones`),
    ...[...new Set(aliases)].map((name) => `the addresses of the alias ${name} are the current ones`),
    ...replaced.map(({ file }) => `the geo database ${basename(file)} has been replaced since: using the current one`),
  ]
}

function readsRoundTrips({ steps, pools }: Pick<Service, 'steps' | 'pools'>): boolean {
  return hasLatency(steps) || pools.some(({ nested }) => nested !== undefined && readsRoundTrips(nested.service))
}

function hasLatency(steps: readonly Step[]): boolean {
  return steps.some(
    (step) =>
      step.kind === 'latency' || (step.kind === 'geo' && step.areas.some((area) => hasLatency(area.steps ?? []))),
  )
}

/** When a database was installed, or built if that is later. */
function changedAt({ file, builtAt }: PresentState['compiled']['geography']['databases'][number]): number {
  return Math.max(builtAt, statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0)
}
