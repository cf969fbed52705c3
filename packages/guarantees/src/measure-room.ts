import { NOBODY, outcomeOf } from '@windrose/steering'
import type { Group } from './clients.ts'
import { withSite } from './search.ts'
import { TooLarge, type Trial } from './trial.ts'

/** The most load that fits after the worst loss. */
export interface Tightest {
  readonly load: number
  readonly down: readonly number[]
  /** Whether it depends on how the load is distributed over the clients. */
  readonly isWeighed: boolean
}

/**
 * Finds the load at which some loss of up to `lost` sites takes a site above its `max_utilization`. Groups share the load by their
 * IPv4 addresses, and go where the first family of the service sends them. Infinity if sites without a capacity can take it.
 */
export function measureRoom(trial: Trial, groups: readonly Group[], lost: number): Tightest {
  const total = groups.reduce((sum, { addresses }) => sum + addresses, 0)
  const weighed = groups.map((group) => ({ group, share: total > 0 ? group.addresses / total : 1 / groups.length }))
  const limits = trial.ground.sites.map(({ capacity }) =>
    capacity === undefined ? Number.POSITIVE_INFINITY : capacity.value * capacity.maxUtilization,
  )
  const { capacity, pools } = trial.service
  const spills = capacity === true && pools.every(({ nested, isLastResort }) => nested === undefined || isLastResort)
  const asked = { trial, weighed: weighed.filter(({ share }) => share > 0), limits, lost }
  return spills ? withSpill(asked) : withoutSpill(asked)
}

interface Asked {
  readonly trial: Trial
  readonly weighed: readonly { readonly group: Group; readonly share: number }[]
  /** By site. */
  readonly limits: readonly number[]
  readonly lost: number
}

/**
 * Clients spill to every site that they may get. The load then fits if, for every set of clients, the sites that they can reach
 * hold their part of it (Hall's condition). The worst loss for such a set is that of its largest sites.
 */
function withSpill({ trial, weighed, limits, lost }: Asked): Tightest {
  const kinds = new Map<string, { readonly sites: readonly number[]; share: number }>()
  // Fences depend on areas and rules, not on the order of sites.
  const reaches = new Map<string, readonly number[]>()
  for (const { group, share } of weighed) {
    const fences = `${group.client.rule >= 0} ${group.client.areas}`
    const sites = reaches.get(fences) ?? reachOf(trial, group)
    reaches.set(fences, sites)
    const kind = kinds.get(sites.join()) ?? { sites, share: 0 }
    kind.share += share
    if (sites.length > 0) kinds.set(sites.join(), kind)
  }
  if (kinds.size > KINDS_MAX) throw new TooLarge()
  let tightest: Tightest = { load: Number.POSITIVE_INFINITY, down: [], isWeighed: kinds.size > 1 }
  for (let bits = 1; bits < 2 ** kinds.size; bits++) {
    const some = [...kinds.values()].filter((_, i) => (bits >> i) & 1)
    const sites = [...new Set(some.flatMap((kind) => kind.sites))].sort((a, b) => limits[b]! - limits[a]! || a - b)
    const left = sites.slice(lost).reduce((sum, site) => sum + limits[site]!, 0)
    // If all of them are lost, a last resort answers.
    if (sites.length <= lost) continue
    const load = left / some.reduce((sum, { share }) => sum + share, 0)
    if (load < tightest.load) tightest = { ...tightest, load, down: sites.slice(0, lost).sort((a, b) => a - b) }
  }
  return tightest
}

/** The most sets of sites that fences may make. */
const KINDS_MAX = 12

/** The sites that can serve a group while they are up. */
function reachOf(trial: Trial, { client }: Group): readonly number[] {
  const found: number[] = []
  for (;;) {
    const [answer] = trial.ask(client, found)
    const more = answer?.decision.basis === 'up' ? answer.sites.filter((site) => !found.includes(site)) : []
    if (more.length === 0) return found.sort((a, b) => a - b)
    found.push(...more)
  }
}

/** Where a group goes after a loss, and after each further loss of a site that it consults. */
interface Route {
  readonly of: Asked['weighed'][number]
  readonly down: readonly number[]
  readonly shares: readonly (readonly [site: number, share: number])[]
  readonly consulted: readonly number[]
  readonly next: Map<number, Route>
}

/** Clients stay where the policy sends them, so every loss is summed. Each moves only the groups that consulted the lost site. */
function withoutSpill({ trial, weighed, limits, lost }: Asked): Tightest {
  const routeOf = (of: Route['of'], down: readonly number[]): Route => {
    const [answer] = trial.ask(of.group.client, down)
    const shares =
      answer === undefined ? [] : [...outcomeOf(answer.decision, ({ index }) => trial.siteOf(index)).shares]
    const consulted = answer?.consulted ?? []
    return { of, down, shares: shares.filter(([site]) => site !== NOBODY), consulted, next: new Map() }
  }
  const follow = (route: Route, down: readonly number[]): Route => {
    const site = down.find((one) => route.consulted.includes(one) && !route.down.includes(one))
    if (site === undefined) return route
    if (!route.next.has(site)) route.next.set(site, routeOf(route.of, withSite(route.down, site)))
    return follow(route.next.get(site)!, down)
  }
  const addLoad = (loads: Float64Array, { of, shares }: Route, sign: number): void => {
    for (const [site, share] of shares) loads[site]! += sign * share * of.share
  }
  let tightest: Tightest = { load: Number.POSITIVE_INFINITY, down: [], isWeighed: weighed.length > 1 }
  const visit = (down: readonly number[], routes: readonly Route[], loads: Float64Array, from: number): void => {
    for (const site of trial.sites) {
      const load = limits[site]! / loads[site]!
      if (loads[site]! > ROUNDING && load < tightest.load * (1 - ROUNDING)) tightest = { ...tightest, load, down }
    }
    for (let i = from; i < trial.sites.length && down.length < lost; i++) {
      trial.spend(1 + routes.length / ROUTES_PER_STEP)
      const site = trial.sites[i]!
      const [more, after] = [[...down, site], loads.slice()]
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
/** Looking at this many routes takes about as long as one decision. */
const ROUTES_PER_STEP = 500
