import type { MoveBody, PopulationBody, SiteShareBody } from '@windrose/api'
import type { ClientMove } from '@windrose/steering'

/**
 * Sums the moves of many clients.
 *
 * Units are summed separately for each list of moves, and multiplied by shares only once, at the end. Sums of fractions with a
 * power of two are exact, so the result does not depend on how the address space is divided.
 */
export class MoveSums {
  readonly #units: Map<readonly ClientMove[], number> = new Map()

  add(moves: readonly ClientMove[], units: number): void {
    this.#units.set(moves, (this.#units.get(moves) ?? 0) + units)
  }

  get units(): number {
    let sum = 0
    for (const units of this.#units.values()) sum += units
    return sum
  }

  /** Units that move to another site. */
  moved(): number {
    let sum = 0
    for (const [moves, units] of this.#units)
      for (const { from, to, share } of moves) if (from !== to) sum += units * share
    return sum
  }

  /** Units by site number, before or after the change. */
  bySite(when: 'before' | 'after'): Map<number, number> {
    const sums = new Map<number, number>()
    for (const [moves, units] of this.#units) {
      for (const { from, to, share } of moves) {
        const site = when === 'before' ? from : to
        sums.set(site, (sums.get(site) ?? 0) + units * share)
      }
    }
    return sums
  }

  /** The sums in the format of the API. `nameOf` returns the name of a site, or null for no site. */
  toBody(nameOf: (site: number) => string | null): PopulationBody {
    const { units } = this
    // Weights are not whole numbers, so the sum of all clients may miss `units` in its last digits.
    const shareOf = (sum: number): number => (sum / units > 1 - 1e-13 ? 1 : sum / units)
    const shares = (when: 'before' | 'after'): SiteShareBody[] => {
      const list: SiteShareBody[] = []
      for (const [site, sum] of this.bySite(when)) list.push({ site: nameOf(site), share: shareOf(sum) })
      return list.sort(byShare)
    }
    const moves: MoveBody[] = []
    for (const { from, to, sum } of this.#byWay())
      moves.push({ from: nameOf(from), to: nameOf(to), share: shareOf(sum) })
    const moved = units === 0 ? 0 : shareOf(this.moved())
    return { units, before: shares('before'), after: shares('after'), moved, moves: moves.sort(byShare) }
  }

  /** The units that move from one site to another. */
  #byWay(): Iterable<{ readonly from: number; readonly to: number; readonly sum: number }> {
    const ways = new Map<number, { readonly from: number; readonly to: number; sum: number }>()
    for (const [moves, units] of this.#units) {
      for (const { from, to, share } of moves) {
        if (from === to) continue
        const way = ways.getOrInsert(from * SITES + to, { from, to, sum: 0 })
        way.sum += units * share
      }
    }
    return ways.values()
  }
}

/** A bound above all site numbers, to pack two into one key. */
const SITES = 2 ** 20

/** Sorts by size, and equal ones by name, so that the output is stable. */
function byShare(a: SiteShareBody | MoveBody, b: SiteShareBody | MoveBody): number {
  return b.share - a.share || (nameOf(a) < nameOf(b) ? -1 : 1)
}

function nameOf(share: SiteShareBody | MoveBody): string {
  return 'site' in share ? (share.site ?? '') : `${share.from ?? ''} ${share.to ?? ''}`
}
