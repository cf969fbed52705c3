import type { StatusBody } from '@windrose/api'
import { formatAvailability, formatTimeLost } from '@windrose/messages'
import { formatCount, formatRoughDuration } from '@windrose/text'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { useResponse } from '../client/use-response.ts'
import { Filter, matchesFilter } from '../common/filter.tsx'
import { useFirstRows, worstFirst } from '../common/first-rows.tsx'
import { linkTo } from '../route.ts'
import { DayLegend, DayStrip } from './day-strip.tsx'

const SHOWN = 12
/** The limit of the route. */
const ASKED_MAX = 100

/** A figure and a strip of days for each service, the lowest availability first. */
export function AvailabilityList({ status }: { readonly status: StatusBody }): JSX.Element {
  const [filter, setFilter] = useState('')
  const names = status.services.flatMap(({ name }) => (matchesFilter([name], filter) ? name : []))
  const hasMany = status.services.length > SHOWN
  const { body, error, isOld } = useResponse(
    'GET /api/v1/availability/days',
    names.length === 0 ? undefined : { services: names.slice(0, ASKED_MAX).join(), team: status.team },
    // A long list is requested once a minute, and a short one every ten seconds.
    status.now.slice(0, hasMany ? 16 : 18),
  )
  const services = worstFirst(body?.services ?? [], ({ availability }) => -(availability ?? 2))
  const [shown, more] = useFirstRows(services, SHOWN, 'services')
  return (
    <section class="later" aria-busy={isOld}>
      <div class="head">
        <h2>Availability, last 30 days</h2>
        {(hasMany || filter !== '') && <Filter label="Filter by service" value={filter} onInput={setFilter} />}
      </div>
      {body === undefined ? (
        <p>{names.length === 0 ? 'No services.' : (error ?? 'Loading …')}</p>
      ) : (
        <>
          <ul class="strips">
            {shown.map((service) => (
              <li key={service.service}>
                <a class="row" href={linkTo('service', { name: service.service })}>
                  {service.service}
                </a>
                <span>
                  {formatAvailability(service.availability)}
                  {service.availability !== null && service.noDataSeconds > service.measuredSeconds && (
                    <span class="faint"> of {formatRoughDuration(service.measuredSeconds * 1000)}</span>
                  )}
                </span>
                {service.lastResortSeconds > 0 && (
                  <span class="resort-time">last resort for {formatTimeLost(service.lastResortSeconds)}</span>
                )}
                <DayStrip service={service} from={body.from} />
              </li>
            ))}
          </ul>
          {more}
          {names.length > ASKED_MAX && (
            <p class="note">
              Not compared: {formatCount(names.length - ASKED_MAX, 'more service')}. Use the filter, or run: windrose
              availability
            </p>
          )}
          <DayLegend body={body} />
        </>
      )}
    </section>
  )
}
