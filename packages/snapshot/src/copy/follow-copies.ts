import type { Clock, Source } from '@windrose/system'
import type { Served } from '../served.ts'
import { isOutdated } from './run-time-records.ts'

/**
 * Calls `renew` when a copy for secondaries lacks run-time records. After a change of an `urgent` source it does so at once. The
 * lists of sources may change many times a second, so other changes are taken together.
 */
export function followCopies(
  clock: Clock,
  served: Pick<Served, 'current' | 'follow' | 'runTimeRecords'>,
  urgent: readonly Pick<Source<unknown>, 'follow'>[],
  renew: () => void,
): void {
  let isResting = false
  let hasChanged = false

  function poll(): void {
    if (served.current.compiled.copies.some((copy) => isOutdated(copy, served.runTimeRecords))) renew()
  }

  function pollAndRest(): void {
    hasChanged = isResting
    if (hasChanged || served.current.compiled.copies.length === 0) return
    isResting = true
    clock.after(COPIES_REST_MS, () => {
      isResting = false
      if (hasChanged) pollAndRest()
    })
    poll()
  }

  served.follow(pollAndRest)
  for (const source of urgent) source.follow(poll)
  poll()
}

/** Each renewal is a compilation here and a zone transfer for every secondary. */
export const COPIES_REST_MS = 5000
