import type { MoveBody, PopulationBody, SiteShareBody } from '@windrose/api'
import type { Move } from '@windrose/steering'

/**
 * Sums the moves of many clients.
 *
 * Units are summed separately for each list of moves, and multiplied by shares only once, at the end. Sums of fractions with a
 * power of two are exact, so the result does not depend on how the address space is divided.
 */
export class MoveSums {
  readonly #units: Map<readonly Move[], number> = new Map()

  add(moves: readonly Move[], units: number): void {
    this.#units.set(moves, (this.#units.get(moves) ?? 0) + units)
  }

  get units(): number {
    let sum = 0
    for (const units of this.#units.values()) sum += units
    return sum
  }

  /** Units that move to another site. */
  moved(): number {
    return this.#sum(({ from, to }) => (from === to ? undefined : 'moved')).get('moved') ?? 0
  }

  /** Units by site number, before or after the change. */
  bySite(when: 'before' | 'after'): Map<number, number> {
    return this.#sum(({ from, to }) => (when === 'before' ? from : to))
  }

  /** The sums in the format of the API. `nameOf` returns the name of a site, or null for no site. */
  print(nameOf: (site: number) => string | null): PopulationBody {
    const { units } = this
    // Weights are not whole numbers, so the sum of all clients may miss `units` in its last digits.
    const shareOf = (sum: number): number => (sum / units > 1 - 1e-13 ? 1 : sum / units)
    const shares = (when: 'before' | 'after'): SiteShareBody[] =>
      [...this.bySite(when)].map(([site, sum]) => ({ site: nameOf(site), share: shareOf(sum) })).sort(byShare)
    const moves = [...this.#sum(({ from, to }) => (from === to ? undefined : `${from} ${to}`))].map(
      ([key, sum]): MoveBody => {
        const [from, to] = key.split(' ')
        return { from: nameOf(Number(from)), to: nameOf(Number(to)), share: shareOf(sum) }
      },
    )
    const moved = units === 0 ? 0 : shareOf(this.moved())
    return { units, before: shares('before'), after: shares('after'), moved, moves: moves.sort(byShare) }
  }

  /** Sums the units by the key that `keyOf` returns for a move; moves without a key are left out. */
  #sum<Key>(keyOf: (move: Move) => Key | undefined): Map<Key, number> {
    const sums = new Map<Key, number>()
    for (const [moves, units] of this.#units) {
      for (const move of moves) {
        const key = keyOf(move)
        if (key !== undefined) sums.set(key, (sums.get(key) ?? 0) + units * move.share)
      }
    }
    return sums
  }
}

/** Sorts by size, and equal ones by name, so that the output is stable. */
function byShare(a: SiteShareBody | MoveBody, b: SiteShareBody | MoveBody): number {
  return b.share - a.share || (nameOf(a) < nameOf(b) ? -1 : 1)
}

function nameOf(one: SiteShareBody | MoveBody): string {
  return 'site' in one ? (one.site ?? '') : `${one.from ?? ''} ${one.to ?? ''}`
}
