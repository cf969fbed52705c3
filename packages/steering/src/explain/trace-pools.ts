import { formatPrecisePercent } from '@windrose/text'
import type { Decision, TraceLine } from '../decision.ts'
import type { EndpointHealth } from '../health/endpoint-health.ts'
import {
  cellVerdict,
  isDrained,
  isForcedDown,
  isShedding,
  isUnreachedEndpoint,
  partialDrainPercent,
  presentResult,
  Verdict,
} from '../health/endpoint-health.ts'
import type { HealthTable } from '../health/health-table.ts'
import { healthOf } from '../health/health-table.ts'
import { isTooFew, type PoolState, servesFamily, sumWeights } from '../health/pool-state.ts'
import { countNeverUp, endpointsByRank } from '../health/sort-by-health.ts'
import type { ThinPools } from '../pools/thin-pools.ts'
import type { Endpoint, Family, Pool, Service } from '../service.ts'
import { listLabels, listTexts } from './trace-text.ts'

/** The lines of the trace on which pools have endpoints of the family, in the order of the file. */
export function traceCandidates(service: Service, family: Family): readonly TraceLine[] {
  if (service.pools.length === 0) return [{ stage: 'candidates', text: 'the service has no pool' }]
  return service.pools.flatMap((pool): TraceLine | TraceLine[] => {
    if (pool.nested !== undefined) {
      const when = pool.isLastResort ? ', when all else is down' : ''
      return { stage: 'candidates', text: `${pool.siteName}: the service ${pool.nested.service.name}${when}` }
    }
    const endpoints = pool.endpoints.filter((endpoint) => servesFamily(endpoint, family))
    const text = endpoints.length === 0 ? `no ${FAMILIES[family]} endpoint` : listLabels(endpoints)
    return [text, ...formatSources(endpoints)].map((line) => ({
      stage: 'candidates',
      text: `${pool.siteName}: ${line}`,
    }))
  })
}

/** Where the endpoints come from that are not in the configuration. */
function formatSources(endpoints: readonly Endpoint[]): readonly string[] {
  const bySource = new Map<string, Endpoint[]>()
  for (const endpoint of endpoints) {
    const { source } = endpoint
    if (source === undefined) continue
    bySource.getOrInsert(source, []).push(endpoint)
  }
  const texts = [...bySource].slice(0, SOURCES_SHOWN).map(([source, own]) => `${listLabels(own)} from source ${source}`)
  return bySource.size > texts.length ? [...texts, `others from ${bySource.size - texts.length} more sources`] : texts
}

const SOURCES_SHOWN = 8

const FAMILIES: Readonly<Record<Family, string>> = { ipv4: 'IPv4', ipv6: 'IPv6' }

/** The decisions of nested services, line by line: each line starts with the name of the service and its stage. */
export function traceNested(
  pools: readonly Pool[],
  states: readonly PoolState[],
  decideNested: (service: Service) => Decision,
): readonly TraceLine[] {
  return pools.flatMap(({ nested }, position) => {
    if (nested === undefined || nested.weight <= 0) return []
    const known = states.find((state) => state.position === position)?.nested?.decision
    return (known ?? decideNested(nested.service)).trace.map(
      ({ stage, text }): TraceLine => ({ stage: 'candidates', text: `${nested.service.name} ${stage}: ${text}` }),
    )
  })
}

/** The lines of the trace on how many endpoints of each pool are up, and which were dropped for which reason. */
export function traceEligible(pools: readonly PoolState[], view: number, health: HealthTable): readonly TraceLine[] {
  if (pools.length === 0) return [{ stage: 'eligible', text: 'no endpoint' }]
  return pools.flatMap((state): TraceLine[] => {
    if (state.nested !== undefined) {
      const text = `${state.pool.siteName}: ${state.nested.service.name} answers from endpoints in the state "${state.nested.decision.basis}"`
      return [{ stage: 'eligible', text }]
    }
    const onStandby = endpointsByRank(state.standby)
    const inService = state.considered.length
    const counts = inService === 0 ? 'no endpoint in service' : `${state.inService.up.length} of ${inService} up`
    const groups = new Map<string, Endpoint[]>()
    const up = new Set(state.inService.up)
    for (const endpoint of state.candidates) {
      const cell = healthOf(health, endpoint.index, view)
      const isKept = cellVerdict(cell) !== Verdict.up && up.has(endpoint)
      const remark = isKept ? `kept ${whyKept(cell)}: ${describeCell(cell)}` : remarkOn(cell)
      if (remark === '') continue
      groups.getOrInsert(remark, []).push(endpoint)
    }
    const remarks = [...groups].map(([remark, endpoints]) => `${listLabels(endpoints)} ${remark}`)
    if (onStandby.length > 0) remarks.push(`${listLabels(onStandby)} on standby`)
    return [counts, ...remarks].map(
      (text): TraceLine => ({ stage: 'eligible', text: `${state.pool.siteName}: ${text}` }),
    )
  })
}

/** The lines of the trace on endpoints with weight 0 in the file. */
export function traceWeightless(pools: readonly Pool[], family: Family): readonly TraceLine[] {
  return pools.flatMap((pool) => {
    const endpoints = pool.endpoints.filter((e) => servesFamily(e, family) && e.weight <= 0)
    if (endpoints.length === 0) return []
    return [{ stage: 'eligible', text: `${pool.siteName}: ${listLabels(endpoints)} dropped: weight 0` }]
  })
}

function whyKept(cell: EndpointHealth): string {
  if (isShedding(cell)) return 'for some clients'
  return cell.state === 'up' ? 'because its pool needs it' : 'while another is up'
}

