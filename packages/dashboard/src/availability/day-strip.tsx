import type { AvailabilityDaysBody } from '@windrose/api'
import { formatAvailabilityFigures, formatEstimateNote } from '@windrose/messages'
import type { JSX } from 'preact'
import { GRADES, gradeDay } from './grade-day.ts'

interface DayStripProps {
  readonly service: AvailabilityDaysBody['services'][number]
  readonly from: string
}

/** A bar for each day, today on the right. It is filled as far as the day has data. */
export function DayStrip({ service, from }: DayStripProps): JSX.Element {
  return (
    <div class="days" role="img" aria-label={formatAvailabilityFigures(service)}>
      {service.days.map((day, i) => {
        const date = new Date(Date.parse(from) + i * 86_400_000).toISOString().slice(0, 10)
        const { grade, known } = gradeDay(day)
        return (
          <i
            key={date}
            class={`day ${grade}`}
            style={{ '--v': String(known) }}
            title={`${date}: ${formatAvailabilityFigures(day)}`}
          />
        )
      })}
    </div>
  )
}

/** What the bars mean, and where their figures come from. */
export function DayLegend({ body }: { readonly body: AvailabilityDaysBody }): JSX.Element {
  return (
    <>
      <p class="note grades">
        {Object.entries(GRADES).map(([grade, words]) => (
          <span key={grade}>
            <i class={`day ${grade}`} /> {words}
          </span>
        ))}
      </p>
      <p class="note">{[formatEstimateNote(body), ...body.notes].join(' ')}</p>
    </>
  )
}
