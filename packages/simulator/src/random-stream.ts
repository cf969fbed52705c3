import { hash } from 'node:crypto'
import type { Chance } from '@windrose/system'

/** Random numbers that are the same for the same seed (sfc32). */
export class RandomStream implements Chance {
  readonly #seed: string
  readonly #state: Int32Array

  constructor(seed: number | string) {
    this.#seed = String(seed)
    const digest = hash('sha256', this.#seed, 'buffer')
    this.#state = Int32Array.from([0, 4, 8, 12], (offset) => digest.readInt32LE(offset))
  }

  /** Numbers of its own for one purpose, so that a change elsewhere in a history leaves them as they are. */
  fork(purpose: string): RandomStream {
    return new RandomStream(`${this.#seed} ${purpose}`)
  }

  readonly fraction = (): number => {
    const state = this.#state
    const sum = (state[0]! + state[1]! + state[3]!++) | 0
    state[0] = state[1]! ^ (state[1]! >>> 9)
    state[1] = state[2]! + (state[2]! << 3)
    state[2] = ((state[2]! << 21) | (state[2]! >>> 11)) + sum
    return (sum >>> 0) / 2 ** 32
  }

  readonly hex = (octets: number): string =>
    Buffer.from(Array.from({ length: octets }, () => this.between(0, 255))).toString('hex')

  /** A whole number; both ends are possible. */
  between(min: number, max: number): number {
    return min + Math.floor(this.fraction() * (max - min + 1))
  }

  /** Returns true with this probability. */
  chance(probability: number): boolean {
    return this.fraction() < probability
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.between(0, choices.length - 1)]!
  }

  /** So many of the choices, in random order. */
  some<T>(choices: readonly T[], count: number): T[] {
    const left = [...choices]
    return Array.from(
      { length: Math.min(count, left.length) },
      () => left.splice(this.between(0, left.length - 1), 1)[0]!,
    )
  }
}
