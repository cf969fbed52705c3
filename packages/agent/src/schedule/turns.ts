import { hash } from 'node:crypto'
import { asksApplication, findFront, type ProbeTarget } from '@windrose/health'

/** The position of a prober's vantage among all vantages that probe. */
export interface Turn {
  readonly index: number
  readonly of: number
}

/** The position of a vantage that is the only one to probe. */
export const ALONE: Turn = { index: 0, of: 1 }

/**
 * Knows which targets with `down_after` stand at one site, and spreads the probes of all places over the interval. Three places
 * that probe two endpoints every 6 s then look at their site once a second.
 */
export class ProbeTurns {
  turn: Turn = ALONE
  /** The targets of each site: the names of their checks by their ids. The one that `neighbours` has not returned for the longest time is first. */
  readonly #sites = new Map<string, Map<string, string>>()

  add(target: ProbeTarget): void {
    if (asksApplication(target.check)) return
    const site = siteOf(target)
    this.#sites.getOrInsertComputed(site, () => new Map<string, string>()).set(target.id, target.check.name)
  }

  remove(target: ProbeTarget): void {
    const ids = this.#sites.get(siteOf(target))
    ids?.delete(target.id)
    if (ids?.size === 0) this.#sites.delete(siteOf(target))
  }

  /**
   * When in its interval a target is probed, as a share of it. All places count intervals from the epoch, so a wrong clock costs
   * only the even spacing.
   */
  phaseOf(target: ProbeTarget): number {
    const front = findFront(target)
    if (front !== undefined) return this.phaseOf({ ...target, ...front }) + 1 / 2
    const { index, of } = this.turn
    const ids = this.#sites.get(siteOf(target))
    if (ids === undefined || ids.size > RANKED_MAX) return ownPhaseOf(target) + index / of
    const rank = ids
      .keys()
      .filter((id) => id < target.id)
      .toArray().length
    return hashToFraction(siteOf(target)) + (index + rank / ids.size) / of
  }

  /**
   * The ids of some other targets of the same site; the next call returns the next ones. Those with the same check come first,
   * because they are likely to share a certificate or a deploy.
   */
  neighbours(target: ProbeTarget, count: number, isWanted: (id: string) => boolean): readonly string[] {
    const checks = this.#sites.get(siteOf(target)) ?? new Map<string, string>()
    const found: string[] = []
    for (const isSame of [true, false])
      for (const [id, check] of checks) {
        if (found.length === count) break
        if ((check === target.check.name) === isSame && id !== target.id && isWanted(id)) found.push(id)
      }
    for (const id of found) {
      const check = checks.get(id)!
      checks.delete(id)
      checks.set(id, check)
    }
    return found
  }
}

function ownPhaseOf(target: ProbeTarget): number {
  return PHASES.getOrInsertComputed(target, () => hashToFraction(target.id))
}

const PHASES = new WeakMap<ProbeTarget, number>()

/** The most targets of a site that get evenly spaced turns. More are spaced well enough by chance. */
const RANKED_MAX = 16

function siteOf({ site, id }: ProbeTarget): string {
  return site ?? id
}

/** A number from 0 to below 1 that is the same in every process. */
export function hashToFraction(text: string): number {
  return hash('sha256', text, 'buffer').readUInt32BE() / 2 ** 32
}
