import type { Clock } from '@windrose/system'
import type { ShareStep } from '../alarm/share/share-step.ts'
import type { Incident } from '../incidents/incident.ts'
import type { Days } from './days.ts'
import { listSpans, settleLosses } from './losses.ts'
import { minuteOf, RecentMinutes } from './recent-minutes.ts'
import { ShareMeter } from './share-meter.ts'
import { startOfDay } from './tally.ts'

interface Surroundings {
  readonly clock: Pick<Clock, 'wallMs'>
  readonly incidents: { readonly all: readonly Incident[] }
  readonly teamOf: (service: string) => string | undefined
}

/** Moves the counts from the meter to their minute and their day: at the end of each minute, and before somebody reads them. */
export class ShareRecorder {
  readonly days: Days
  readonly minutes: RecentMinutes = new RecentMinutes()
  readonly #meter = new ShareMeter()
  readonly #around: Surroundings

  constructor(days: Days, around: Surroundings) {
    this.days = days
    this.#around = around
  }

  step(step: ShareStep): void {
    const now = this.#around.clock.wallMs()
    if (minuteOf(now) !== minuteOf(this.#meter.steppedAt)) this.collect()
    this.#meter.step(step, now)
  }

  /** Brings the totals of these services, or of all, up to the latest step. */
  collect(services?: readonly string[]): void {
    const { incidents, teamOf } = this.#around
    const at = this.#meter.steppedAt
    const spans = listSpans(incidents.all, at)
    for (const [service, tally] of this.#meter.take(services)) {
      // A report must tell an incident that has cost nothing from one that this server has not measured.
      for (const { site, incident, from, to } of spans.get(service) ?? [])
        if (from <= at && to >= at - tally.measuredMs)
          tally.losses.push({ site, incident, from: at, to: at, lostMs: 0 })
      this.minutes.add(service, tally, at)
      this.days.add(startOfDay(at), { service, team: teamOf(service) ?? null, tally })
    }
  }

  /** Collects all services, and gives their losses to the incidents. */
  settle(): void {
    this.collect()
    const now = this.#around.clock.wallMs()
    const spans = listSpans(this.#around.incidents.all, now)
    this.days.editLosses(({ service, tally }) => {
      tally.losses = settleLosses(tally.losses, spans.get(service) ?? [], now)
    })
  }

  /** Resolves when everything is written, or cannot be written. */
  save(): Promise<void> {
    const now = this.#around.clock.wallMs()
    this.settle()
    this.minutes.prune(now)
    return this.days.save(now)
  }
}
