import { teamsIn, templateOf } from '@windrose/config'
import type { Fleet } from '@windrose/fleet'
import { rankOverrides } from '@windrose/overrides'
import { indexServices, PoolNeeds } from '@windrose/snapshot'
import type { EndpointHealth } from '@windrose/steering'
import {
  cellVerdict,
  type Endpoint,
  healthOf,
  isCandidate,
  isDrained as isDrainedCell,
  presentResult,
  UNKNOWN,
  Verdict,
} from '@windrose/steering'
import { formatEndpointId, isFullDrain, parsePoolId } from '@windrose/text'
import { familyIndexOf, type ListedEndpoint, listedIn, listKey, type SourceList } from './source-list.ts'

/** The time and the verdicts of this server, as the rules for leases and grace periods need them. */
export interface HealthView {
  /** By the SteadyClock. */
  readonly now: number
  /** False while a server reads its journal. Only time ends anything then. */
  readonly hasVerdicts: boolean
  /** Up or flapping. An isolated server cannot trust its probes, so it takes every endpoint for healthy and none for down. */
  readonly isHealthy: (list: SourceList, address: string) => boolean
  readonly isDown: (list: SourceList, address: string) => boolean
  readonly hasChecks: (list: SourceList, address: string) => boolean
  /** Whether the list is that of a host of a template. Such a host leaves its zone with its last address. */
  readonly isHost: (list: SourceList) => boolean
  /** Whether some client that may use the address has no healthy one of that family, apart from held ones. */
  readonly isNeeded: (list: SourceList, address: string) => boolean
  /**
   * Whether listed endpoints of the same pool and family can take the place of `endpoint`. One of them must be up, or `min_healthy` while
   * others await their first verdict. One that is on standby, or drained, replaces only an endpoint that is so too.
   */
  readonly isReplaced: (list: SourceList, endpoint: ListedEndpoint) => boolean
}

/** The verdicts of a server. A registry has none before the server has started. */
export type ServerVerdicts = Pick<Fleet, 'endpointIndex' | 'prober' | 'overrides' | 'clock'>

/** Whether the list with this key still wants an address. The health table follows the lists only a moment later. */
type IsListed = (key: string, address: string) => boolean

/** The view of a server that has no verdicts yet. */
export function blindView(now: number): HealthView {
  const no = (): boolean => false
  return { now, hasVerdicts: false, isHealthy: no, isDown: no, hasChecks: no, isHost: no, isNeeded: no, isReplaced: no }
}

/** What a server sees at this moment. It remembers its results, so make a new one after each change of what is listed. */
export function viewHealth(
  { endpointIndex, prober, overrides, clock }: ServerVerdicts,
  isListed: IsListed,
  now: number,
): HealthView {
  const { configuration, table } = endpointIndex
  const poolsOf = (service: string) => indexServices(configuration.services).get(service)?.pools ?? []
  const byAddress = remember(
    (service: string) =>
      new Map(poolsOf(service).flatMap(({ endpoints }) => endpoints.map((endpoint) => [endpoint.label, endpoint]))),
  )
  const find = (list: SourceList, address: string): Endpoint | undefined => byAddress(list.service).get(address)
  const cellOf = (endpoint: Endpoint | undefined): EndpointHealth =>
    endpoint ? healthOf(table.health, endpoint.index) : UNKNOWN
  const isHeld = ({ id, source, label }: Endpoint): boolean =>
    source !== undefined && !isListed(listKey({ ...parsePoolId(id), source }), label)
  const needs = new PoolNeeds(endpointIndex, ({ endpoint }) => isHeld(endpoint))
  const isInTable = remember((list: SourceList) => listedIn(list).every(({ address }) => find(list, address)))

  // An endpoint in reserve has no cell that could show its drain.
  let overrideOf: ReturnType<typeof rankOverrides> | undefined
  const isDrained = ({ service, site }: SourceList, address: string): boolean => {
    overrideOf ??= rankOverrides(overrides.inForce, clock.timeMs(), teamsIn(configuration))
    return isFullDrain(overrideOf(formatEndpointId({ service, site, endpoint: address })))
  }

  const counted = new Map<string, Successors>()
  const successorsOf = (list: SourceList, address: string): Successors => {
    const family = FAMILIES[familyIndexOf(address)]
    const mayBeDrained = isDrained(list, address)
    const key = `${list.service}/${list.site} ${family} ${mayBeDrained}`
    return counted.getOrInsertComputed(key, () => {
      const { endpoints = [], minHealthy = 1 } = poolsOf(list.service).find((pool) => pool.siteName === list.site) ?? {}
      const usable = endpoints.filter(
        (endpoint) =>
          isCandidate(endpoint, family) && !isHeld(endpoint) && (mayBeDrained || !isDrainedCell(cellOf(endpoint))),
      )
      const count = (verdict: Verdict, isStandby: boolean): number =>
        usable.filter(
          (endpoint) => presentResult(cellOf(endpoint)) === verdict && (endpoint.standby === true) === isStandby,
        ).length
      return {
        up: count(Verdict.up, false),
        standbyUp: count(Verdict.up, true),
        unknown: count(Verdict.unknown, false),
        minHealthy,
      }
    })
  }

  return {
    now,
    hasVerdicts: true,
    isHealthy: (list, address) => prober.isCut || HEALTHY.includes(cellVerdict(cellOf(find(list, address)))),
    isDown: (list, address) => !prober.isCut && presentResult(cellOf(find(list, address))) === Verdict.down,
    isHost: ({ service }) => templateOf(configuration.templates, service) !== undefined,
    hasChecks: (list, address) => {
      const endpoint = find(list, address)
      return endpoint !== undefined && configuration.endpoints[endpoint.index]!.targets.length > 0
    },
    isNeeded: (list, address) => {
      const { service, site } = list
      return needs.needs({
        service,
        site,
        family: FAMILIES[familyIndexOf(address)],
        isDrained: isDrained(list, address),
      })
    },
    isReplaced: (list, { address, standby }) => {
      const { up, standbyUp, unknown, minHealthy } = successorsOf(list, address)
      if (standby) return up + standbyUp > 0
      return up > 0 && (up >= minHealthy || (unknown === 0 && isInTable(list)))
    },
  }
}

/** The numbers of listed endpoints that could replace one of their pool. */
type Successors = Readonly<Record<'up' | 'standbyUp' | 'unknown' | 'minHealthy', number>>

function remember<Key, Result>(compute: (key: Key) => Result): (key: Key) => Result {
  const results = new Map<Key, Result>()
  return (key) => results.getOrInsertComputed(key, compute)
}

const FAMILIES = ['ipv4', 'ipv6'] as const
const HEALTHY: readonly Verdict[] = [Verdict.up, Verdict.flapping]
