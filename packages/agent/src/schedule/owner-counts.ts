import type { ProbeTarget } from '@windrose/health'

/** The team that owns a target; undefined stands for the platform. */
export type TargetOwner = ProbeTarget['owner']

/** How many targets or running probes each owner has. */
export class OwnerCounts {
  readonly #counts = new Map<TargetOwner, number>()
  #total = 0

  get total(): number {
    return this.#total
  }

  /** The number of owners that have some. */
  get size(): number {
    return this.#counts.size
  }

  /** Whether more than one owner has some. */
  get isShared(): boolean {
    return this.#counts.size > 1
  }

  of(owner: TargetOwner): number {
    return this.#counts.get(owner) ?? 0
  }

  add(owner: TargetOwner, change: 1 | -1): void {
    const count = this.of(owner) + change
    if (count === 0) this.#counts.delete(owner)
    else this.#counts.set(owner, count)
    this.#total += change
  }
}
