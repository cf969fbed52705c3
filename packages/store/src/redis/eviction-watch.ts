/**
 * Judges by the replies to INFO whether a Redis is about to evict entries. Every key of windrose expires, so the `volatile-` policies
 * evict them just like the `allkeys-` ones. No policy does harm while there is room, and some managed stores cannot change theirs.
 */
export class EvictionWatch {
  /** The counter `evicted_keys` by the id of a Redis process, at the last look. */
  #counts = new Map<string | undefined, number>()
  #evictedAt = Number.NEGATIVE_INFINITY

  /**
   * The risk of eviction in words. `infos` has the reply of each primary, and `now` is in milliseconds. Undefined if they show no risk, or
   * hide their memory.
   */
  problemOf(infos: readonly string[], now: number): string | undefined {
    const before = this.#counts
    this.#counts = new Map()
    let problem: string | undefined
    for (const info of infos) {
      const field = (name: string): string | undefined => new RegExp(`^${name}:([\\w-]{1,64})`, 'm').exec(info)?.[1]
      const id = field('run_id')
      const count = Number(field('evicted_keys'))
      this.#counts.set(id, count)
      // A burst can fill the memory and be gone between two looks.
      if (count > (before.get(id) ?? count)) this.#evictedAt = now
      const policy = field('maxmemory_policy') ?? 'noeviction'
      const max = Number(field('maxmemory'))
      const isNearlyFull = max > 0 && Number(field('used_memory')) >= FULL_SHARE * max
      if (policy === 'noeviction' || !(isNearlyFull || now - this.#evictedAt < LOST_MS)) continue
      const state = isNearlyFull ? `memory is over ${100 * FULL_SHARE}% full` : 'keys were evicted within the last hour'
      problem = `${state}, and maxmemory-policy ${policy} may drop entries: give the store more memory, or use one that no cache shares`
    }
    return problem
  }
}

const FULL_SHARE = 0.8
/**
 * How long an eviction stays a problem. A writer does not notice that one of its parts was evicted, and writes it again only after an hour.
 */
const LOST_MS = 3_600_000
