import type { PlannedLossBody } from '@windrose/api'
import { type Loss, type LossPredictor, type MeasuredLoads, NO_LOSS, type UnservedClients } from '@windrose/guarantees'
import { cellVerdict, isCandidate, mapHealth, type Service, UP, Verdict } from '@windrose/steering'
import { predictorOf, type Side } from '../side.ts'
import type { SteeredPair } from './plan-names.ts'

/** Compares who is left without a healthy address, before and after a change: now, and after each loss. */
export class Fallbacks {
  readonly #sides: readonly [Side, Side]
  readonly #measured: MeasuredLoads | undefined
  readonly #after: Outlook
  #known: Outlook | undefined

  constructor(before: Side, after: Side, measured: MeasuredLoads | undefined) {
    this.#sides = [before, after]
    this.#measured = measured
    this.#after = outlookOf(after, measured)
  }

  /** The outlook before the change. It is computed only if something is wrong after the change. */
  get #before(): Outlook {
    this.#known ??= outlookOf(this.#sides[0], this.#measured)
    return this.#known
  }

  /** The clients that have no healthy endpoint after the change, but had one before, or are new. */
  unserved(before: Service | undefined, after: Service): readonly string[] {
    const are = this.#after.unserved.get(after)
    if (are !== undefined) return newlyUnserved(before && this.#before.unserved.get(before), are)
    const isIpv6Gone = before !== undefined && hasIpv6(before) && !hasIpv6(after) && !this.#before.unserved.has(before)
    return isIpv6Gone ? [`${after.name} over IPv6`] : []
  }

  /** The sites and risk groups whose loss is survived before the change, but not after it. */
  losses(pairs: readonly SteeredPair[]): readonly PlannedLossBody[] {
    const [before, after] = this.#sides
    const lossesBefore = lossesOf(before)
    const kept = pairs.flatMap((pair) => (pair.before && pair.after ? { was: pair.before, is: pair.after } : []))
    return [...lossesOf(after)].flatMap(([of, loss]) => {
      const is = this.#after.predictor.predict(loss)
      if (is.unserved.length + is.unnoticed.length + is.overloads.length === 0) return []
      const was = this.#before.predictor.predict(lossesBefore.get(of) ?? NO_LOSS)
      const were = byService(was.unserved)
      const are = byService(is.unserved)
      const [wereBlind, areBlind] = [was, is].map(
        ({ unnoticed, following }) => new Set([...unnoticed.map(({ service }) => service), ...following]),
      )
      const unserved = kept.flatMap((pair) => {
        const anyway = [were.get(pair.was), this.#before.unserved.get(pair.was), this.#after.unserved.get(pair.is)]
        const names = newlyUnserved(
          anyway.flatMap((some) => some ?? []),
          are.get(pair.is),
        )
        const isBlind =
          areBlind!.has(pair.is) && !wereBlind!.has(pair.was) && anyway.every((some) => some === undefined)
        return names.length === 0 && isBlind ? pair.is.name : names
      })
      const isOverCapacity = is.overloads.length > 0 && was.overloads.length === 0
      return unserved.length > 0 || isOverCapacity ? [{ of, unserved: [...new Set(unserved)], isOverCapacity }] : []
    })
  }
}

/** Merges the losses of several services into one entry for each site or risk group. */
export function joinLosses(losses: readonly PlannedLossBody[]): readonly PlannedLossBody[] {
  return [...Map.groupBy(losses, ({ of }) => of)].map(([of, same]) => ({
    of,
    unserved: [...new Set(same.flatMap(({ unserved }) => unserved))],
    isOverCapacity: same.some(({ isOverCapacity }) => isOverCapacity),
  }))
}

type ByService = ReadonlyMap<Service, readonly UnservedClients[]>

/** One state, and who is unserved in it without any loss. */
interface Outlook {
  readonly predictor: LossPredictor
  readonly unserved: ByService
}

function outlookOf(side: Side, measured: MeasuredLoads | undefined): Outlook {
  const predictor = predictorOf(withoutDoubts(side), measured)
  return { predictor, unserved: byService(predictor.unserved(NO_LOSS)) }
}

function byService(all: readonly UnservedClients[]): ByService {
  const groups = new Map<Service, readonly UnservedClients[]>()
  for (const clients of all)
    groups.set(clients.dependants.service, [...(groups.get(clients.dependants.service) ?? []), clients])
  return groups
}

function hasIpv6({ pools }: Service): boolean {
  return pools.some(({ endpoints, nested }) =>
    nested === undefined
      ? endpoints.some((endpoint) => isCandidate(endpoint, 'ipv6') && endpoint.resolved?.ipv6 !== false)
      : nested.weight > 0 && hasIpv6(nested.service),
  )
}

/** The clients that are unserved after a change, but were not before. A fence that is new takes clients that all sites served. */
function newlyUnserved(were: readonly UnservedClients[] = [], are: readonly UnservedClients[] = []): string[] {
  const covers = (was: UnservedClients, is: UnservedClients): boolean =>
    (was.area === undefined || was.area === is.area) && (was.family === 'ipv4' || was.family === is.family)
  return are.flatMap((is) => (were.some((was) => covers(was, is)) ? [] : is.name))
}

/**
 * The state with all doubtful endpoints counted as up. An endpoint that flaps or has no verdict yet must not hide that a change takes it
 * away.
 */
function withoutDoubts(side: Side): Side {
  const health = mapHealth(side.snapshot.health, (cell) => {
    if (cell.state === 'up') return cell.limit ? { ...cell, limit: undefined, isRejoined: false } : cell
    return cellVerdict(cell) === Verdict.down ? cell : { ...UP, drain: cell.drain, stability: cell.stability }
  })
  return { ...side, snapshot: { ...side.snapshot, health } }
}

function lossesOf({ configuration: { sites } }: Side): ReadonlyMap<string, Loss> {
  const groups = [...new Set(sites.flatMap(({ riskGroups }) => riskGroups))].map((group) => {
    const members = sites.flatMap(({ riskGroups }, index) => (riskGroups.includes(group) ? index : []))
    return [`risk group ${group}`, members] as const
  })
  const all = [...sites.map(({ name }, index) => [name, [index]] as const), ...groups]
  return new Map(all.map(([of, lost]) => [of, { how: 'failure', sites: lost }]))
}
