import { NOBODY, outcomeOfDecision } from '@windrose/steering'
import { findHeadroom, type LoadDemand } from '../loss/fill-sites.ts'
import { siteLoadLimits } from '../loss/find-overloads.ts'
import { spills } from '../pools.ts'
import type { GuaranteeGroup } from './clients.ts'
import { listLosses, withSite } from './search.ts'
import { ServiceTrial, TooLarge, type TrialAnswer } from './trial.ts'

/** The most load that fits after the worst loss. */
export interface TightestLoss {
  readonly load: number
  readonly down: readonly number[]
  /** Whether it depends on how the load is distributed over the clients. */
  readonly isWeighed: boolean
  readonly spills: boolean
  /** The load that fits without spill, if spill may not reach `load`: a full site cannot turn away clients behind a fence. */
  readonly sure?: TightestLoss
}

/**
 * Finds the load at which some loss of up to `lost` sites takes a site above its `max_utilization`. Groups share the load by their
 * IPv4 addresses, and go where the first family of the service sends them. Infinity if sites without a capacity can take it.
 */
export function measureRoom(trial: ServiceTrial, groups: readonly GuaranteeGroup[], lost: number): TightestLoss {
  const total = groups.reduce((sum, { addresses }) => sum + addresses, 0)
  const weighed = groups.map((group) => ({ group, share: total > 0 ? group.addresses / total : 1 / groups.length }))
  const limits = siteLoadLimits(trial.ground.sites)
  const asked = { trial, weighed: weighed.filter(({ share }) => share > 0), limits, lost }
  return spills(trial.service) ? withSpill(asked) : withoutSpill(asked)
}

interface RoomQuestion {
  readonly trial: ServiceTrial
  readonly weighed: readonly { readonly group: GuaranteeGroup; readonly share: number }[]
  /** The load limit of each site. */
  readonly limits: readonly number[]
  readonly lost: number
}

/** Clients that can spill to the same sites. */
interface Kind {
  readonly sites: readonly number[]
  readonly weighed: RoomQuestion['weighed'][number][]
}

/**
 * The tightest loss of a service that spills. Clients spill to every site that serves them on the best basis. When all these are lost, they
 * go where the policy sends them.
 */
function withSpill(asked: RoomQuestion): TightestLoss {
  const { trial, weighed, limits, lost } = asked
  const kinds = listKinds(trial, weighed)
  const resort = trial.service.pools.find(({ isLastResort }) => isLastResort)?.nested?.service
  const resortTrial = resort && spills(resort) ? new ServiceTrial(resort, trial.ground) : undefined
  const fallBack = ({ group, share }: Kind['weighed'][number], down: readonly number[]): readonly LoadDemand[] => {
    const [answer] = trial.ask(group.client, down)
    const sites = resortTrial && answer?.decision.basis === 'all-down' ? reachOf(resortTrial, group, down) : []
    if (sites.length > 0) return [{ sites, load: share }]
    return sharesOf(trial, answer).map(([site, part]) => ({ sites: [site], load: share * part }))
  }
  const canRunOut = kinds.some(({ sites }) => sites.length <= lost)
  let tightest: TightestLoss = { load: Number.POSITIVE_INFINITY, down: [], isWeighed: false, spills: true }
  for (const down of canRunOut ? listLosses(trial.sites, lost) : worstLosses(kinds, limits, lost)) {
    trial.spend(kinds.length)
    const demands = mergeDemands(
      kinds.flatMap((kind) => {
        const sites = kind.sites.filter((site) => !down.includes(site))
        if (sites.length === 0) return kind.weighed.flatMap((weighedGroup) => fallBack(weighedGroup, down))
        return { sites, load: kind.weighed.reduce((sum, { share }) => sum + share, 0) }
      }),
    )
    const load = findHeadroom(limits, demands)
    const isWeighed = tightest.isWeighed || (demands.length > 1 && weighed.length > 1)
    tightest = { ...tightest, isWeighed, ...(load < tightest.load * (1 - ROUNDING) && { load, down }) }
  }
  const isShared = kinds.some((kind, i) =>
    kinds.slice(i + 1).some(({ sites }) => sites.some((site) => kind.sites.includes(site))),
  )
  return isShared ? { ...tightest, sure: withoutSpill(asked) } : tightest
}

function listKinds(trial: ServiceTrial, weighed: RoomQuestion['weighed']): readonly Kind[] {
  const kinds = new Map<string, Kind>()
  // Fences depend on areas and rules, not on the order of sites.
  const reaches = new Map<string, readonly number[]>()
  for (const weighedGroup of weighed) {
    const fences = `${weighedGroup.group.client.rule >= 0} ${weighedGroup.group.client.areas}`
    const sites = reaches.getOrInsertComputed(fences, () => reachOf(trial, weighedGroup.group, []))
    // An area may get no answer at all.
    if (sites.length === 0 && trial.ask(weighedGroup.group.client, [])[0]?.sites.length === 0) continue
    kinds.getOrInsert(sites.join(), { sites, weighed: [] }).weighed.push(weighedGroup)
  }
  if (kinds.size > KINDS_MAX) throw new TooLarge()
  return [...kinds.values()]
}

