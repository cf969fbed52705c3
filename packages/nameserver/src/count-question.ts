import { Found, zoneCount } from '@windrose/zone'
import { Counter, TYPE_CELLS } from './counters.ts'
import type { Exchange } from './exchange.ts'
import type { Runtime } from './runtime.ts'
import type { Snapshot } from './snapshot.ts'

/** Cells that count questions: one per service, then one per zone. */
export function countQuestionCells({ services, zones }: Pick<Snapshot, 'services' | 'zones'>): number {
  return services.length + zoneCount(zones)
}

export function countType({ query }: Exchange, { counters }: Runtime): void {
  counters[Counter.types + (query.qtype < TYPE_CELLS ? query.qtype : 0)]!++
}

/** Counts the zone of the name that was just looked up. */
export function countZone({ snapshot, found, questions }: Runtime): void {
  if (found.kind !== Found.outside) questions[snapshot.services.length + found.zone]!++
}

/** Counts the service that has just steered, unless the query was led to it by another one. */
export function countService({ reply }: Exchange, { client, questions }: Runtime, service: number): void {
  if (reply.service >= 0) return
  reply.service = service
  reply.clientClass = client.clientClass
  questions[service]!++
}
