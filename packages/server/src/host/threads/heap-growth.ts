import { setFlagsFromString } from 'node:v8'
import type { Clock } from '@windrose/system'

/**
 * Limits how far V8 lets the heaps of all threads grow beyond their live objects. It would choose up to 300 %, and that garbage would
 * be most of the peak memory.
 *
 * Once any flag has changed, each thread loads Node's own modules more slowly. So this waits until the threads of a small server have
 * loaded, which is early enough for a large one.
 */
export function limitHeapGrowth(clock: Clock): void {
  clock.after(START_MS, () => setFlagsFromString('--heap-growing-percent=40'))
}

const START_MS = 2000
