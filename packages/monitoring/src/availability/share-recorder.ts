import type { Clock } from '@windrose/system'
import type { ShareStep } from '../alarm/share/share-step.ts'
import type { Incident } from '../incidents/incident.ts'
import { SLOT_MS, slotOf } from './blocks.ts'
import type { AvailabilityDays } from './days.ts'
import { listSpans, reachBack, settleLosses } from './losses.ts'
import { RecentMinutes } from './recent-minutes.ts'
import { ShareMeter } from './share-meter.ts'

interface Surroundings {
  readonly clock: Pick<Clock, 'wallMs'>
  readonly incidents: { readonly all: readonly Incident[] }
  readonly teamOf: (service: string) => string | undefined
}

/** A longer time between two steps is a gap. */
const JITTER_MS = 5000
const NONE: ReadonlySet<string> = new Set()

/** Moves the counts from the meter to their minute and their day: at the end of each slot, and before somebody reads them. */
export class ShareRecorder {
  readonly days: AvailabilityDays
  readonly minutes: RecentMinutes = new RecentMinutes()
  /** The start of the slot that is being counted, in epoch milliseconds. All time before it is in `days`. 0 before the first step. */
  slot = 0
  /** The number of services with data in the latest step. */
  measuring = 0
  readonly #meter = new ShareMeter()
  readonly #around: Surroundings
  #hasUnsavedLosses = false

  constructor(days: AvailabilityDays, around: Surroundings) {
    this.days = days
    this.#around = around
  }

  /** Divides the time of a step among its slots. */
  step({ elapsedMs, services, changed }: ShareStep): void {
    const now = Math.round(this.#around.clock.wallMs())
    const { steppedAt } = this.#meter
    const start = now - Math.round(elapsedMs)
    // Steps are timed by another clock, and arrive after a varying delay. That must leave neither gaps nor overlaps.
    let from = steppedAt <= now && start - steppedAt < JITTER_MS ? steppedAt : start
    let fresh = changed
    do {
      if (slotOf(from) !== this.slot) this.collect()
      this.slot = slotOf(from)
      const to = Math.min(now, this.slot + SLOT_MS)
      this.#meter.step({ elapsedMs: to - from, services, changed: fresh }, to)
      fresh = NONE
      from = to
    } while (from < now)
    this.measuring = services.size
  }

  /** Brings the totals of these services, or of all, up to the latest step. */
  collect(services?: readonly string[]): void {
    const { incidents, teamOf } = this.#around
    const at = this.#meter.steppedAt
    const spans = listSpans(incidents.all, at)
    for (const [service, tally] of this.#meter.take(services)) {
      this.#hasUnsavedLosses ||= tally.losses.length > 0
      // A report must tell an incident that has cost nothing from one that this server has not measured.
      for (const { site, incident, from, to } of spans.get(service) ?? [])
        if (from <= at && to >= at - tally.measuredMs)
          tally.losses.push({ site, incident, from: at, to: at, lostMs: 0 })
      this.minutes.add(service, tally, this.slot)
      this.days.add(this.slot, { service, team: teamOf(service) ?? null, tally })
    }
  }

  /** Collects all services, and gives their losses to the incidents. */
  settle(): void {
    this.collect()
    const now = this.#around.clock.wallMs()
    const spans = listSpans(this.#around.incidents.all, now)
    this.days.editLosses((service, tallies) => {
      const own = (spans.get(service) ?? []).map((span) =>
        reachBack(
          span,
          tallies.flatMap(({ losses }) => losses),
        ),
      )
      for (const tally of tallies) tally.losses = settleLosses(tally.losses, own, now)
    })
  }

  /** Does what `settle` does, and begins to write if there are new losses. A crash then does not take back what somebody has read. */
  saveLosses(): void {
    this.settle()
    if (this.#hasUnsavedLosses) void this.#write()
  }

  /** Resolves when everything is written, or cannot be written. */
  save(): Promise<void> {
    this.settle()
    return this.#write()
  }

  #write(): Promise<void> {
    const now = this.#around.clock.wallMs()
    this.#hasUnsavedLosses = false
    this.minutes.prune(now)
    return this.days.save(now)
  }
}
