import type { Prober } from '@windrose/agent'
import {
  findFront,
  positionsIn,
  renewList,
  type TargetDetail,
  type TargetIds,
  type TargetList,
  TargetState,
} from '@windrose/health'
import { Memo } from '@windrose/system'
import type { EndpointIndex } from '../../table/endpoint-index.ts'
import type { KnownVerdicts } from '../../table/known-verdicts.ts'
import { NO_MARKS } from '../entries/passive-marks.ts'
import type { FleetProber } from '../fleet-prober.ts'
import { repeatFindings, type TargetFindings, withTwins } from './findings.ts'
import { NO_TWINS, type TwinIds } from './twin-targets.ts'

/** The part of a prober that gives its results. */
export type OwnResults = Pick<Prober, 'states' | 'detail' | 'revision'> &
  Pick<FleetProber, 'counted' | 'early' | 'sampled' | 'passive'>

/** The targets that the other servers probe, and how they match this server's. */
export interface OtherTargets {
  readonly twins: TwinIds
  /** The same array as long as nothing changes. */
  readonly published: readonly TargetList[]
}

/**
 * Publishes the results of this server's prober also under the ids that its targets have with another timing. So a server with that timing
 * hears them as votes on its own targets.
 *
 * A timing that is on trial may be wrong. Its "down" moves nobody here, and so it is not lent either.
 */
export class LentVotes {
  readonly #prober: OwnResults
  #list: TargetIds = { ids: [] }
  #twins = NO_TWINS
  #withheld: ReadonlySet<string> = new Set()
  #lists: readonly TargetList[] = []
  #keyed: readonly [list: TargetIds, first: number] = [this.#list, 0]
  #keyedWithTwins: TargetIds = { ids: [] }

  constructor(prober: OwnResults) {
    this.#prober = prober
  }

  /** Takes the present targets and their twins. Call it before the results are read. */
  update(
    { list, common, targets, endpointsOf }: EndpointIndex,
    { twins, published }: OtherTargets,
    verdicts: KnownVerdicts,
  ): void {
    this.#list = list
    this.#twins = twins
    const isLent = (id: string): boolean => this.#ownOf(id) !== id
    ;[this.#lists, this.#keyed] = LISTS.of(this, [list, common, twins, published], () => {
      // A server without the applications of a front must not wait for this list to learn the vote on that front.
      const differing = published.filter(({ hash }) => hash !== common.hash)
      const fronts = new Set(differing.length === 0 ? [] : targets.map((target) => findFront(target)?.id))
      const wanting = differing.filter(({ ids }) => ids.some((id) => fronts.has(id) || isLent(id)))
      const lists = [common, ...new Map(wanting.map((other) => [other.hash, other])).values()].slice(0, LISTS_MAX)
      return [lists, twins === NO_TWINS ? [list, common.ids.length] : [this.#renewKeyed(common), 0]]
    })
    const isHeldUp = ({ id }: { readonly id: string }): boolean =>
      verdicts.isOnTrial(id) && verdicts.memoryOf(id).verdict === TargetState.up
    const own = this.#prober.states(list)
    const passive = this.#prober.passive?.() ?? NO_MARKS
    const withheld = (verdicts.hasTrial ? list.ids : []).filter(
      (id, i) => own[i] === TargetState.down && !passive.has(id) && endpointsOf[i]!.some(isHeldUp),
    )
    if (withheld.length + this.#withheld.size > 0) this.#withheld = new Set(withheld)
  }

  /** The lists in which this server votes by position: its own, and then those of others that have twins or its fronts. */
  get lists(): readonly TargetList[] {
    return this.#lists
  }

  /** The targets on which it votes by id are those of this list from position `first` on. */
  get keyed(): readonly [list: TargetIds, first: number] {
    return this.#keyed
  }

  get isWithholding(): boolean {
    return this.#withheld.size > 0
  }

  get revision(): number {
    return this.#prober.revision
  }

  /** Returns the same array as long as nothing changes. */
  states(list: TargetIds): Uint8Array {
    const own = this.#prober.states(this.#list)
    if (list === this.#list) return own
    if (list === this.#lists[0]) return own.subarray(0, list.ids.length)
    return STATES.of(list, [own, this.#list, this.#twins, this.#withheld], () => {
      const positions = positionsIn(this.#list)
      return Uint8Array.from(list.ids, (id) => {
        const source = this.#ownOf(id)
        const isWithheld = source !== id && this.#withheld.has(source)
        return isWithheld ? TargetState.none : (own[positions.get(source) ?? -1] ?? TargetState.none)
      })
    })
  }

  detail(id: string): TargetDetail | undefined {
    const source = this.#ownOf(id)
    return positionsIn(this.#list).has(source) ? this.#prober.detail(source) : undefined
  }

  /** Returns the same set as long as nothing changes. */
  passive(): ReadonlySet<string> {
    const own = this.#prober.passive?.() ?? NO_MARKS
    if (this.#twins === NO_TWINS) return own
    return PASSIVE.of(this, [own, this.#twins], () => new Set(withTwins(own, this.#twinsOf)))
  }

  findings(): TargetFindings {
    const prober = this.#prober
    const own = { counted: prober.counted?.(), early: prober.early?.(), sampled: prober.sampled?.() }
    return this.#twins === NO_TWINS ? own : repeatFindings(own, this.#twinsOf)
  }

  /** The own target whose results stand for an id; the id itself if there is no other. */
  #ownOf(id: string): string {
    const twin = this.#twins.ours.get(id)?.[0]
    return twin === undefined || positionsIn(this.#list).has(id) ? id : twin
  }

  readonly #twinsOf = (id: string): readonly string[] =>
    (this.#twins.theirs.get(id) ?? []).filter((twin) => this.#ownOf(twin) === id)

  /** A vote is written again if its position changes, so the ids that stay keep theirs. */
  #renewKeyed(common: TargetList): TargetIds {
    const before = this.#keyedWithTwins
    const ids = new Set(withTwins(this.#list.ids.slice(common.ids.length), this.#twinsOf))
    const added = [...ids].filter((id) => !positionsIn(before).has(id))
    const gone = before.ids.filter((id) => !ids.has(id))
    this.#keyedWithTwins = renewList(before, added, gone)
    return this.#keyedWithTwins
  }
}

const LISTS = new Memo<readonly [readonly TargetList[], readonly [TargetIds, number]]>()
const STATES = new Memo<Uint8Array>()
const PASSIVE = new Memo<ReadonlySet<string>>()
/** The most lists in which a server votes. The details of all lists must fit into one part. */
const LISTS_MAX = 4