/** A remark on a cell; empty for an endpoint that is simply up. */
function remarkOn(cell: EndpointHealth): string {
  const verdict = cellVerdict(cell)
  const state = describeCell(cell)
  const isAside = isDrained(cell) || verdict !== Verdict.up || isUnreachedEndpoint(cell)
  if (isAside) return `dropped: ${state}`
  return state === 'up' ? '' : `kept: ${state}`
}

/** The verdict of a cell with its flags: `down`, `forced up`, `drained, flapping (down now)`. */
export function describeCell(cell: EndpointHealth): string {
  const verdict = cellVerdict(cell)
  const word = `${cell.isForced ? 'forced ' : ''}${cell.state === 'passive' ? 'passive' : WORDS[verdict]}`
  const flags = [verdict === Verdict.flapping ? `${WORDS[presentResult(cell)]} now` : '', qualify(cell)]
  const shown = flags.filter((flag) => flag !== '')
  const state = shown.length > 0 ? `${word} (${shown.join(', ')})` : word
  const isOut = isDrained(cell) && !isForcedDown(cell)
  const percent = partialDrainPercent(cell)
  if (percent === 0) return isOut ? `drained, ${state}` : state
  return isOut
    ? `drained for ${percent} % of the clients, ${state}`
    : `${state}, drained for another ${percent} % of the clients`
}

function qualify(cell: EndpointHealth): string {
  switch (cell.state) {
    case 'up':
      if (cell.isUnreached) return 'most outside vantages have never reached it'
      return cell.limit?.reason === 'shedding' ? `sheds ${100 - cell.limit.percent} % of its clients` : ''
    case 'down':
      if (cell.isDisputed) return 'up from some vantage'
      if (cell.isOutranked) return 'not ready'
      return cell.isSilent ? 'unreachable' : ''
    case 'passive':
      return ''
    case 'unknown':
      if (cell.failsWith === 'life') return 'shows a sign of life, but has failed every probe'
      if (cell.failsWith === 'error') return 'responds, but has failed every probe'
      return cell.isStale ? 'stale: was up, no recent data' : cell.failsWith ? 'has failed every probe' : ''
  }
}

const WORDS: Readonly<Record<Verdict, string>> = {
  [Verdict.unknown]: 'unknown',
  [Verdict.up]: 'up',
  [Verdict.down]: 'down',
  [Verdict.flapping]: 'flapping',
}

/** Lists the sites of pools in one line. */
export function listSites(pools: readonly PoolState[]): string {
  return listTexts(pools.map(({ pool }) => pool.siteName))
}

/** The lines of the trace on which pools count as failed for the policy, and why. */
export function tracePanic({ pools, thin }: PanicFindings, panic: number): readonly TraceLine[] {
  const fates = new Map(thin.flatMap(({ states, share }) => states.map(({ position }) => [position, keeping(share)])))
  const failed = pools.filter((state) => state.condition !== 'ok' || fates.has(state.position))
  const minimum = pools.some(({ pool }) => pool.minHealthy !== undefined) ? ', or is below its min_healthy' : ''
  if (failed.length === 0)
    return [{ stage: 'panic', text: `no pool has less than ${panic} of its weight up${minimum}` }]
  return failed.map((state) => ({
    stage: 'panic',
    text: `${state.pool.siteName} ${explainCondition(state, panic, fates.get(state.position) ?? SKIPPED)}`,
  }))
}

interface PanicFindings {
  readonly pools: readonly PoolState[]
  readonly thin: readonly ThinPools[]
}

const SKIPPED = 'it is skipped while another pool has enough'

function keeping(share: number): string {
  return share === 1
    ? 'its healthy endpoints serve beside the others of its tier'
    : `it keeps ${formatPrecisePercent(share)} of its clients`
}

/** The limit that a pool in panic is below. */
export function nameThreshold({ pool, healthy, nested }: PoolState): string {
  if (nested !== undefined) return `the thresholds of service ${nested.service.name}`
  return isTooFew(pool, healthy) ? 'min_healthy' : 'the panic threshold'
}

function explainCondition(
  { pool, healthy, condition, inService, nested }: PoolState,
  panic: number,
  fate: string,
): string {
  const up = [...inService.up, ...inService.passive]
  const well = inService.passive.length === 0 ? 'up' : 'up or passive'
  const known = endpointsByRank({ ...inService, unknown: [], living: [], responding: [], neverUp: [] })
  switch (condition) {
    case 'ok':
      return `has too few endpoints of the other address family up: ${fate}`
    case 'panic': {
      if (nested !== undefined) return `is service ${nested.service.name}, in which no pool has enough up: ${fate}`
      const weights = `weight ${sumWeights(up)} of ${sumWeights(known)} < ${panic}`
      const has = isTooFew(pool, healthy)
        ? `${healthy} ${well} (min_healthy is ${pool.minHealthy})`
        : `${up.length} of ${known.length} ${well} (${weights})`
      return `has ${has}: ${fate}`
    }
    case 'passive':
      return 'is passive: it ranks below every pool with an active endpoint, even a drained one'
    case 'unsure':
      if (nested?.decision.basis === 'flapping')
        return `is service ${nested.service.name}, which is flapping: it ranks below every pool with an endpoint up`
      if (endpointsByRank(inService).length === countNeverUp(inService))
        return 'has only endpoints that have failed every probe: it ranks last'
      return 'has no endpoint up, but not all are down: it ranks below every pool with an endpoint up'
    case 'down':
      return 'has no endpoint up: it counts as failed'
    case 'aside':
      return 'has no endpoint in service: all are drained, forced down or on standby'
  }
}
