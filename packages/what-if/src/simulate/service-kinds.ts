import { serviceShapeKey } from '@windrose/guarantees'
import {
  allSteps,
  FEW,
  type HealthTable,
  healthInViews,
  isSharing,
  partialDrainPercent,
  roundTripAt,
  type Service,
  stateKey,
} from '@windrose/steering'
import type { RecentByService } from '../compare-states.ts'
import type { Side } from '../side.ts'

/** Finds the services whose clients move alike between two states, so that the hosts of a template are computed once. */
export class ServiceKinds {
  readonly #before: ServiceShapes
  readonly #after: ServiceShapes
  readonly #recent: RecentByService | undefined

  constructor(before: Side, after: Side, recent: RecentByService | undefined) {
    this.#before = new ServiceShapes(before.snapshot.health)
    this.#after = new ServiceShapes(after.snapshot.health)
    this.#recent = recent
  }

  /** A key that is equal for pairs with the same moves and weights. Undefined stands for a service that this state does not have. */
  of(was: Service | undefined, is: Service | undefined): string {
    const weighedBy = was !== undefined && this.#recent?.has(was.name) ? was.name : ''
    return [was && this.#before.of(was), is && this.#after.of(is), was?.name === is?.name, weighedBy].join()
  }
}

/**
 * Numbers services so that those with one number send the same shares of each class to the same sites. That takes more than
 * `serviceShapeKey`: a proof asks only which sites can be answered, in one view.
 */
export class ServiceShapes {
  readonly #health: HealthTable
  /** By endpoint: a number for its state in all views. */
  readonly #states: Uint32Array
  readonly #numbers = new Map<string, number>()

  constructor(health: HealthTable) {
    this.#health = health
    this.#states = new Uint32Array(health.endpoints)
  }

  of(service: Service): number {
    const health = this.#health
    const readsRoundTrips = allSteps(service.steps).some(({ kind }) => kind === 'latency')
    let hasCohorts = false
    let isShared = false
    for (const { index } of service.pools.flatMap(({ endpoints }) => endpoints)) {
      const state: number[] = []
      for (const [view, cell] of healthInViews(health, index).entries()) {
        hasCohorts ||= (cell.state === 'up' && (cell.limit?.percent ?? 0) > 0) || partialDrainPercent(cell) > 0
        isShared ||= isSharing(cell)
        state.push(stateKey(cell), readsRoundTrips ? roundTripAt(health, view, index) : 0)
      }
      this.#states[index] = this.#number(`state ${state}`)
    }
    const stateOf = (row: number): number => this.#states[row]!
    // Pools that share an overload join one tier, whatever the steps are.
    if (separatesSites(service) && !isShared) return this.#number(serviceShapeKey(withoutSiteWeights(service), stateOf))
    return this.#number(isSampled(service, hasCohorts) ? service.name : serviceShapeKey(service, stateOf))
  }

  #number(text: string): number {
    return this.#numbers.getOrInsert(text, this.#numbers.size)
  }
}

/** Whether every tier has one pool: ties between endpoints then stay within a site. */
function separatesSites({ steps, pools }: Service): boolean {
  // An area with its own steps skips those of the service.
  if (allSteps(steps).length > steps.length) return false
  return steps.some(
    (step) =>
      (step.kind === 'nearest' && step.neighbours === undefined) ||
      (step.kind === 'failover' && step.tiers.length === pools.length),
  )
}

/**
 * The service without weights that make no difference. Where sites never share a tier, a weight that all endpoints of a pool have changes
 * nothing.
 */
function withoutSiteWeights(service: Service): Service {
  const pools = service.pools.map((pool) => {
    const isEven = pool.endpoints.every(({ weight }) => weight > 0 && weight === pool.endpoints[0]!.weight)
    return isEven ? { ...pool, endpoints: pool.endpoints.map((endpoint) => ({ ...endpoint, weight: 1 })) } : pool
  })
  return { ...service, pools }
}

/** Whether hashes of the name decide the last percent of the shares: answers are given by bucket, or not all combinations are listed. */
function isSampled({ steps, pools, capacity }: Service, hasCohorts: boolean): boolean {
  const endpoints = pools.reduce((sum, pool) => sum + pool.endpoints.length, 0)
  // Each set of endpoints is listed in each rotation, and again for each full site that sends clients to it.
  const variants = endpoints ** (capacity === true ? 3 : 2)
  return hasCohorts || variants > FEW || allSteps(steps).some(({ kind }) => kind === 'consistent')
}
