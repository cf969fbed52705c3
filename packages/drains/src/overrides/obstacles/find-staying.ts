import type { DrainBody } from '@windrose/api'
import { teamsIn } from '@windrose/config'
import {
  clientClassesOf,
  type Dependants,
  listDependants,
  representativeClasses,
  representativesAt,
} from '@windrose/guarantees'
import { isDrainAfterFall, isOfPlatform, type Override, rankOverrides } from '@windrose/overrides'
import type { EndpointHealth } from '@windrose/steering'
import {
  changeRow,
  copyHealth,
  decide,
  type Endpoint,
  type Family,
  type HealthTable,
  healthOf,
  isAllDown,
  isDisputed,
  isDrained,
  isNeverUp,
  presentResult,
  Verdict,
} from '@windrose/steering'
import { formatFirst, isFullDrain, poolOfId } from '@windrose/text'
import { type DrainedTarget, tableUnder } from './drained-target.ts'

interface Situation extends DrainedTarget {
  readonly health: HealthTable
  readonly overrideOf: Ranking
  /** The winning override may hide these. */
  readonly platformsOf: Ranking
  readonly deployOf: Ranking
  readonly runningOf: Ranking
  readonly forcedUpOf: Ranking
  readonly deploy: DeployContext | undefined
}

/** What is known of the other deploys, when a deploy asks for obstacles. */
export interface DeployContext {
  /** Whether the command of another deploy has stopped. */
  readonly isAbandoned: (drain: Override) => boolean
}

type Ranking = ReturnType<typeof rankOverrides>

/** A service whose clients would still get a drained target. */
export type StayingClients = DrainBody['staying'][number] & {
  /** Another deploy that has drained an endpoint that these clients might get. */
  readonly rival: Override | undefined
}

/**
 * Finds the services with clients that would still get the target under these overrides, or no working address in its place.
 * It asks the code that answers, so it needs no list of the reasons why a drain may not work.
 *
 * For a `deploy` it finds the clients that would be worse off than at the target.
 */
export function findStaying(
  target: DrainedTarget,
  overrides: readonly Override[],
  timeMs: number,
  deploy?: DeployContext,
): readonly StayingClients[] {
  const { index } = target
  const rank = (some: readonly Override[]): Ranking => rankOverrides(some, timeMs, teamsIn(index.configuration))
  const situation = {
    ...target,
    health: tableUnder(target, overrides, timeMs),
    deploy,
    overrideOf: rank(overrides),
    platformsOf: rank(overrides.filter(isOfPlatform)),
    runningOf: rank(overrides.filter((override) => override.deploy !== undefined && !deploy?.isAbandoned(override))),
    forcedUpOf: rank(overrides.filter(({ action }) => action === 'up')),
    deployOf: rank(overrides.filter(({ deploy }) => deploy !== undefined)),
  }
  return target.services.flatMap((service) => {
    const groups = [...listDependants(service, clientClassesOf(service, index.maps))].flatMap((dependants) => {
      const family = dependants.families.find((candidate) => !isSpared(dependants, candidate, situation))
      return family === undefined ? [] : explain(dependants, family, situation)
    })
    // An announced outage excuses a fence, but neither of these.
    return (
      groups.find((group) => group.defeatsPlatform) ??
      groups.find((group) => group.rival !== undefined) ??
      groups[0] ??
      []
    )
  })
}

/**
 * Whether the drain leaves these clients a working address. Each kind of client is asked as if the target were its nearest site, which
 * saves a decision for every order of the sites.
 */
function isSpared(dependants: Dependants, family: Family, situation: Situation): boolean {
  const { service, clients, pools } = dependants
  const { index, rows, health, checked, deploy } = situation
  const isTarget = (endpoint: Endpoint): boolean => rows.has(endpoint.index)
  const all = pools.flatMap((reached) => reached[family])
  const sites = pools.flatMap((reached) => (reached[family].some(isTarget) ? reached.pool.site : []))
  // If no vantage has IPv6, all IPv6 endpoints serve without a result.
  const isUnchecked = all.every(({ index }) => healthOf(checked, index).state === 'unknown')
  const kinds = representativeClasses(service, index.maps)
  const canLeave = sites
    .flatMap((site) => representativesAt(service, index.maps, site).filter((_, i) => clients.includes(kinds[i]!)))
    .every((client) => {
      const works = ({ index: row }: Endpoint): boolean =>
        !isDrained(healthOf(health, row)) && (isUnchecked || healthOf(checked, row, client.view).state === 'up')
      const { variants, basis } = decide(service, family, client, health, index.table.shares)
      if (variants.length === 0) return !isAllDown(basis)
      return variants.every(({ endpoints }) => !endpoints.some(isTarget) && endpoints.some(works))
    })
  if (deploy === undefined) return canLeave
  return (
    (canLeave && !movesToWorse(dependants, family, situation)) || (!isUnchecked && hasNothingToLose(all, situation))
  )
}

