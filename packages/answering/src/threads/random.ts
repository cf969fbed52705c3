import { randomFillSync } from 'node:crypto'

/**
 * Random 32-bit numbers for one thread: xoshiro128** (Blackman and Vigna, 2021), seeded from the system. They select among
 * weighted answers and need not be secret. They are signed integers, which V8 never boxes.
 */
export function createRandom(): () => number {
  const state = randomFillSync(new Int32Array(4))
  // The generator could never leave a state of all zeros.
  state[0] = state[0]! | 1
  return () => {
    const scrambled = Math.imul(rotate(Math.imul(state[1]!, 5), 7), 9)
    const shifted = state[1]! << 9
    state[2] = state[2]! ^ state[0]!
    state[3] = state[3]! ^ state[1]!
    state[1] = state[1]! ^ state[2]!
    state[0] = state[0]! ^ state[3]!
    state[2] = state[2]! ^ shifted
    state[3] = rotate(state[3]!, 11)
    return scrambled
  }
}

function rotate(word: number, bits: number): number {
  return (word << bits) | (word >>> (32 - bits))
}
