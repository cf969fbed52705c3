import { Found, type Lookup, zoneCount } from '@windrose/zone'
import { Counter, TYPE_CELLS } from './counters.ts'
import type { Exchange } from './exchange.ts'
import type { Snapshot } from './snapshot.ts'
import type { SteeredClient } from './steered/identify-client.ts'

/** The parts of a Runtime that counting uses. */
interface QuestionCounters {
  readonly snapshot: Snapshot
  readonly found: Lookup
  readonly client: SteeredClient
  readonly counters: Float64Array
  readonly questions: Float64Array
}

/** The number of cells that count questions: one per service, then one per zone. */
export function countQuestionCells({ services, zones }: Pick<Snapshot, 'services' | 'zones'>): number {
  return services.length + zoneCount(zones)
}

/** Counts the type of the question. */
export function countType({ query }: Exchange, { counters }: QuestionCounters): void {
  counters[Counter.types + (query.qtype < TYPE_CELLS ? query.qtype : 0)]!++
}

/** Counts the zone of the name that was just looked up. */
export function countZone({ snapshot, found, questions }: QuestionCounters): void {
  if (found.kind !== Found.outside) questions[snapshot.services.length + found.zone]!++
}

/** Counts the service that has just steered, unless the query was led to it by another one. */
export function countService({ reply }: Exchange, { client, questions }: QuestionCounters, service: number): void {
  if (reply.service >= 0) return
  reply.service = service
  reply.clientClass = client.clientClass
  questions[service]!++
}
