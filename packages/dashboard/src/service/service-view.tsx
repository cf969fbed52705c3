import type { ServiceBody, StatusBody } from '@windrose/api'
import { countAlive, formatClock, shownVerdict, titlesOf } from '@windrose/messages'
import { formatCount, formatList, formatNumber, parseOverrideTarget, poolOfId } from '@windrose/text'
import type { JSX } from 'preact'
import { ServiceAvailability } from '../availability/service-availability.tsx'
import { changeMarkOf, useResponse } from '../client/use-response.ts'
import { worstFirst } from '../common/first-rows.tsx'
import { MainMessage } from '../common/main-message.tsx'
import { suggestEnd } from '../drain/chosen-drain.ts'
import { OverrideButton } from '../drain/override-dialog.tsx'
import { OverrideList } from '../drain/override-list.tsx'
import { type Rights, useRights } from '../drain/rights.ts'
import { listHarms } from '../incident/harms.ts'
import { colourSites } from '../map/site-colours.ts'
import { linkTo } from '../route.ts'
import { Chip } from '../sites/site-table.tsx'
import { describeRest, serviceHeadline } from './headline.ts'
import { ServiceCharts } from './service-charts.tsx'

interface ServiceViewProps {
  readonly status: StatusBody
  readonly asked: URLSearchParams
}

/** Shows which endpoints of a service have a problem, and from which vantages. */
export function ServiceView({ status, asked }: ServiceViewProps): JSX.Element {
  const name = asked.get('name') ?? status.services[0]?.name ?? ''
  // The server records results every 15 s.
  const tick = String(Math.floor(Date.parse(status.now) / 15_000))
  const mark = `${changeMarkOf(status)} ${tick}`
  const endpoint = asked.get('endpoint')
  const { body, error, isOld } = useResponse(
    'GET /api/v1/services/{service}',
    { service: name, endpoint: endpoint ?? undefined },
    mark,
  )
  const headline =
    body === undefined
      ? { heading: `Service ${name}`, lead: error ?? 'Loading …' }
      : serviceHeadline(body, titlesOf(status.sites), status.problems, status.notes)
  const counts = status.services.find((service) => service.name === name)?.endpoints
  const { mayOverride } = useRights(status)
  const colours = colourSites(status.sites)
  // The service `web/fra` has the endpoints of that pool.
  const own = status.overrides.filter(
    ({ kind, target }) =>
      parseOverrideTarget(target).service === name || (kind === 'endpoint' && poolOfId(target) === name),
  )
  return (
    <>
      <MainMessage
        isHurt={listHarms(status.problems).some(({ service }) => service === name)}
        isOld={isOld}
        {...headline}
      >
        {own.length > 0 && <OverrideList status={status} overrides={own} />}
      </MainMessage>
      {body !== undefined && (
        <div class="wide stack" aria-busy={isOld}>
          <Endpoints
            mayOverride={mayOverride}
            body={body}
            colours={colours}
            notUp={counts ? counts.total - countAlive(counts) : 0}
          />
          <ServiceAvailability service={name} colours={colours} mark={tick} />
          <div class="halves">
            <ServiceCharts body={body} mark={tick} colours={colours} now={Date.parse(status.now)} />
            <Rules body={body} status={status} />
          </div>
        </div>
      )}
    </>
  )
}

type Endpoint = ServiceBody['endpoints'][number]

interface EndpointsProps extends Pick<Rights, 'mayOverride'> {
  readonly body: ServiceBody
  readonly colours: ReadonlyMap<string, string>
  /** Of all endpoints, also those that are not listed. */
  readonly notUp: number
}

function Endpoints({ body, colours, notUp, mayOverride }: EndpointsProps): JSX.Element {
  const endpoints = body.endpoints.map((endpoint) => ({ ...endpoint, verdict: shownVerdict(endpoint) }))
  const vantages = [...new Set(body.endpoints.flatMap(({ seen }) => seen.map(({ vantage }) => vantage)))].sort()
  return (
    <section>
      <div class="head">
        <h2>Health checks by location</h2>
        <span class="note">The last 10 minutes, one bar per 15 s. Tall: failing. Half as tall: a single failure.</span>
      </div>
      <table class="cards">
        <thead>
          <tr>
            <th>Endpoint</th>
            <th>Status</th>
            {vantages.map((vantage) => (
              <th key={vantage}>{vantage}</th>
            ))}
            <th>
              <span class="hidden">Action</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {worstFirst(endpoints, ({ verdict, disagreeing }) =>
            verdict === 'down' ? 3 : verdict === 'up' || verdict === 'passive' ? disagreeing.length > 0 : 2,
          ).map((endpoint) => (
            <EndpointRow
              mayOverride={mayOverride}
              key={endpoint.id}
              endpoint={endpoint}
              vantages={vantages}
              colour={colours.get(endpoint.site)}
            />
          ))}
        </tbody>
      </table>
      {body.endpointsLeftOut > 0 && (
        <p class="note">
          {describeRest(
            formatCount(body.endpointsLeftOut, 'more endpoint'),
            notUp - body.endpoints.filter(({ verdict, isPassive }) => verdict !== 'up' && !isPassive).length,
            'not up',
          )}{' '}
          Search for an address to find one.
        </p>
      )}
    </section>
  )
}

