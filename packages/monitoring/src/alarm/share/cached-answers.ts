import type { AnswerParts } from './client-answers.ts'

/** An answer that is no longer given. Its copies expire evenly, in the `spanMs` before `goneAt`. */
interface Replaced {
  readonly parts: AnswerParts['parts']
  /** The share of the caches that had it when it was replaced. */
  readonly held: number
  readonly at: number
  readonly goneAt: number
  readonly spanMs: number
}

/** Models the answers in the caches of one client's resolvers, if they honour the TTL and ask at even times. */
export class CachedAnswers {
  #present: AnswerParts
  #since = Number.NEGATIVE_INFINITY
  #replaced: readonly Replaced[] = []

  constructor(present: AnswerParts) {
    this.#present = present
  }

  /** Records the present answer. Call it when the server may give another answer. */
  replace(answer: AnswerParts, now: number): void {
    const { parts, ttlMs } = this.#present
    if (isSame(answer, this.#present)) return
    const held = this.#replaced.reduce((rest, replaced) => rest - heldAt(replaced, now), 1)
    const replaced = {
      parts,
      held,
      at: now,
      goneAt: now + ttlMs,
      spanMs: Math.max(1, Math.min(ttlMs, now - this.#since)),
    }
    this.#replaced = [...this.#replaced, replaced]
      .filter(({ goneAt }) => goneAt > now)
      .sort((a, b) => heldAt(b, now) - heldAt(a, now))
      .slice(0, REPLACED_MAX)
    this.#present = answer
    this.#since = now
  }

  isAnswered(endpoint: string): boolean {
    return this.#present.parts.has(endpoint)
  }

  /** Whether an answer with this endpoint was replaced after that time. */
  hasLeftSince(endpoint: string, time: number): boolean {
    return this.#replaced.some(({ parts, at }) => at >= time && parts.has(endpoint))
  }

  /** The share of the requests that try this endpoint first. */
  weightOf(endpoint: string, now: number): number {
    const present = this.#present.parts.get(endpoint) ?? 0
    let weight = present
    for (const replaced of this.#replaced)
      weight += heldAt(replaced, now) * ((replaced.parts.get(endpoint) ?? 0) - present)
    return Math.max(0, weight)
  }
}

function heldAt({ held, goneAt, spanMs }: Replaced, now: number): number {
  return held * Math.max(0, Math.min(1, (goneAt - now) / spanMs))
}

function isSame(a: AnswerParts, b: AnswerParts): boolean {
  if (a.ttlMs !== b.ttlMs || a.parts.size !== b.parts.size) return false
  for (const [id, part] of a.parts) if (b.parts.get(id) !== part) return false
  return true
}

/** The most replaced answers that are followed. The caches with rarer answers are taken to have the present one. */
const REPLACED_MAX = 32
