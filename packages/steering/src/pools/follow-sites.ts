import { append } from '../answers/append.ts'
import { type Choice, serveAlike, type TierMembers } from '../answers/choice.ts'
import { closeCircle, turnCircle } from '../answers/circle.ts'
import type { Spread } from '../answers/fill-buckets.ts'
import { NO_ADDRESS, numberBuckets } from '../answers/mix.ts'
import { type SpreadRule, spreadFollowers, spreadMembers } from '../answers/spread-members.ts'
import { targetKey } from '../answers/variants.ts'
import { ANSWERS_MAX, type Circle, FEW, type Variant } from '../decision.ts'
import type { PoolState } from '../health/pool-state.ts'
import type { Endpoint } from '../service.ts'

/** Where the IPv4 answers lead, and what these sites have of IPv6. */
export interface FollowedSites {
  /** By endpoint in the IPv4 answers: the position of its pool. */
  readonly sites: ReadonlyMap<number, number>
  readonly basis: Choice
  /** The pools that answer with IPv6. */
  readonly present: readonly PoolState[]
}

/** For each IPv4 answer in `main`, answers with as many endpoints from the same pools; an empty one if these pools have none. */
export function followSites(rule: SpreadRule, main: Spread, followed: FollowedSites): Spread {
  const pools = new Pools(rule, followed)
  const areMany = rule.byClient && main.variants.length > FEW
  const rows: Row[] = []
  const byKey = new Map<string, number>()
  const numbers = main.variants.map((variant) => {
    const { share, from } = variant
    const counts = pools.count(variant)
    const isLoose = areMany && counts.size > 1 && variant.turn === undefined
    const key = `${from ?? ''}:${isLoose ? `led by ${pools.leader(counts)}` : [...counts].join(' ')}`
    if (!byKey.has(key)) {
      const begun = { endpoints: [], share: 0, ...(from === undefined ? {} : { from }) }
      byKey.set(key, rows.push({ begun, wanted: isLoose ? pools.answerLoosely(counts) : pools.answer(counts) }) - 1)
    }
    rows[byKey.get(key)!]!.begun.share += share
    return byKey.get(key)!
  })
  const own = rule.byClient ? numberBuckets(main) : undefined
  const base = {
    variants: rows.map(({ begun }) => begun),
    buckets: own && new Uint32Array(own).map((number) => numbers[number]!),
  }
  return append(base, {
    byClient: rule.byClient,
    wanted: rows.map(({ wanted }) => wanted),
    join: pools.join,
    madeOf: [main.variants, rule.service, rule.draw, numbers.join()],
  })
}

/** The IPv4 answers that have equally many endpoints of the same pools. */
interface Row {
  readonly begun: Variant & { share: number }
  readonly wanted: readonly Spread[]
}

/** By position of a pool, in the order of the answer: the number of its endpoints. */
type Counts = ReadonlyMap<number, number>

/** Makes the IPv6 answers of each pool once, so that the rows that need them share them out. */
class Pools {
  readonly #rule: SpreadRule
  readonly #sites: FollowedSites['sites']
  readonly #sources: ReadonlyMap<number, { readonly state: PoolState; readonly members: TierMembers }>
  readonly #isAll: boolean
  readonly #spreads = new Map<string, Spread>()
  readonly #poolsOfCircles = new Map<Circle, readonly number[]>()
  readonly #circles = new Map<string, { readonly circle: Circle; readonly places: Map<string, number> } | undefined>()

  constructor(rule: SpreadRule, { sites, basis, present }: FollowedSites) {
    this.#rule = rule
    this.#sites = sites
    const sources = present.map((state) => ({ state, members: serveAlike(basis, [state]) }))
    // All of a pool's IPv6 may be forced down.
    const serving = sources.filter(({ members }) => members.endpoints.length + members.nested.length > 0)
    this.#sources = new Map(serving.map((source) => [source.state.position, source]))
    this.#isAll = rule.draw === 'all' || rule.service.answers === Number.POSITIVE_INFINITY
  }

