import type { EndpointHealth } from '@windrose/steering'
import {
  type ClientClass,
  countViews,
  decide,
  type Endpoint,
  type Family,
  type HealthTable,
  healthOf,
  isHealthy,
  partialDrainPercent,
} from '@windrose/steering'
import type { Dependants, ReachedPool } from './dependants.ts'
import { cellAfter, isLostIn, type Loss, NO_LOSS } from './loss.ts'
import { ScratchTable } from './scratch-table.ts'

/** A client that gets an address that is not healthy, or none. */
export interface Unserved {
  readonly client: ClientClass
  readonly family: Family
}

/** The state before a loss. */
export interface LossState {
  readonly health: HealthTable
  /** Whether a check takes the endpoint in this row down when it fails. */
  readonly isChecked: (row: number) => boolean
  /** Whether it is known that no endpoint is forced up, which saves looking for one in every pool. */
  readonly isUnforced?: boolean
  /** Called with the number of decisions that are about to be made. */
  readonly spend?: (decisions: number) => void
}

/**
 * Finds a client that a loss leaves without a healthy address. Clients of a site without IPv6 use IPv4 if the service sends both
 * families to one site.
 *
 * `decide()` has the last word. Nearly always the pools alone show the result, which saves a decision for each class of clients:
 * an address that is up beats all others, in whatever order the policy puts them.
 */
export function findUnserved(dependants: Dependants, state: LossState, loss: Loss): Unserved | undefined {
  if (findSupport(dependants, state, loss) !== undefined) return undefined
  const { clients, pools, families } = dependants
  const family = families[0]!
  if (!pools.some((pool) => mayServe(pool, family, state.health, loss))) return { client: clients[0]!, family }
  state.spend?.(clients.length * families.length)
  const tables = withLoss(dependants, state.health, loss)
  for (const candidate of families) {
    const client = clients.find((each) => !isServed(dependants, tables, loss, each, candidate))
    if (client !== undefined) return { client, family: candidate }
  }
  return undefined
}

/** Like `findUnserved`, but lists all such clients of one family. If no endpoint of the family is healthy, these are all. */
export function unservedClients(
  dependants: Dependants,
  state: TableState,
  loss: Loss,
  family: Family,
): readonly ClientClass[] {
  const { clients, pools } = dependants
  if (!pools.some((pool) => mayServe(pool, family, state.health, loss))) return clients
  // The first family does not depend on the second.
  const needs = family === dependants.families[0] ? { ...dependants, families: [family] } : dependants
  if (findSupport(needs, state, loss) !== undefined) return []
  const tables = withLoss(dependants, state.health, loss)
  return clients.filter((client) => !isServed(dependants, tables, loss, client, family))
}

type TableState = Pick<LossState, 'health' | 'isUnforced'>

/** The pools that keep all these clients served, whatever else fails. Undefined if that takes a closer look. */
export function findSupport(
  { pools, families, sameSite, isNested }: Dependants,
  { health, isUnforced }: TableState,
  loss: Loss,
): readonly ReachedPool[] | undefined {
  if (!isUnforced && loss.how === 'failure' && pools.some((pool) => staysForcedUp(pool, health, loss))) return undefined
  const hasSolid = (pool: ReachedPool, family: Family): boolean =>
    !pool.isLastResort && pool[family].some((endpoint) => isSolid(pool, endpoint, health, loss))
  const first = pools.find((pool) => hasSolid(pool, families[0]!))
  if (first === undefined || families.length === 1) return first && [first]
  // IPv4 may choose any pool in which it is up, and IPv6 may have to follow.
  const canFollow = (isFine: (pool: ReachedPool) => boolean): boolean =>
    pools.every((pool) => pool.isLastResort || isFine(pool) || !mayServe(pool, 'ipv4', health, loss))
  const second = pools.find((pool) => hasSolid(pool, 'ipv6'))
  if (second !== undefined && (!isNested || sameSite === 'none')) return [first, second]
  if (sameSite === 'all' && canFollow((pool) => pool.ipv6.length === 0 || hasSolid(pool, 'ipv6'))) return [first]
  return second && canFollow((pool) => hasSolidInService(pool, 'ipv6', health, loss)) ? [first] : undefined
}

/**
 * Finds an endpoint without a check that fails in a loss, and may stay in the answers. One on standby, or of a last resort, is in no answer
 * while others serve.
 */
