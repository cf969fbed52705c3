import { formatPercent } from '@windrose/text'
import type { JSX } from 'preact'

interface HoursChartProps {
  /** The use in each hour of the day; 1 is the limit. */
  readonly hours: readonly (number | undefined)[]
  readonly now: number
}

/** Shows when the other sites would have room: a bar for each hour, and a line for the limit. */
export function HoursChart({ hours, now }: HoursChartProps): JSX.Element {
  const present = new Date(now).getUTCHours()
  return (
    <ol class="hours">
      {hours.map((full, hour) => {
        const name = `${String(hour).padStart(2, '0')}:00`
        const text = full === undefined ? 'no data' : `${formatPercent(full)} of its limit`
        return (
          <li
            key={name}
            class={`${(full ?? 0) > 1 ? 'over' : ''} ${hour === present ? 'present' : ''}`}
            title={`${name}: ${text}`}
          >
            <i style={{ '--v': String(Math.min(full ?? 0, 1.25)) }} />
            <span class={hour % 6 === 0 ? '' : 'hidden'}>
              {name}
              <span class="hidden">: {text}</span>
            </span>
          </li>
        )
      })}
    </ol>
  )
}
