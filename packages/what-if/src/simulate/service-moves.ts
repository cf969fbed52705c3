import { decideFor } from '@windrose/nameserver'
import {
  type ClientMove,
  type DecisionOutcome,
  type Endpoint,
  type Family,
  movesBetween,
  NOBODY,
  outcomeOfDecision,
  type Service,
} from '@windrose/steering'
import type { Side } from '../side.ts'
import type { ClassCount } from './count-clients.ts'
import { MoveSums } from './move-sums.ts'

/** A service in one of the states; undefined if that state does not have it. */
export interface SidedService {
  readonly side: Side
  readonly service: Service | undefined
  /** Returns the number of an endpoint's site. */
  readonly siteOf: (endpoint: Endpoint) => number
}

/**
 * Computes where the clients of a service go, by their classes in both states.
 *
 * Each class is decided once in each state. Few results differ, and each pair of them is compared once.
 */
export class ServiceMoves {
  readonly #before: ClassOutcomes
  readonly #after: ClassOutcomes
  readonly #sameBuckets: boolean
  /** The moves by pair of results. */
  readonly #moves: Map<number, KnownMoves> = new Map()

  constructor(before: SidedService, after: SidedService, family: Family) {
    this.#before = new ClassOutcomes(before, family)
    this.#after = new ClassOutcomes(after, family)
    this.#sameBuckets = before.service?.name === after.service?.name
  }

  of(classBefore: number, classAfter: number): readonly ClientMove[] {
    return this.#find(classBefore, classAfter).moves
  }

  /** The moves of all clients of these classes. */
  sum(classes: readonly ClassCount[]): MoveSums {
    const sums = new MoveSums()
    for (const { before, after, units } of classes) sums.add(this.of(before, after), units)
    return sums
  }

  /** The share of the clients that move to another site. */
  moved(classBefore: number, classAfter: number): number {
    return this.#find(classBefore, classAfter).moved
  }

  #find(classBefore: number, classAfter: number): KnownMoves {
    const before = this.#before.of(classBefore)
    const after = this.#after.of(classAfter)
    const key = before.number * OUTCOMES + after.number
    const known = this.#moves.get(key)
    if (known !== undefined) return known
    const moves = movesBetween(before.outcome, after.outcome, this.#sameBuckets)
    const moved = moves.reduce((sum, { from, to, share }) => (from === to ? sum : sum + share), 0)
    this.#moves.set(key, { moves, moved })
    return { moves, moved }
  }
}

interface KnownMoves {
  readonly moves: readonly ClientMove[]
  readonly moved: number
}

/** A bound above all outcome numbers, to pack two into one key. */
const OUTCOMES = 2 ** 24

interface NumberedOutcome {
  readonly number: number
  readonly outcome: DecisionOutcome
}

class ClassOutcomes {
  readonly #sided: SidedService
  readonly #family: Family
  readonly #byClass: Map<number, NumberedOutcome> = new Map()
  /**
   * The outcomes by their list of variants. Classes that one pool serves share their variants, and the table of a large pool takes long to
   * read.
   */
  readonly #byVariants: WeakMap<object, NumberedOutcome> = new WeakMap()
  /** The distinct results. */
  readonly #distinct: Map<string, NumberedOutcome> = new Map()

  constructor(sided: SidedService, family: Family) {
    this.#sided = sided
    this.#family = family
  }

  of(clientClass: number): NumberedOutcome {
    const known = this.#byClass.get(clientClass)
    if (known !== undefined) return known
    const numbered = this.#decide(clientClass)
    this.#byClass.set(clientClass, numbered)
    return numbered
  }

  #decide(clientClass: number): NumberedOutcome {
    const { side, service, siteOf } = this.#sided
    if (service === undefined) return this.#number(NOWHERE)
    const decision = decideFor(side.snapshot, { service: service.index, isIpv6: this.#family === 'ipv6', clientClass })
    // An alias whose name lacks this family is answered without an address.
    const groupOf = (endpoint: Endpoint): number =>
      endpoint.resolved?.[this.#family] === false ? NOBODY : siteOf(endpoint)
    const numbered = this.#byVariants.getOrInsertComputed(decision.variants, () =>
      this.#number(outcomeOfDecision(decision, groupOf)),
    )
    return numbered
  }

  #number(outcome: DecisionOutcome): NumberedOutcome {
    const { shares, buckets } = outcome
    const splits = [shares, ...(buckets?.splits ?? [])].map((split) => [...split].join(' '))
    const key = `${splits.join(';')} ${buckets?.table.join() ?? ''}`
    const numbered = this.#distinct.getOrInsert(key, { number: this.#distinct.size, outcome })
    return numbered
  }
}

const NOWHERE: DecisionOutcome = { shares: new Map([[NOBODY, 1]]), buckets: undefined }
