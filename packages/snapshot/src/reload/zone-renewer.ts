import type { Cancel, Clock, Source } from '@windrose/system'
import { isCopyOutdated } from '../copy/run-time-records.ts'
import type { Served } from '../served.ts'
import type { LoadContext } from './compile-queue.ts'
import { logProblems } from './reload-outcome.ts'

/**
 * Compiles the zones again from the same files: when another DNSSEC key takes over, and once a day for new signatures for
 * secondaries.
 */
export class ZoneRenewer {
  readonly #context: LoadContext
  #cancel: Cancel | undefined

  constructor(context: LoadContext) {
    this.#context = context
    context.files.follow(() => this.#schedule())
    this.#schedule()
  }

  /** Renews them now. Call it when another server has a higher serial, or the copy for secondaries lacks a record. */
  async renewZones(): Promise<void> {
    const { files, queue, status, log, clock } = this.#context
    await queue.inTurn('keys', async () => {
      const prepared = await files.prepareZones()
      if ('refusal' in prepared) {
        const message = `DNSSEC keys and serials not renewed: ${prepared.refusal}`
        status.noteRenewal({ at: clock.wallMs(), message, problems: prepared.problems })
        log.error({ component: 'config', event: 'zones_not_renewed' }, `${message}; the old ones are in use`)
        logProblems(log, prepared.problems)
      } else {
        status.noteRenewal()
        files.serveZones(prepared)
        log.info({ component: 'config', event: 'zones_renewed' }, 'DNSSEC keys and serials renewed')
      }
    })
    this.#schedule(RETRY_MS)
  }

  #schedule(minMs = 0): void {
    const { files, clock } = this.#context
    this.#cancel?.()
    const { changeAt = Number.POSITIVE_INFINITY } = files.current.keys ?? {}
    const waitMs = Math.max(minMs, changeAt - clock.wallMs() + SECOND_MS)
    if (waitMs === Number.POSITIVE_INFINITY) return
    // Wait an hour at most, then check again: timers are limited to 24 days, and the clock may be set meanwhile.
    const next = waitMs > HOUR_MS ? () => this.#schedule() : () => void this.renewZones()
    this.#cancel = clock.after(Math.min(waitMs, HOUR_MS), next)
  }
}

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
    if (served.current.compiled.copies.some((copy) => isCopyOutdated(copy, served.runTimeRecords))) renew()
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

const SECOND_MS = 1000
const RETRY_MS = 60_000
const HOUR_MS = 3_600_000

/** The shortest time between two renewals of the copies. Each is a compilation here, and a zone transfer for every secondary. */
export const COPIES_REST_MS = 5000
