import type { StatusBody } from '@windrose/api'
import { formatLosses, hasErrors, nextLosses } from '@windrose/messages'
import { formatList } from '@windrose/text'
import type { JSX } from 'preact'

/** The services that have no site left, and what users would miss if one more thing failed. */
export function Redundancy({ status }: { readonly status: StatusBody }): JSX.Element {
  const unhealthy = new Set(
    status.problems.flatMap(({ kind, subject }) => (kind === 'service_unhealthy' ? subject : [])),
  )
  const stopped = status.services.flatMap(({ name }) => (unhealthy.has(name) ? name : []))
  if (stopped.length > 0 && stopped.length === status.services.length)
    return <p class="harm">No redundancy is left: no service has a healthy site.</p>
  const losses = nextLosses(status)
  const impacts = Map.groupBy(losses, ({ missing, unknown }) => unknown ?? missing.join('; '))
  impacts.delete('')
  const isWhole = !hasErrors(status) && losses.length === status.losses.length
  return (
    <>
      {stopped.length > 0 && <p class="harm">No healthy site is left for {formatList(stopped)}.</p>}
      {impacts.size > 0 ? (
        <ul class="problems">
          {[...impacts].map(([why, lost]) => (
            <li key={why}>
              If you lose <b>{formatLosses(lost.map(({ of }) => of))}</b>
              {lost[0]!.unknown !== undefined && ', users may be affected'}
              <small>{why}</small>
            </li>
          ))}
        </ul>
      ) : isWhole ? (
        <p>All services survive the loss of any one site.</p>
      ) : (
        <p>The loss of one more site would stop no further service.</p>
      )}
    </>
  )
}
