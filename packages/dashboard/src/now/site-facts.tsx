import type { IncidentsBody, ServicesBody } from '@windrose/api'
import { clock, duration } from '@windrose/api'
import type { JSX } from 'preact'
import { useAnswer } from '../client/use-answer.ts'
import { linkTo } from '../route.ts'

interface SiteFactsProps {
  readonly site: string
  readonly isDrained: boolean
  /** Changes when endpoints change. */
  readonly mark: string
}

/** The services of a site, and when it was last down. */
export function SiteFacts({ site, isDrained, mark }: SiteFactsProps): JSX.Element {
  const { body: all } = useAnswer<ServicesBody>('/api/v1/services', mark)
  const { body: past } = useAnswer<IncidentsBody>('/api/v1/incidents?limit=100', mark)
  const last = past?.incidents.find((incident) => incident.site === site)
  const own = all?.services.flatMap(({ service, sites }) =>
    sites.flatMap((one) => (one.site === site ? { service, ...one } : [])),
  )
  return (
    <section>
      <h2>{site} now</h2>
      <dl class="facts">
        {own?.map(({ service, up, down, endpoints }) => {
          const isKeptOut = isDrained && down < endpoints
          return (
            <div key={service}>
              <dt>
                <a class="row" href={linkTo('service', { name: service })}>
                  {service}
                </a>
              </dt>
              <dd class={up === 0 && !isKeptOut ? 'harm' : ''}>{isKeptOut ? 'drained' : `${up} of ${endpoints} up`}</dd>
            </div>
          )
        })}
        {last && (
          <div>
            <dt>Last down</dt>
            <dd>
              {clock(last.downAt)}
              {last.upAt !== null && `, for ${duration(Date.parse(last.upAt) - Date.parse(last.downAt))}`}
            </dd>
          </div>
        )}
      </dl>
    </section>
  )
}
