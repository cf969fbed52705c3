import type { ServicesBody, StatusBody } from '@windrose/api'
import { printCount, printList, printNumber } from '@windrose/text'
import type { JSX } from 'preact'
import { useResponse } from '../client/use-response.ts'
import { useFirstRows } from '../common/first-rows.tsx'
import { linkTo } from '../route.ts'
import { describeRate } from '../service/answers-chart.tsx'
import { describeRest } from '../service/headline.ts'
import { Chip } from './site-table.tsx'

interface ServiceTableProps {
  readonly status: StatusBody
  /** Changes when endpoints change. */
  readonly mark: string
  readonly colours: ReadonlyMap<string, string>
}

const SHOWN = 5

/** Services without a healthy endpoint come first and are never hidden; then come those with something down. */
export function ServiceTable({ status, mark, colours }: ServiceTableProps): JSX.Element {
  const { body, error, isOld } = useResponse('GET /api/v1/services', {}, `${mark} ${status.now.slice(0, 16)}`)
  const services = new Map(status.services.map((service) => [service.name, service]))
  const listed = new Set(body?.services.map(({ service }) => service))
  const ill = status.services.filter(({ name, endpoints }) => endpoints.up < endpoints.total && !listed.has(name))
  const rows = body?.services ?? []
  const broken = rows.filter(({ sites }) => sites.length > 0 && sites.every(({ up }) => up === 0)).length
  const [shown, more] = useFirstRows(rows, Math.max(SHOWN, broken), 'services')
  return (
    <section aria-busy={isOld}>
      <h2>Services</h2>
      <table class="cards services">
        <thead>
          <tr>
            <th>Service</th>
            <th>Served from</th>
            <th class="n">QPS on this server</th>
            <th class="n">Endpoints up</th>
          </tr>
        </thead>
        <tbody>
          {body === undefined && (
            <tr>
              <td colSpan={4}>{error ?? 'Loading …'}</td>
            </tr>
          )}
          {shown.map(({ service, names, namesLeftOut, sites, answersPerSecond }) => {
            const { endpoints, policy = [] } = services.get(service) ?? {}
            return (
              <tr key={service}>
                <td>
                  <a class="row" href={linkTo('service', { name: service })}>
                    {service}
                  </a>
                  <small>{describeNames(names, namesLeftOut)}</small>
                </td>
                <td data-label="Served from">
                  {endpoints?.up === 0 && endpoints.unknown > 0 ? (
                    <span class="harm">health unknown</span>
                  ) : (
                    <Serving
                      sites={sites}
                      colours={colours}
                      isInOrder={policy.includes('failover')}
                      isDrained={(endpoints?.up ?? 0) > 0}
                    />
                  )}
                </td>
                <td class="n" data-label="QPS here">
                  {answersPerSecond === null ? '…' : describeRate(answersPerSecond)}
                </td>
                <td class={endpoints !== undefined && endpoints.down > 0 ? 'n harm' : 'n'} data-label="Endpoints up">
                  {endpoints && printNumber(endpoints.up)} of {endpoints && printNumber(endpoints.total)}
                </td>
              </tr>
            )
          })}
        </tbody>
      </table>
      {more}
      {body !== undefined && body.servicesLeftOut > 0 && (
        <p class="note">
          {describeRest(printCount(body.servicesLeftOut, 'more service'), ill.length, 'with endpoints that are not up')}{' '}
          Use the search to find one.
        </p>
      )}
    </section>
  )
}

interface ServingProps {
  readonly sites: ServicesBody['services'][number]['sites']
  readonly colours: ReadonlyMap<string, string>
  /** Whether the first site gets all clients, and the next one only if the first fails. */
  readonly isInOrder: boolean
  /** Whether endpoints pass their checks: if none of them serves, they are drained. */
  readonly isDrained: boolean
}

/** With more sites than this, their number is shown instead of their names. */
const MAX = 6

function Serving({ sites, colours, isInOrder, isDrained }: ServingProps): JSX.Element {
  const serving = sites.filter(({ up }) => up > 0)
  const missing = sites.filter(({ up }) => up === 0).map(({ site }) => site)
  const [first, ...later] = isInOrder ? serving : []
  const shown = first === undefined ? serving : [first]
  return (
    <>
      {shown.length > MAX
        ? printCount(shown.length, 'site')
        : shown.map(({ site }) => (
            <span key={site} class="goes">
              <Chip colour={colours.get(site)} />
              {site}
            </span>
          ))}
      {serving.length === 0 && <span class="harm">{isDrained ? 'only drained endpoints' : 'no healthy endpoint'}</span>}
      {later.length > 0 && <small>fallback: {printList(later.map(({ site }) => site))}</small>}
      {missing.length > 0 && <small>out of service: {printList(missing)}</small>}
      {first !== undefined && later.length === 0 && <small class="harm">no fallback</small>}
    </>
  )
}

function describeNames(names: readonly string[], leftOut: number): string {
  const first = names.slice(0, 3).map((name) => name.replace(/\.$/, ''))
  const more = names.length - first.length + leftOut
  return more > 0 ? `${first.join(', ')} and ${printNumber(more)} more` : printList(first)
}
