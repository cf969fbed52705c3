import type { EndpointIndex } from '@windrose/fleet'
import { clientClassesOf, type Dependants, listDependants } from '@windrose/guarantees'
import { type Decision, type Endpoint, type Family, isAllDown, type Service } from '@windrose/steering'
import { byView, type CountedDecision, listDecisions, sharesOfAnswers } from './decisions.ts'
import type { AddressFault, ProbeResults } from './probe-results.ts'

/** The answer of a service to one group of clients, and whether it works. A group has one family, fence and view. */
export interface GroupReading {
  readonly family: Family
  readonly area: string | undefined
  /** The vantage of their view. */
  readonly viewer: string | undefined
  /** Present for the part of these clients that always gets one failing answer, as with `consistent`: its first endpoint. */
  readonly pinnedTo?: string
  /**
   * The first of these that is true for any of the clients:
   *
   *   failing    most of its answers are empty, or name only failing addresses
   *   unknown    that depends on addresses without a result
   *   passing    most of its answers name an address that passes
   *   removed    its pools have no endpoint to answer with
   *   withheld   its answer is empty on purpose: forced down, or by `missing_family`
   */
  readonly state: (typeof STATES)[number]
  /** Of one failing address in those answers. */
  readonly failure?: AddressFault | undefined
}

/** The clients of a service that have one family, fence and view. */
export type ClientGroup = Pick<GroupReading, 'family' | 'area' | 'viewer'>

const STATES = ['failing', 'unknown', 'passing', 'removed', 'withheld'] as const

/** Whether the answers of one service pass their probes, for each group of clients. */
export interface ServiceReading {
  readonly groups: readonly GroupReading[]
  /** The share of the answers that fail, as the mean over all classes of clients and families. */
  readonly failingShare: number
  /** The failing addresses that are in any answer. */
  readonly failing: readonly Endpoint[]
  /** Whether all of them are passive. */
  readonly arePassive?: true
  /** Whether the reading holds until the answers change, or the state of one of their targets. */
  readonly isStable: boolean
}

/** Compares the answers in force with the results of the probes. This is the whole question of A5, apart from time. */
export function readAnswers(service: Service, index: EndpointIndex, results: ProbeResults): ServiceReading {
  const groups: GroupReading[] = []
  const unsound = new Set<Endpoint>()
  const failing = new Set<Endpoint>()
  let failed = 0
  let total = 0
  for (const dependants of listDependants(service, clientClassesOf(service, index.maps))) {
    for (const family of dependants.families) {
      const isSafe = cannotFail(dependants, family, results)
      for (const [view, clients] of byView(dependants.clients)) {
        const group = { family, area: dependants.area, viewer: index.table.health.vantages[view - 1] }
        total += clients.length
        if (isSafe) {
          groups.push({ ...group, state: 'passing' })
          continue
        }
        const known = new Map<Endpoint, ReturnType<ProbeResults['of']>>()
        const resultOf: ResultOf = (endpoint) => {
          if (results.isSound(endpoint.index)) return 'passes'
          return known.getOrInsertComputed(endpoint, () => results.of(endpoint.index, view))
        }
        const pinned = new Map<string, AddressFault>()
        const judged = listDecisions(service, family, clients, index)
          .flatMap(splitCohorts)
          .map(({ decision, count }) => {
            const { share, ...reading } = judge(decision, resultOf, pinned)
            failed += share * count
            return reading
          })
        groups.push({ ...group, ...judged.sort((a, b) => STATES.indexOf(a.state) - STATES.indexOf(b.state))[0]! })
        // Each has a timer of its own, or the failures of a rolling deploy would add up.
        for (const [pinnedTo, failure] of pinned) groups.push({ ...group, state: 'failing', pinnedTo, failure })
        for (const [endpoint, result] of known) (typeof result === 'object' ? failing : unsound).add(endpoint)
      }
    }
  }
  const isStable = unsound.size + failing.size === 0
  const arePassive = failing.size > 0 && failing.values().every((endpoint) => results.isPassive(endpoint.index))
  const failingShare = failed / Math.max(1, total)
  return { groups, failingShare, failing: [...failing], ...(arePassive && { arePassive }), isStable }
}

type ResultOf = (endpoint: Endpoint) => ReturnType<ProbeResults['of']>

/** Whether a service needs no decision. Most services need no decision: whatever they choose passes, and they never refuse to answer. */
function cannotFail({ service, isNested, pools }: Dependants, family: Family, results: ProbeResults): boolean {
  if (isNested || service.onAllDown !== 'serve_all' || pools.every((pool) => pool[family].length === 0)) return false
  return pools.every((pool) => pool[family].every(({ index }) => results.isSound(index)))
}

/** Adds to `pinned` the failing answers that some clients always get, unless most answers fail. */
function judge(
  decision: Decision,
  resultOf: ResultOf,
  pinned: Map<string, AddressFault>,
): Pick<GroupReading, 'state' | 'failure'> & { readonly share: number } {
  const { variants, basis, pick } = decision
  if (variants.length === 0) {
    if (isAllDown(basis)) return { state: 'failing', share: 1, failure: { check: undefined, wasReached: true } }
    return { state: basis === 'none' ? 'removed' : 'withheld', share: 0 }
  }
  let share = 0
  let unknown = 0
  const failed = new Map<string, AddressFault>()
  for (const [endpoints, part] of sharesOfAnswers(decision)) {
    const results = endpoints.map(resultOf)
    if (results.length === 0 || results.includes('passes')) continue
    const failures = results.filter((result) => typeof result === 'object')
    if (failures.length < results.length) unknown += part
    else {
      share += part
      failed.set(endpoints[0]!.id, chooseFailure(failures))
    }
  }
  if (share > MOST) return { state: 'failing', share, failure: chooseFailure([...failed.values()]) }
  for (const [id, failure] of pick === 'client' ? failed : []) pinned.set(id, failure)
  return { state: share + unknown > MOST ? 'unknown' : 'passing', share }
}

function chooseFailure(failures: readonly AddressFault[]): AddressFault {
  return failures.find(({ wasReached }) => wasReached) ?? failures[0]!
}

/** Shares that add up to one half may exceed it by a rounding error. */
const MOST = 0.5 + 1e-9

/** Splits a decision by the cohorts of a partial drain. A partial drain always moves the same clients. */
function splitCohorts(whole: CountedDecision): readonly CountedDecision[] {
  const { cohorts } = whole.decision
  return (
    cohorts?.map(({ decision, start, end }) => ({
      decision,
      count: (whole.count * (end - start)) / cohorts.at(-1)!.end,
    })) ?? [whole]
  )
}
