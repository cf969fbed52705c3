import type { IncidentBody } from '@windrose/api'
import { formatClock } from '@windrose/messages'
import { formatList } from '@windrose/text'
import type { JSX } from 'preact'
import { useFirstRows } from '../common/first-rows.tsx'
import { linkTo } from '../route.ts'

/** Links to the reports of incidents, newest first. */
export function IncidentList({ incidents }: { readonly incidents: readonly IncidentBody[] }): JSX.Element {
  const [shown, more] = useFirstRows(incidents, 3, 'reports')
  return (
    <section>
      <h2>Incident reports</h2>
      <ul class="problems">
        {shown.map(({ id, site, downAt, upAt, isEndUnknown, services }) => {
          const unserved = services.flatMap((service) => service.unserved ?? [])
          return (
            <li key={id}>
              <a href={linkTo('incident', { id })}>
                {site}, from {formatClock(downAt)}
                {upAt !== null && !isEndUnknown && ` to ${formatClock(upAt)}`}:{' '}
                {formatList(services.map(({ service }) => service))}
              </a>
              {unserved.length > 0 && <small>Clients of {formatList(unserved)} had no healthy address.</small>}
            </li>
          )
        })}
      </ul>
      {more}
    </section>
  )
}
