import type { Pool, Service } from '@windrose/steering'
import { Found } from '@windrose/zone'
import type { Exchange } from '../exchange.ts'
import { respond } from '../respond.ts'
import type { Runtime } from '../runtime.ts'
import type { AnswerCache } from '../steered/answer-cache.ts'
import { WHOAMI_SERVICE } from '../steered/built-in-services.ts'

/** The service that decided an answer, and the site it leads to. */
export interface SteeredTo {
  readonly service: string
  /** The site of the answer; undefined if the service gave no address of its own, for example for an alias. */
  readonly site?: string
  /** The service's epoch. It changes whenever the service may decide differently. */
  readonly epoch: number
}

/** The length of a response, with what the query log says about it. */
export interface TracedResponse {
  readonly length: number
  readonly steeredTo: SteeredTo | undefined
  /** Whether the records contain the full addresses of the resolver and the client: those of `whoami` do. */
  readonly isPersonal: boolean
}

/** Like `respond`, for the few queries that are logged. Also returns where a steered answer leads. */
export function respondTraced(exchange: Exchange, runtime: Runtime): TracedResponse {
  // Some responses need no lookup. `found` would then still hold the result of the query before.
  runtime.found.kind = Found.outside
  const length = respond(exchange, runtime)
  return { length, steeredTo: steeredTo(runtime), isPersonal: isPersonal(runtime) }
}

function isPersonal({ found }: Runtime): boolean {
  return found.kind === Found.steered && found.service === WHOAMI_SERVICE
}

function steeredTo({ snapshot, found, part, cache }: Runtime): SteeredTo | undefined {
  const service = found.kind === Found.steered ? snapshot.services[found.service] : undefined
  // Built-in services have no sites.
  if (service === undefined) return undefined
  const pool = part.variant > 0 ? poolOf(cache, part.variant, service) : undefined
  const epoch = Atomics.load(snapshot.epochs, service.index)
  return { service: service.name, epoch, ...(pool === undefined ? {} : { site: pool.siteName }) }
}

/** The pool of a variant's first address, among the pools of a service and of its nested services. */
function poolOf(cache: AnswerCache, variant: number, { pools }: Service): Pool | undefined {
  const cell = cache.poolOf(variant)
  for (const pool of pools) {
    const [first] = pool.endpoints
    if (first !== undefined && cache.cellOf(first.index) === cell) return pool
    const within = pool.nested && poolOf(cache, variant, pool.nested.service)
    if (within !== undefined) return within
  }
  return undefined
}
