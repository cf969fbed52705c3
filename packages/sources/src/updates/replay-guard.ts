import type { Challenge } from '@windrose/overrides'
import { OUTDATED, type UpdateOutcome } from './update-outcome.ts'

/**
 * Keeps copies of a message from changing anything again.
 *
 * RFC 8945 5.2.3 suggests refusing every message that was signed before the key's last one. That would refuse machines that share
 * a key and whose clocks differ a little. So this process remembers the messages that it has seen, and compares times only for
 * what it cannot know: changes by other servers, changes before its start, and messages that it has forgotten.
 */
export class ReplayGuard {
  readonly #max: number
  /** By key, so that a busy key does not push out the messages of others; then by signature, oldest first. */
  readonly #seen = new Map<string, Map<string, Signature & { readonly outcome: Promise<UpdateOutcome> }>>()
  /** By key: when its latest forgotten message was signed. */
  readonly #forgotten = new Map<string, number>()
  /** By list: the times of its last version made here, and of the last one made elsewhere. */
  readonly #lists = new Map<string, { own: number; other: number }>()
  #challenges: ReadonlySet<string> = new Set()

  /** `max` messages of each key are remembered. */
  constructor(max = 10_000) {
    this.#max = max
  }

  /** Runs `apply` for the first copy of a message. Later copies get the same outcome. */
  once(signature: Signature, apply: () => Promise<UpdateOutcome>): Promise<UpdateOutcome> {
    const { keyName, mac, signedBy } = signature
    const messages = this.#seen.getOrInsertComputed(keyName, () => new Map())
    const seen = messages.get(mac)
    if (seen !== undefined) return seen.outcome
    if (signedBy <= (this.#forgotten.get(keyName) ?? 0)) return Promise.resolve(OUTDATED)
    const outcome = apply()
    messages.set(mac, { ...signature, outcome })
    if (messages.size > this.#max) {
      const oldest = messages.values().next().value!
      messages.delete(oldest.mac)
      this.#forgotten.set(keyName, Math.max(oldest.signedBy, this.#forgotten.get(keyName) ?? 0))
    }
    return outcome
  }

  /** When another process last changed this list, in epoch milliseconds; 0 if none did. */
  changedElsewhereAt(list: ListVersion | undefined): number {
    if (list === undefined) return 0
    const times = this.#timesOf(list)
    if (list.at !== times.own) times.other = list.madeBy
    return times.other
  }

  /** Call it with a list that this process has just replaced. */
  noteOwn(list: ListVersion | undefined): void {
    if (list !== undefined) this.#timesOf(list).own = list.at
  }

  /** Call it with the keys of lists that the server has forgotten: hosts come and go. */
  forgetLists(keys: readonly string[]): void {
    for (const key of keys) this.#lists.delete(key)
  }

  isOwnChallenge(id: string): boolean {
    return this.#challenges.has(id)
  }

  /** Notes challenges that this process makes, and forgets those that are no longer in force. */
  noteOwnChallenges(made: readonly Challenge[], inForce: readonly Challenge[]): void {
    this.#challenges = new Set([...inForce.filter(({ id }) => this.#challenges.has(id)), ...made].map(({ id }) => id))
  }

  #timesOf(list: ListVersion): { own: number; other: number } {
    const times = this.#lists.getOrInsert(list.key, { own: 0, other: 0 })
    return times
  }
}

/** A version of a list of endpoints. `madeBy` is the latest time at which it can have been made, in epoch milliseconds. */
export interface ListVersion {
  readonly key: string
  readonly at: number
  readonly madeBy: number
}

/** See SignedUpdate. */
interface Signature {
  readonly keyName: string
  readonly mac: string
  readonly signedBy: number
}
