import { randomBytes } from 'node:crypto'

/** The random numbers of a host. */
export interface Chance {
  /** At least 0 and less than 1. Not for secrets. */
  readonly fraction: () => number
  /** So many octets that nobody can guess, in hexadecimal digits. */
  readonly hex: (octets: number) => string
}

export const realChance: Chance = {
  fraction: () => Math.random(),
  hex: (octets) => randomBytes(octets).toString('hex'),
}
