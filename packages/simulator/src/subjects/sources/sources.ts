import type { SimulatedHistory, Subject } from '../../history.ts'
import type { RandomStream } from '../../random-stream.ts'
import { drawDays } from './days.ts'
import { drawFile } from './files.ts'
import { drawLists } from './lists.ts'
import { drawMachines } from './machines.ts'
import { drawSrvName } from './srv-names.ts'
import { drawUpdates } from './updates.ts'

/*
 * S1 to S5 and S9, for endpoints. Each owner has a pool of its own (`pool.ts`), and says what each server must know of each address.
 * `judge.ts` holds answers and status against that. The exceptions have their numbers from docs/specification/promises.md.
 */

/** The subject for machines that register themselves. */
export const LEASES: Subject = {
  name: 'leases',
  share: 0.35,
  fears: ['burn', 'clock', 'clock', 'storeless', 'isolated', 'cut', 'killed', 'wiped', 'restored'],
  add: drawMachines,
}

/** The subject for whole lists through the API, and for DNS UPDATE. */
export const LISTS: Subject = {
  name: 'lists',
  share: 0.35,
  fears: ['storeless', 'storeless', 'isolated', 'management', 'clock', 'killed', 'wiped', 'restored', 'old', 'full'],
  add: (history, draw) => draw.pick([drawLists, drawUpdates])(history, draw),
}

/** The subject for sources that the servers read themselves. */
export const READINGS: Subject = {
  name: 'readings',
  share: 0.35,
  fears: ['misled', 'misled', 'wiped', 'wiped', 'unresolved', 'storeless', 'slow', 'clock', 'restored'],
  add: (history, draw) => draw.pick([drawFile, drawSrvName, drawSrvName])(history, draw),
}

/** The subject for owners whose removals, leases and backups grow old. */
export const DAYS: Subject = {
  name: 'days',
  share: 0.06,
  isAlone: true,
  fears: ['restored', 'old', 'stopped', 'wiped'],
  add: (history: SimulatedHistory, draw: RandomStream) => {
    draw.pick([drawMachines, drawLists, drawUpdates])(history, draw)
    drawDays(history, draw)
  },
}
