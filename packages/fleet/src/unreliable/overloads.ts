import { FAMILIES } from '@windrose/guarantees'
import type { Endpoint, Family } from '@windrose/steering'
import { familyOf } from '../verdicts/records/endpoint-record.ts'
import { poolOf } from '../verdicts/records/records.ts'
import { ClientMoves } from './client-moves.ts'
import type { Look } from './look.ts'
import { keyOf, type Members } from './pool-grades.ts'
import { RecentFailures } from './recent-failures.ts'

/** Pools of one service that share their clients. Pools are named `service/site`. */
export interface Overload {
  /** The pool that failed under the clients of another, that other one, and the family of these clients. */
  readonly taker: string
  readonly left: string
  readonly family: Family
  /** The pool `left` works without its clients. Otherwise it is dead or drained, and the sharing ends with its return. */
  readonly isFollowed: boolean
  /** Two bursts in a row look like overload. So pools first share for some minutes, and longer only if the failures then return. */
  readonly isLasting: boolean
  /** Empty if they have shared until `since`. */
  readonly pools: readonly string[]
  /** The pools that have gone on failing alone, and have left. One that then had to share again stays. */
  readonly dropped: readonly string[]
  /** When the pools last changed, in milliseconds of LivedClock. In the state file, its age. */
  readonly since: number
}

/** By the name of the service. */
export type SavedOverloads = Readonly<Record<string, Overload>>

/** What `Overloads` needs to know of a pool. */
export interface PoolFacts {
  /** Whether it would lose its clients if it did not share them. */
  readonly isAvoidable: (pool: Members) => boolean
  /** Whether an avoided pool is seen to work without its clients. */
  readonly worksIdle: (pool: Members) => boolean
}

/**
 * Finds overload that would only move with the clients, and lets pools share them instead (C11). See
 * docs/decisions/overload-is-shared.md.
 */
export class Overloads {
  readonly #overloads = new Map<string, Overload>()
  /** By the key of a pool that shares. */
  readonly #failures = new Map<string, RecentFailures>()

  constructor(saved: SavedOverloads, now: number) {
    for (const [service, one] of Object.entries(saved)) this.#overloads.set(service, { ...one, since: now - one.since })
  }

  get size(): number {
    return this.#overloads.size
  }

  /** Those in which pools share now. */
  get all(): readonly Overload[] {
    return [...this.#overloads.values()].filter(({ pools }) => pools.length > 0)
  }

  /** The keys of the pools that share, or whose return ends that. */
  get keys(): readonly string[] {
    return this.all.flatMap(({ pools, left }) => [...pools, left]).flatMap((pool) => [`${pool} ipv4`, `${pool} ipv6`])
  }

  isSharing({ id }: Endpoint): boolean {
    return this.#overloads.size > 0 && this.#overloads.get(serviceOf(id))?.pools.includes(poolOf(id)) === true
  }

  /** Call it when a pool has just become unreliable, or has just fallen. */
  seeFailure(taker: Members, kind: 'unreliable' | 'down', facts: PoolFacts, look: Look): void {
    const { index, grades } = look
    if (!mayShare(taker, look) || this.isSharing(taker[0]!)) return
    const moves = new ClientMoves(index)
    const siblings = grades.siblings(taker).filter((one) => mayShare(one, look))
    const isAvoided = (pool: Members): boolean => grades.isUp(pool) && !grades.takesClients(pool)
    // A pool that falls is out anyway, so only one that steering keeps away can relieve it.
    const out = siblings.filter((one) => isAvoided(one) || (kind === 'unreliable' && grades.isLost(one)))
    const givers = out.filter((one) => moves.hasTakenClients(taker, one))
    if (givers.length === 0) return
    const relieved = givers.filter((one) => isAvoided(one) && facts.worksIdle(one) && moves.canShare(one, taker))
    const partners = relieved.length > 0 || kind === 'down' ? relieved : findPartners([taker], look)
    if (partners.length === 0) return
    const known = this.#overloads.get(serviceOf(nameOf(taker)))
    const { pools = [], dropped = [], isLasting = false } = known ?? {}
    const isFollowed = relieved.length > 0 || (pools.length > 0 && known!.isFollowed)
    const cause = { taker: nameOf(taker), left: nameOf(relieved[0] ?? givers[0]!), family: familyOf(taker[0]!) }
    this.#join({ ...cause, isFollowed, isLasting, pools, dropped, since: look.now }, [taker, ...partners])
  }

  /** `pools` has those of `keys` that exist. */
  step(pools: ReadonlyMap<string, Members>, facts: PoolFacts, look: Look): void {
    const { grades, now } = look
    const find = (name: string): readonly Members[] =>
      FAMILIES.map((family) => pools.get(`${name} ${family}`)).filter((one) => one !== undefined)
    for (const [service, overload] of [...this.#overloads]) {
      const sharing = overload.pools.flatMap(find)
      const left = pools.get(`${overload.left} ${overload.family}`)
      const isRelieved = !overload.isFollowed && left !== undefined && grades.takesClients(left)
      const isAllowed =
        sharing.every((one) => mayShare(one, look)) && overload.pools.every((one) => find(one).length > 0)
      const ageMs = now - overload.since
      if (isRelieved || !isAllowed || (sharing.length === 0 && ageMs >= RETURN_MS)) this.#end(service)
      else if (sharing.length === 0) continue
      else if (ageMs < (overload.isLasting ? LASTING_MS : TRIAL_MS + grades.ttlMs(sharing[0]!)))
        this.#judge(overload, sharing, facts, look)
      else this.#set({ ...overload, isLasting: true, pools: [], dropped: [], since: now })
    }
  }

  /** A pool that still fails while the others are clean has a fault of its own. If all still fail, they need more room. */
  #judge(overload: Overload, sharing: readonly Members[], facts: PoolFacts, look: Look): void {
    const isFailing = (pool: Members): boolean => {
      const key = keyOf(pool[0]!)
      const failures = this.#failures.get(key) ?? new RecentFailures(look.now, look.grades.ttlMs(pool))
      this.#failures.set(key, failures)
      failures.step(look.grades.working(pool), look)
      return failures.fails && facts.isAvoidable(pool)
    }
    const failing = sharing.filter(isFailing)
    if (failing.length === 0) return
    const names = new Set(failing.map(nameOf))
    const others = sharing.filter((one) => !names.has(nameOf(one)) && look.grades.takesClients(one))
    const dropped = [...names].filter((name) => !overload.dropped.includes(name))
    if (others.length === 0) {
      const partners = findPartners([...failing, ...sharing], look)
      if (partners.length > 0) this.#join({ ...overload, isLasting: true, since: look.now }, partners)
    } else if (dropped.length > 0 && others.every((one) => look.grades.isClean(look.grades.serving(one)))) {
      const rest = overload.pools.filter((name) => !dropped.includes(name))
      const ended = rest.length < 2 && { pools: [], since: look.now }
      this.#set({ ...overload, pools: rest, dropped: [...overload.dropped, ...dropped], ...ended })
    }
  }

  #join(overload: Overload, joining: readonly Members[]): void {
    this.#set({ ...overload, pools: [...new Set([...overload.pools, ...joining.map(nameOf)])].sort() })
  }

