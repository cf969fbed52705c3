import { isUpWord, SILENCE_MS, type Voice, Word } from '@windrose/health'
import { isVoting } from './is-voting.ts'
import type { Witness } from './peers.ts'
import type { Watched } from './watched.ts'

interface Presence {
  /** Since when it votes, in milliseconds of LivedClock; undefined while it does not. */
  readonly since: number | undefined
  /** The targets that it saw failing when it returned, by id, each with the time by which it must have seen them rise. */
  readonly outdated: Map<string, number>
}

/**
 * A witness that returns may have been behind a broken link, and calls everything on this side down until it has seen it rise. So
 * the failures that it brings along do not count against somebody's "up" for as long as a rise takes. New failures count at once.
 */
export class ReturningWitnesses {
  #presences: ReadonlyMap<string, Presence> = new Map()

  /** Call it at every step. `now` is in milliseconds of LivedClock. */
  see(witnesses: readonly Witness[], { targets }: Watched, now: number): void {
    const presenceOf = (witness: Witness): Presence => {
      const known = this.#presences.get(witness.key)
      if (!isVoting(witness)) return { since: undefined, outdated: new Map() }
      if (known?.since !== undefined) return known
      // Those that are heard at the start were never away.
      const failed = now < SILENCE_MS ? [] : targets.filter((_, i) => witness.words[i]! & Word.down)
      // One interval more: the probe that was under way at the repair may still fail.
      const rises = failed.map(
        ({ id, check }) => [id, now + (check.rise + 1) * check.intervalMs + check.timeoutMs] as const,
      )
      return { since: now, outdated: new Map(rises) }
    }
    this.#presences = new Map(witnesses.map((witness) => [witness.key, presenceOf(witness)]))
  }

  /** For how many milliseconds a witness has voted without a break. */
  votingMs(key: string, now: number): number {
    return now - (this.#presences.get(key)?.since ?? now)
  }

  /** The same voters, without the votes that do not count yet. */
  withhold<T extends Voice & { readonly key: string | undefined }>(
    voters: readonly T[],
    { list }: Watched,
    now: number,
  ): readonly T[] {
    return voters.map((voter) => {
      const outdated = this.#presences.get(voter.key ?? '')?.outdated
      if (outdated === undefined || outdated.size === 0) return voter
      const words = voter.words.slice()
      for (const [id, until] of outdated) if (now >= until) outdated.delete(id)
      for (const [i, id] of list.ids.entries()) {
        if (words[i] === Word.up) outdated.delete(id)
        else if (outdated.has(id) && voters.some((other) => other !== voter && isUpWord(other.words[i]!))) {
          words[i] = Word.none
        }
      }
      return { ...voter, words }
    })
  }
}