/** The most sets of sites that fences may make. */
const KINDS_MAX = 12

/**
 * The losses that can be the tightest. The load fits if, for every set of clients, the sites that they can reach hold their part of it
 * (Hall's condition). The worst loss for such a set is that of its largest sites.
 */
function worstLosses(kinds: readonly Kind[], limits: readonly number[], lost: number): Iterable<readonly number[]> {
  const losses = new Map<string, readonly number[]>()
  for (let bits = 1; bits < 2 ** kinds.length; bits++) {
    const sites = new Set(kinds.flatMap((kind, i) => ((bits >> i) & 1 ? kind.sites : [])))
    const largest = [...sites].sort((a, b) => limits[b]! - limits[a]! || a - b).slice(0, lost)
    losses.set(largest.sort((a, b) => a - b).join(), largest)
  }
  return losses.values()
}

function mergeDemands(demands: readonly LoadDemand[]): readonly LoadDemand[] {
  const merged = new Map<string, LoadDemand>()
  for (const { sites, load } of demands)
    merged.set(sites.join(), { sites, load: load + (merged.get(sites.join())?.load ?? 0) })
  return [...merged.values()]
}

/** The sites that can serve a group on the best basis after a loss. */
function reachOf(trial: ServiceTrial, { client }: GuaranteeGroup, down: readonly number[]): readonly number[] {
  const found: number[] = []
  for (;;) {
    const [answer] = trial.ask(client, [...down, ...found])
    const more = answer?.decision.basis === 'up' ? answer.sites.filter((site) => !found.includes(site)) : []
    if (more.length === 0) return found.sort((a, b) => a - b)
    found.push(...more)
  }
}

function sharesOf(
  trial: ServiceTrial,
  answer: TrialAnswer | undefined,
): readonly (readonly [site: number, share: number])[] {
  if (answer === undefined) return []
  return [...outcomeOfDecision(answer.decision, ({ index }) => trial.siteOf(index)).shares].filter(
    ([site]) => site !== NOBODY,
  )
}

/** Where a group goes after a loss, and after each further loss of a site that it consults. */
interface Route {
  readonly of: RoomQuestion['weighed'][number]
  readonly down: readonly number[]
  readonly shares: readonly (readonly [site: number, share: number])[]
  readonly consulted: readonly number[]
  readonly next: Map<number, Route>
}

/**
 * The tightest loss of a service that does not spill. Clients stay where the policy sends them, so every loss is summed. Each moves only
 * the groups that consulted the lost site.
 */
function withoutSpill({ trial, weighed, limits, lost }: RoomQuestion): TightestLoss {
  const routeOf = (of: Route['of'], down: readonly number[]): Route => {
    const [answer] = trial.ask(of.group.client, down)
    return { of, down, shares: sharesOf(trial, answer), consulted: answer?.consulted ?? [], next: new Map() }
  }
  const follow = (route: Route, down: readonly number[]): Route => {
    const site = down.find((lostSite) => route.consulted.includes(lostSite) && !route.down.includes(lostSite))
    if (site === undefined) return route
    return follow(
      route.next.getOrInsertComputed(site, () => routeOf(route.of, withSite(route.down, site))),
      down,
    )
  }
  const addLoad = (loads: Float64Array, { of, shares }: Route, sign: number): void => {
    for (const [site, share] of shares) loads[site]! += sign * share * of.share
  }
  let tightest: TightestLoss = {
    load: Number.POSITIVE_INFINITY,
    down: [],
    isWeighed: weighed.length > 1,
    spills: false,
  }
  const visit = (down: readonly number[], routes: readonly Route[], loads: Float64Array, from: number): void => {
    for (const site of trial.sites) {
      const load = limits[site]! / loads[site]!
      if (loads[site]! > ROUNDING && load < tightest.load * (1 - ROUNDING)) tightest = { ...tightest, load, down }
    }
    for (let i = from; i < trial.sites.length && down.length < lost; i++) {
      trial.spend(1 + routes.length / ROUTES_PER_STEP)
      const site = trial.sites[i]!
      const more = [...down, site]
      const after = loads.slice()
      const moved = routes.map((route) => {
        if (!route.consulted.includes(site)) return route
        const next = follow(route, more)
        addLoad(after, route, -1)
        addLoad(after, next, 1)
        return next
      })
      visit(more, moved, after, i + 1)
    }
  }
  const routes = weighed.map((of) => routeOf(of, []))
  const loads = new Float64Array(limits.length)
  for (const route of routes) addLoad(loads, route, 1)
  visit([], routes, loads, 0)
  return tightest
}

const ROUNDING = 1e-12
/** How many routes count as one step. Looking at this many takes about as long as one decision. */
const ROUTES_PER_STEP = 500