/** Whether clients of the target would get only endpoints that are less reliable. That depends on their order of the sites. */
function movesToWorse({ service, clients, pools }: Dependants, family: Family, situation: Situation): boolean {
  const { index, rows, health, checked, reliability } = situation
  const all = pools.flatMap((reached) => reached[family])
  const serving = all.filter((endpoint) => rows.has(endpoint.index) && healthOf(health, endpoint.index).state === 'up')
  const worse = new Set(all.flatMap((endpoint) => (reliability.isWorse(endpoint, serving) ? endpoint.index : [])))
  if (worse.size === 0) return false
  const undrained = copyHealth(health)
  for (const endpoint of serving) changeRow(undrained, endpoint.index, (cell) => cell, checked)
  return clients.some((client) => {
    const answered = (table: HealthTable): readonly Endpoint[] =>
      decide(service, family, client, table, index.table.shares).variants.flatMap(({ endpoints }) => endpoints)
    const after = answered(health)
    const isWorse = after.length > 0 && after.every((endpoint) => worse.has(endpoint.index))
    return isWorse && answered(undrained).some((endpoint) => rows.has(endpoint.index))
  })
}

/** Whether the target is dead, or half works just like another endpoint that stays in service. `all` are those that a client can get. */
function hasNothingToLose(all: readonly Endpoint[], situation: Situation): boolean {
  const { rows, health, reliability, runningOf, forcedUpOf } = situation
  const cellOf = ({ index }: Endpoint): EndpointHealth => healthOf(health, index)
  const others = all.filter(({ index }) => !rows.has(index))
  // The checks may be wrong about a whole service, so its sites are repaired one at a time.
  if (others.some(({ id }) => runningOf(id) !== undefined)) return false
  // An operator knows better than the checks.
  if (all.some(({ id, index }) => rows.has(index) && forcedUpOf(id) !== undefined)) return false
  const living = all.filter((endpoint) => rows.has(endpoint.index) && !isDead(cellOf(endpoint)))
  const halfWorks = (endpoint: Endpoint): boolean =>
    !cellOf(endpoint).isForced && reliability.halfWorks(endpoint, cellOf(endpoint))
  // An endpoint that fails most probes is down for minutes. Beside a better target, it may as well have died.
  const isEqual = (endpoint: Endpoint): boolean =>
    halfWorks(endpoint) &&
    (reliability.showsLife(endpoint, cellOf(endpoint)) || living.every((own) => reliability.failsMost(own)))
  const inService = others.filter((endpoint) => !isDrained(cellOf(endpoint)))
  return living.length === 0 || (living.every(halfWorks) && inService.some(isEqual))
}

/** Whether no vantage sees an endpoint up, or none ever has. */
function isDead(cell: EndpointHealth): boolean {
  return presentResult(cell) === Verdict.down ? !isDisputed(cell) : isNeverUp(cell)
}

function explain({ service, area, families, pools }: Dependants, family: Family, situation: Situation): StayingClients {
  const { rows, checked, overrideOf, platformsOf, deployOf, runningOf, reliability } = situation
  const endpoints = pools.flatMap((reached) => reached[family])
  const others = endpoints.filter(({ index }) => !rows.has(index))
  const lastResorts = others.filter(
    ({ id, index }) => healthOf(checked, index).state === 'up' && isDrainedByOperator(overrideOf(id)),
  )
  const reasons = endpoints.flatMap((endpoint) => {
    const { id, index } = endpoint
    const override = overrideOf(id)
    const pool = poolOfId(id)
    if (rows.has(index)) return override?.action === 'up' ? `${pool} ${describe(override)}` : []
    const result = presentResult(healthOf(checked, index))
    // A failback would not help a pool that is still down.
    const isStillDown = override !== undefined && isDrainAfterFall(override) && result === Verdict.down
    if (override !== undefined && override.action !== 'up' && !isStillDown) return `${pool} ${describe(override)}`
    if (result === Verdict.up) return reliability.isUnreliable(endpoint) ? `${id} is unreliable` : []
    if (healthOf(checked, index).state === 'passive') return `${id} is passive`
    return `${id} ${result === Verdict.down ? 'is down' : 'has no check result'}`
  })
  const clients = `${service.name}${family === families[0] ? '' : ' over IPv6'}${area === undefined ? '' : ` in ${area}`}`
  const why = reasons.length === 0 ? 'no other endpoint can take them' : formatFirst([...new Set(reasons)], 3)
  const verb = lastResorts.length > 0 ? 'may get any of its drained pools' : 'cannot leave'
  return {
    service: service.name,
    message: `clients of ${clients} ${verb}: ${why}`,
    defeatsPlatform: lastResorts.some(({ id }) => isDrainedByOperator(platformsOf(id))),
    rival: [runningOf, deployOf].flatMap((rivalOf) => others.flatMap(({ id }) => rivalOf(id) ?? []))[0],
  }
}

/** Whether an override is a full drain, but no hold. */
function isDrainedByOperator(override: Override | undefined): boolean {
  return override !== undefined && isFullDrain(override) && !isDrainAfterFall(override)
}

function describe(override: Override): string {
  const { action, author, reason } = override
  if (isDrainAfterFall(override)) return 'awaits "windrose failback"'
  return `is ${action === 'drain' ? 'drained' : `forced ${action}`} (${author}: ${reason})`
}
