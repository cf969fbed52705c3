import { formatAvailability, formatAvailabilityFigures } from '@windrose/messages'
import type { JSX } from 'preact'
import { useResponse } from '../client/use-response.ts'
import { Chip } from '../sites/site-table.tsx'
import { DayLegend, DayStrip } from './day-strip.tsx'

interface ServiceAvailabilityProps {
  readonly service: string
  readonly colours: ReadonlyMap<string, string>
  /** Changes when there may be new data. */
  readonly mark: string
}

const DAY_SECONDS = 86_400
const REPORT_SECONDS = 300

/** What the users of a service got, beside what each site alone would have given them. */
export function ServiceAvailability({ service, colours, mark }: ServiceAvailabilityProps): JSX.Element {
  const { body, error } = useResponse('GET /api/v1/availability/days', { services: service }, mark)
  const own = body?.services[0]
  // The report reads a file for each day, and the figures of many days change slowly.
  const seconds = own?.measuredSeconds ?? 0
  const reportMark = seconds < DAY_SECONDS ? mark : `${Math.floor(seconds / REPORT_SECONDS)}`
  const report = useResponse('GET /api/v1/availability', { service }, reportMark)
  const sites = report.body?.services[0]?.sites ?? []
  return (
    <section>
      <div class="head">
        <h2>Availability, last 30 days</h2>
        <span>{own ? formatAvailabilityFigures(own) : (error ?? (body ? 'no data' : 'Loading …'))}</span>
      </div>
      {body && own && <DayStrip service={own} from={body.from} />}
      {(sites.length > 0 || report.error) && (
        <p class="grades">
          <span class="faint">Each site alone, without steering: {report.error}</span>
          {sites.map(({ site, availability }) => (
            <span key={site}>
              <Chip colour={colours.get(site)} />
              <b>{site}</b> {formatAvailability(availability)}
            </span>
          ))}
        </p>
      )}
      {body && <DayLegend body={body} />}
    </section>
  )
}
