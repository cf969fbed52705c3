import { type Chance, realChance } from './chance.ts'
import { type Clock, realClock } from './clock.ts'
import { type Disk, realDisk } from './disk.ts'

/** The part of a host that the packages below the server use. Code that takes all three from here can run in a simulation. */
export interface Machine {
  readonly clock: Clock
  readonly chance: Chance
  readonly disk: Disk
}

export const realMachine: Machine = { clock: realClock, chance: realChance, disk: realDisk }