  /** The load of every pool changes with this, so the measurements begin again. */
  #set(overload: Overload): void {
    this.#end(serviceOf(overload.taker))
    this.#overloads.set(serviceOf(overload.taker), overload)
  }

  #end(service: string): void {
    for (const pool of this.#overloads.get(service)?.pools ?? [])
      for (const family of FAMILIES) this.#failures.delete(`${pool} ${family}`)
    this.#overloads.delete(service)
  }

  save(now: number): SavedOverloads {
    const saved = [...this.#overloads].map(([service, one]) => [
      service,
      { ...one, since: Math.round(now - one.since) },
    ])
    return Object.fromEntries(saved)
  }
}

/** The clean pools that would get the clients of the first of these, and may serve beside it. */
function findPartners(pools: readonly Members[], look: Look): readonly Members[] {
  const { index, grades } = look
  const names = new Set(pools.map(nameOf))
  const isFit = (one: Members): boolean =>
    !names.has(nameOf(one)) && mayShare(one, look) && grades.takesClients(one) && grades.isClean(grades.serving(one))
  const fit = grades.siblings(pools[0]!).filter(isFit)
  if (fit.length === 0) return []
  const moves = new ClientMoves(index)
  const refuges = moves.findRefuges(pools)
  return fit.filter((one) => refuges.has(keyOf(one[0]!)) && moves.canShare(pools[0]!, one))
}

/** A capacity knows the load, so it wins. Manual failback holds a pool that has failed, so it cannot share. */
function mayShare(pool: Members, { index, avoids }: Look): boolean {
  const { service, manualFailback } = index.configuration.endpoints[pool[0]!.index]!
  return pool.some(avoids) && !manualFailback && index.configuration.services[service]!.capacity !== true
}

function nameOf([first]: Members): string {
  return poolOf(first!.id)
}

function serviceOf(name: string): string {
  return name.slice(0, name.indexOf('/'))
}

/** Then each pool gets its own clients again. If they are still too many, requests fail for some minutes. */
const LASTING_MS = 30 * 60_000
/** The scores of the first failures have decayed by then, so no pool is avoided for these. */
const TRIAL_MS = 5 * 60_000
/** Overload that lasts returns within this time after the sharing has ended. */
const RETURN_MS = 10 * 60_000