  count({ endpoints, turn }: Variant): Counts {
    const counts = new Map<number, number>()
    for (const { index } of turn ? endpoints.slice(0, 1) : endpoints) {
      const pool = this.#sites.get(index)!
      counts.set(pool, (counts.get(pool) ?? 0) + 1)
    }
    if (turn === undefined) return counts
    const { circle } = turn
    if (!this.#poolsOfCircles.has(circle)) {
      this.#poolsOfCircles.set(circle, [
        ...new Set(circle.endpoints.flatMap(({ index }) => this.#sites.get(index) ?? [])),
      ])
    }
    for (const pool of this.#poolsOfCircles.get(circle)!) counts.set(pool, ANSWERS_MAX)
    return counts
  }

  /** The parts of the answer: one for each pool that has IPv6. */
  answer(counts: Counts): readonly Spread[] {
    const rule = this.#rule
    const [first, ...others] = counts
      .keys()
      .filter((pool) => this.#sources.has(pool))
      .toArray()
    if (first === undefined) return [NO_ADDRESS]
    const long = this.#isAll && others.length > 0 ? this.#longAnswers(first, others) : undefined
    if (long !== undefined) return [long]
    const answers = this.#isAll || counts.size === 1 ? rule.service.answers : counts.get(first)!
    const { members, state } = this.#sources.get(first)!
    const head = this.#once(`${answers} first of ${first}`, () => spreadMembers({ ...rule, answers }, members, [state]))
    const tails = others.map((pool) => {
      const count = this.#isAll ? Number.POSITIVE_INFINITY : counts.get(pool)!
      const source = this.#sources.get(pool)!
      return this.#once(`${count} of ${pool}`, () =>
        spreadFollowers(rule, source.members.endpoints, [source.state], count),
      )
    })
    return [head, ...tails]
  }

  /** The first pool that has IPv6. */
  leader(counts: Counts): number | undefined {
    return counts.keys().find((pool) => this.#sources.has(pool))
  }

  /**
   * The parts of an answer in which only the first address is from the same pool; the others are from any that serves. Clients of large
   * pools have too many combinations of pools to answer each by bucket.
   */
  answerLoosely(counts: Counts): readonly Spread[] {
    const first = this.leader(counts)
    if (first === undefined) return [NO_ADDRESS]
    const rule = this.#rule
    const { members, state } = this.#sources.get(first)!
    const others = (): Spread => {
      const sources = [...this.#sources.values()]
      const endpoints = sources.flatMap((source) => source.members.endpoints)
      const tier = sources.map((source) => source.state)
      return spreadFollowers(rule, endpoints, tier, Math.min(rule.service.answers, ANSWERS_MAX))
    }
    const head = this.#once(`1 first of ${first}`, () => spreadMembers({ ...rule, answers: 1 }, members, [state]))
    return [head, this.#once('others', others)]
  }

  /**
   * Appends one answer to another, if it can take more. A name stands alone, a group has one member in an answer, and a circle is closed.
   */
  readonly join = (variant: Variant, more: Variant): Variant => {
    const { endpoints, turn, from } = variant
    if (endpoints.length === 0) return from === undefined ? more : { ...more, from }
    if (turn !== undefined || endpoints.some(({ kind }) => kind === 'name')) return variant
    const fitting = more.endpoints.filter((endpoint) => !endpoints.some((other) => exclude(endpoint, other)))
    const room = this.#isAll ? fitting.length : Math.max(0, this.#rule.service.answers - endpoints.length)
    return { ...variant, endpoints: endpoints.concat(fitting.slice(0, room)) }
  }

  /** If all addresses of these pools make a circle: its turns that begin in the first pool. */
  #longAnswers(first: number, others: readonly number[]): Spread | undefined {
    const pools = [first, ...others].sort((a, b) => a - b)
    const key = pools.join()
    if (!this.#circles.has(key)) {
      const circle = this.#circleOf(pools)
      const places = new Map(circle?.endpoints.map((endpoint, place) => [targetKey(endpoint), place]))
      this.#circles.set(key, circle && { circle, places })
    }
    const known = this.#circles.get(key)
    const { members, state } = this.#sources.get(first)!
    if (known === undefined || members.nested.length > 0) return undefined
    return this.#once(`${first} leads ${key}`, () => {
      const { variants, buckets } = spreadMembers(this.#rule, members, [state])
      const turned = variants.map(({ endpoints, share }) => ({
        ...turnCircle(known.circle, known.places.get(targetKey(endpoints[0]!))!),
        share,
      }))
      return { variants: turned, buckets }
    })
  }

  #circleOf(pools: readonly number[]): Circle | undefined {
    const all = pools.flatMap((pool) => this.#sources.get(pool)!.members.endpoints)
    const isPlain = ({ kind, group, addressOf }: Endpoint): boolean =>
      kind !== 'name' && group === undefined && !addressOf
    if (all.length <= ANSWERS_MAX || !all.every(isPlain)) return undefined
    const { endpoints } = spreadFollowers(this.#rule, all, [], all.length).variants[0]!
    return endpoints.length > ANSWERS_MAX ? closeCircle(endpoints) : undefined
  }

  #once(key: string, make: () => Spread): Spread {
    return this.#spreads.getOrInsertComputed(key, () => make())
  }
}

/** Whether two addresses are the same, or of one group. */
function exclude({ group, target }: Endpoint, other: Endpoint): boolean {
  if (group !== undefined && group === other.group) return true
  // Addresses of one site differ at their end.
  for (let i = target.length - 1; i >= 0; i--) if (target[i] !== other.target[i]) return false
  return true
}