export function findUnnoticed(dependants: Dependants, state: LossState, loss: Loss): Endpoint | undefined {
  if (loss.how !== 'failure') return undefined
  const { pools, families } = dependants
  const { health, isChecked } = state
  const isSpared = (): boolean =>
    findSupport(dependants, state, loss) !== undefined &&
    families.every((family) => pools.some((pool) => hasSolidInService(pool, family, health, loss)))
  for (const reached of pools) {
    const { pool, isLastResort } = reached
    if (loss.rows === undefined && !loss.sites.includes(pool.site)) continue
    const isUnnoticed = ({ index, standby }: Endpoint): boolean =>
      isLostIn(loss, pool.site, index) &&
      !isChecked(index) &&
      isHealthy(healthOf(health, index)) &&
      !((isLastResort || standby) && isSpared())
    for (const family of families) {
      const endpoint = reached[family].find(isUnnoticed)
      if (endpoint !== undefined) return endpoint
    }
  }
  return undefined
}

/** The sites whose failure on top of a loss can change what `findUnserved` says. */
export function listReliedOn(dependants: Dependants, state: LossState, loss: Loss): readonly number[] {
  const { health, isUnforced } = state
  const support = findSupport(dependants, state, loss)
  const sites: number[] = []
  for (const reached of (isUnforced && support) || dependants.pools) {
    const { site, endpoints } = reached.pool
    const matters =
      support === undefined
        ? reached.ipv4.length + reached.ipv6.length > 0
        : support.includes(reached) || endpoints.some(({ index }) => isInSomeView(health, index, isForcedUp))
    if (matters && !sites.includes(site)) sites.push(site)
  }
  return sites
}

/** Whether an override forces the endpoint up, so that it stays healthy when it fails. */
export function isForcedUp(cell: EndpointHealth): boolean {
  return isHealthy(cellAfter(NO_LOSS, cell))
}

/** Whether a lost endpoint of the pool is still answered. */
function staysForcedUp({ pool }: ReachedPool, health: HealthTable, loss: Loss): boolean {
  if (loss.rows === undefined && !loss.sites.includes(pool.site)) return false
  return pool.endpoints.some(({ index }) => isLostIn(loss, pool.site, index) && isInSomeView(health, index, isForcedUp))
}

function isInSomeView(health: HealthTable, row: number, is: (cell: EndpointHealth) => boolean): boolean {
  for (let view = countViews(health) - 1; view >= 0; view--) if (is(healthOf(health, row, view))) return true
  return false
}

/** Whether an endpoint stays healthy after a loss for every client, in every view. */
function isSolid({ pool }: ReachedPool, { index }: Endpoint, health: HealthTable, loss: Loss): boolean {
  return !isLostIn(loss, pool.site, index) && !isInSomeView(health, index, isShaky)
}

function isShaky(cell: EndpointHealth): boolean {
  return !isHealthy(cell) || partialDrainPercent(cell) > 0
}

function hasSolidInService(pool: ReachedPool, family: Family, health: HealthTable, loss: Loss): boolean {
  return (
    !pool.isLastResort &&
    pool[family].some((endpoint) => endpoint.standby !== true && isSolid(pool, endpoint, health, loss))
  )
}

/** Whether the pool has an endpoint that is healthy in some view. */
function mayServe(reached: ReachedPool, family: Family, health: HealthTable, loss: Loss): boolean {
  const { site } = reached.pool
  return reached[family].some(({ index }) => !isLostIn(loss, site, index) && isInSomeView(health, index, isHealthy))
}

type Tables = readonly [before: HealthTable, after: HealthTable]

function withLoss(dependants: Dependants, health: HealthTable, loss: Loss): Tables {
  const after = AFTER_LOSS.write(dependants, health, (cell, row, { pool }) =>
    isLostIn(loss, pool.site, row) ? cellAfter(loss, cell) : cell,
  )
  return [health, after]
}

const AFTER_LOSS = new ScratchTable()

function isServed(
  { service, pools, families, sameSite }: Dependants,
  [before, health]: Tables,
  loss: Loss,
  client: ClientClass,
  family: Family,
): boolean {
  const well = new Set<number>()
  for (const { pool, [family]: candidates } of pools) {
    const up = candidates.filter(
      ({ index }) => !isLostIn(loss, pool.site, index) && isHealthy(healthOf(health, index, client.view)),
    )
    // The operator has asked for all addresses of such a pool.
    const isWhole = pool.allWhileAnyUp && up.some(({ standby }) => standby !== true)
    for (const { index } of isWhole ? candidates : up) well.add(index)
  }
  const { variants } = decide(service, family, client, health)
  if (variants.length > 0) return variants.every(({ endpoints }) => endpoints.every(({ index }) => well.has(index)))
  if (family === families[0] || sameSite === 'none') return false
  // A nested service may have left this client without IPv6 all along.
  return service.missingFamily === 'same_site' || decide(service, family, client, before).variants.length === 0
}