interface EndpointRowProps extends Pick<Rights, 'mayOverride'> {
  readonly endpoint: Omit<Endpoint, 'verdict'> & { readonly verdict: ReturnType<typeof shownVerdict> }
  readonly vantages: readonly string[]
  readonly colour: string | undefined
}

function EndpointRow({ endpoint, vantages, colour, mayOverride }: EndpointRowProps): JSX.Element {
  const { id, site, target, source, verdict, since, flags, override, seen } = endpoint
  return (
    <tr>
      <td>
        <Chip colour={verdict === 'down' ? undefined : colour} />
        <b>{site}</b> <span class="mono">{target}</span>
        {source !== undefined && <small>from source {source}</small>}
      </td>
      <td>
        <span class={verdict === 'down' ? 'harm' : ''}>{[verdict, ...flags].join(', ')}</span>
        {since !== null && <small>since {formatClock(since)}</small>}
      </td>
      {vantages.map((vantage) => (
        <td key={vantage} data-label={vantage}>
          <VantageCell seen={seen.filter((result) => result.vantage === vantage)} />
        </td>
      ))}
      <td class="n">
        {override === null && mayOverride(id) && (
          <div class="row-actions">
            <OverrideButton
              isLink
              target={id}
              action="drain"
              label="Drain"
              title={`Drain ${id}`}
              end={suggestEnd(undefined, verdict === 'down')}
            />
            {verdict !== 'up' && (
              <OverrideButton
                isLink
                target={id}
                action="up"
                end={suggestEnd(undefined, false)}
                label="Force up"
                title={`Force up ${id}`}
              />
            )}
          </div>
        )}
      </td>
    </tr>
  )
}

/** The result of a vantage; if it has several processes, that of the one with most problems. */
function VantageCell({ seen }: Pick<Endpoint, 'seen'>): JSX.Element {
  const worst =
    seen.find(({ verdict, isPassive }) => verdict === 'down' && !isPassive) ??
    seen.find(({ verdict }) => verdict !== 'unknown') ??
    seen[0]
  if (worst === undefined) return <small>no data</small>
  const { verdict, reason, latencyMs, probes } = worst
  return (
    <>
      <Beats beats={probes} />
      <small class={verdict === 'down' && !worst.isPassive ? 'harm' : ''}>
        {verdict === 'up' && latencyMs !== null ? `${Math.round(latencyMs)} ms` : reason}
      </small>
    </>
  )
}

function Rules({ body, status }: { readonly body: ServiceBody; readonly status: StatusBody }): JSX.Element {
  const { service, names, namesLeftOut, answers, checks } = body
  const { policy = [], ttl } = status.services.find(({ name }) => name === service) ?? {}
  const shown = names.map((name) => name.replace(/\.$/, ''))
  return (
    <section>
      <h2>Configuration</h2>
      <dl class="facts">
        <div>
          <dt>Names</dt>
          <dd>
            {shown.length === 0 ? 'none: other services use it as a pool' : formatList(shown, 20)}
            {namesLeftOut > 0 && `, and ${formatNumber(namesLeftOut)} more`}
          </dd>
        </div>
        <div>
          <dt>Policy</dt>
          <dd>
            {policy.join(', then ')}; {answers === null ? 'all endpoints' : `up to ${formatCount(answers, 'endpoint')}`}{' '}
            per answer
          </dd>
        </div>
        {ttl && (
          <div>
            <dt>TTL</dt>
            <dd>
              {ttl.min} to {ttl.max} s
            </dd>
          </div>
        )}
        {checks.map(({ name, type, intervalSeconds, fall, rise }) => (
          <div key={name}>
            <dt>Check</dt>
            <dd>
              {name} ({type}) every {intervalSeconds} s; down after {formatCount(fall, 'failure')}, up after {rise}{' '}
              {rise === 1 ? 'success' : 'successes'}
            </dd>
          </div>
        ))}
      </dl>
      <p class="note">
        <a href={linkTo('explain', { name: shown[0] ?? '' })}>Explain the answer for a client</a>
      </p>
    </section>
  )
}

const MAX = 40
const STEP = 5

/** One bar for each moment, newest on the right: low for a good probe, high for a failed one, and between them for a failure that has passed. */
function Beats({ beats }: { readonly beats: string }): JSX.Element {
  const first = MAX - beats.length
  const draw = (letter: string, height: number): string =>
    [...beats].map((beat, i) => (beat === letter ? `M${(first + i) * STEP} 22v-${height}h4v${height}z` : '')).join('')
  return (
    <svg class="beats" viewBox={`0 0 ${MAX * STEP} 22`} preserveAspectRatio="none" aria-hidden="true">
      <path class="unknown" d={Array.from({ length: MAX }, (_, i) => `M${i * STEP} 22v-1h4v1z`).join('')} />
      <path class="good" d={draw('+', 7)} />
      <path class="bad" d={draw('-', 22)} />
      <path class="bad single" d={draw('!', 13)} />
    </svg>
  )
}
