import { randomBytes } from 'node:crypto'
import { type Clock, realClock } from './clock.ts'
import { type Disk, realDisk } from './disk.ts'

/** The part of a host that the packages below the server use. Code that takes all three from here can run in a simulation. */
export interface Machine {
  readonly clock: Clock
  readonly chance: Chance
  readonly disk: Disk
}

/** The random numbers of a host. */
export interface Chance {
  /** At least 0 and less than 1. Not for secrets. */
  readonly fraction: () => number
  /** So many octets that nobody can guess, in hexadecimal digits. */
  readonly hex: (octets: number) => string
}

const realChance: Chance = {
  fraction: () => Math.random(),
  hex: (octets) => randomBytes(octets).toString('hex'),
}

/** The clock, the random numbers and the disk of this machine. */
export const realMachine: Machine = { clock: realClock, chance: realChance, disk: realDisk }
