import type { StatusBody } from '@windrose/api'
import { countAlive, formatPassiveCount } from '@windrose/messages'
import { formatCount, formatList, formatNumber } from '@windrose/text'
import type { JSX } from 'preact'
import { useResponse } from '../client/use-response.ts'
import { useFirstRows } from '../common/first-rows.tsx'
import { linkTo } from '../route.ts'
import { describeRest } from '../service/headline.ts'
import { describeRate } from '../service/hour-chart.tsx'
import { Chip } from '../sites/site-table.tsx'
import { FEW_SERVICES, groupServices, SERVICE_STATES, type ServiceGroup, type ServiceState } from './group-services.ts'

interface ServiceTableProps {
  readonly status: StatusBody
  /** Changes when endpoints change. */
  readonly mark: string
  readonly colours: ReadonlyMap<string, string>
}

const SHOWN = 15

/** Services without a healthy endpoint come first and are never hidden; then come those with something down. */
export function ServiceTable({ status, mark, colours }: ServiceTableProps): JSX.Element {
  const { body, error, isOld } = useResponse(
    'GET /api/v1/services',
    { team: status.team },
    `${mark} ${status.now.slice(0, 16)}`,
  )
  const listed = new Set(body?.services.map(({ service }) => service))
  const ill = status.services.filter(
    ({ name, endpoints }) => countAlive(endpoints) < endpoints.total && !listed.has(name),
  )
  const groups = groupServices(body?.services ?? [], status)
  const [shown, more] = useFirstRows(groups, Math.max(SHOWN, groups.filter(({ harm }) => harm !== '').length), 'rows')
  const countIn = (state: number): number =>
    groups.flatMap((group) => (group.state === state ? group.members : [])).length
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
          {shown.map((group, i) => [
            listed.size > FEW_SERVICES && group.state !== shown[i - 1]?.state && (
              <tr key={group.state} class="group">
                <th colSpan={4}>
                  {SERVICE_STATES[group.state]}: {formatCount(countIn(group.state), 'service')}
                </th>
              </tr>
            ),
            <GroupRow key={group.members[0]!.service} {...group} colours={colours} />,
          ])}
        </tbody>
      </table>
      {more}
      {body !== undefined && body.servicesLeftOut > 0 && (
        <p class="note">
          {describeRest(
            formatCount(body.servicesLeftOut, 'more service'),
            ill.length,
            'with endpoints that are not up',
          )}{' '}
          Use the search to find one.
        </p>
      )}
    </section>
  )
}

type Coloured = Pick<ServiceTableProps, 'colours'>

function GroupRow({ members, endpoints, ...situation }: ServiceGroup & Coloured): JSX.Element {
  const { names, namesLeftOut } = members[0]!
  const rates = members.flatMap(({ answersPerSecond }) => answersPerSecond ?? [])
  return (
    <tr>
      <td>
        {members.map(({ service }) => [
          <a key={service} class="row" href={linkTo('service', { name: service })}>
            {service}
          </a>,
          ' ',
        ])}
        {members.length === 1 && <small>{describeNames(names, namesLeftOut)}</small>}
      </td>
      <td data-label="Served from">
        <Serving {...situation} />
      </td>
      <td class="n" data-label="QPS here">
        {rates.length === 0 ? '…' : describeRate(rates.reduce((sum, rate) => sum + rate))}
      </td>
      <td class={endpoints.down > 0 ? 'n harm' : 'n'} data-label="Endpoints up">
        {formatNumber(endpoints.up)} of {formatNumber(endpoints.total)}
        {formatPassiveCount(endpoints)}
      </td>
    </tr>
  )
}

/** With more sites than this, their number is shown instead of their names. */
const MAX = 6

function Serving({ serving, fallbacks, missing, lacksFallback, harm, colours }: ServiceState & Coloured): JSX.Element {
  return (
    <>
      {serving.length > MAX
        ? formatCount(serving.length, 'site')
        : serving.map((site) => (
            <span key={site} class="goes">
              <Chip colour={colours.get(site)} />
              {site}
            </span>
          ))}
      {harm !== '' && <div class="harm">{harm}</div>}
      {fallbacks.length > 0 && <small>fallback: {formatList(fallbacks)}</small>}
      {missing.length > 0 && <small>out of service: {formatList(missing)}</small>}
      {lacksFallback && <small class="harm">no fallback</small>}
    </>
  )
}

function describeNames(names: readonly string[], leftOut: number): string {
  const first = names.slice(0, 3).map((name) => name.replace(/\.$/, ''))
  const more = names.length - first.length + leftOut
  return more > 0 ? `${first.join(', ')} and ${formatNumber(more)} more` : formatList(first)
}
