import type { ClientsBody, IncidentBody, StatusBody } from '@windrose/api'
import { hourMinute, stagesOf, statusHeadline, titlesOf, worstIncidentsFirst } from '@windrose/api'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { markOf, useResponse } from '../client/use-response.ts'
import { Answer } from '../common/answer.tsx'
import { FAMILIES, type ShownFamily, Switch } from '../common/switch.tsx'
import { scaleTime } from '../common/time-scale.ts'
import { OverrideButton } from '../drain/override-dialog.tsx'
import { OverrideList } from '../drain/override-list.tsx'
import { fleetHeadline } from '../fleet/headline.ts'
import { movedCountries } from '../map/countries.ts'
import { MapNote, MapTitle } from '../map/map-captions.tsx'
import { colourSites } from '../map/site-colours.ts'
import { WorldMap } from '../map/world-map.tsx'
import { linkTo } from '../route.ts'
import { ChangeList } from './change-list.tsx'
import { listChanges } from './changes.ts'
import { offerDrains } from './offer-drains.ts'
import { NextLoss, ProblemList } from './problem-list.tsx'
import { ServiceTable } from './service-table.tsx'
import { SiteTable } from './site-table.tsx'
import { userImpact } from './user-impact.ts'

/** Shows whether users are affected, how DNS reacted, and where clients go. */
export function NowView({ status }: { readonly status: StatusBody }): JSX.Element {
  return status.sites.length === 0 ? <Answer {...statusHeadline(status)} /> : <Sites status={status} />
}

function Sites({ status }: { readonly status: StatusBody }): JSX.Element {
  const { services, sites, problems, overrides, incidents } = status
  const [chosen, choose] = useState<string>()
  const [moment, setMoment] = useState<keyof typeof MOMENTS>('after')
  const [type, setType] = useState<ShownFamily>('A')
  const [only, setOnly] = useState<string>()
  const mark = markOf(status)
  // The first request must equal the one that index.html preloads.
  const query = { service: chosen || undefined, type: type === 'A' ? undefined : type }
  // Recent queries change without an event, so the shares are asked for every ten seconds.
  const {
    body: clients,
    error,
    isOld,
  } = useResponse('GET /api/v1/clients', query, `${mark} ${status.now.slice(0, 18)}`)
  // Without a choice, the server takes the service with most endpoints.
  const [largest] = [...services].sort((a, b) => b.endpoints.total - a.endpoints.total)
  const service = chosen ?? largest?.name
  const { body: health } = useResponse('GET /api/v1/transitions', { limit: 200 }, mark)
  const { body: audit } = useResponse('GET /api/v1/audit', { limit: 20 }, mark)
  const { body: past } = useResponse('GET /api/v1/incidents', { limit: 20 }, mark)
  const changes = listChanges({
    transitions: health?.transitions ?? [],
    actions: audit?.actions ?? [],
    // Ongoing incidents come with the status, which is updated more often.
    incidents: [...incidents, ...(past?.incidents ?? []).filter(({ upAt }) => upAt !== null)],
  })
  const downSince = new Map(incidents.map((one) => [one.site, Date.parse(stagesOf(one).at(-1)!.at)]))
  const colours = colourSites(sites)
  const fleet = fleetHeadline(status)
  const hasMoved = movedCountries(clients).length > 0
  const forced = [...overrides, ...status.planned]
  const titleOf = titlesOf(sites)
  const hasProblems = problems.length > 0 || status.config.lastError !== undefined
  return (
    <>
      <Answer {...statusHeadline(status)}>
        {worstIncidentsFirst(incidents, status)
          .slice(0, CHARTS)
          .map((incident) => (
            <section key={incident.id} class="incident">
              {incidents.length > 1 && <h2>{titleOf(incident.site)}</h2>}
              <IncidentChart incident={incident} status={status} />
              <KeepOut incident={incident} status={status} />
            </section>
          ))}
      </Answer>
      <div class="wide cols">
        <div class="stack">
          <ServiceTable status={status} mark={mark} colours={colours} />
          <section class="later" aria-busy={isOld}>
            <div class="head">
              <MapTitle services={services} value={service} onChoice={choose}>
                Client map for
              </MapTitle>
              <span class="switches">
                {hasMoved && (
                  <Switch legend="What the map shows" choices={MOMENTS} value={moment} onChoice={setMoment} />
                )}
                <Switch legend="Clients" choices={FAMILIES} value={type} onChoice={setType} />
              </span>
            </div>
            <WorldMap {...{ sites, colours, clients, only }} moment={hasMoved ? moment : 'after'} />
            <MapNote status={status} clients={clients}>
              {error ?? describeMap(clients, hasMoved)}
            </MapNote>
          </section>
        </div>
        <div class="stack">
          {hasProblems && (
            <section class="first">
              <h2>Problems</h2>
              <ProblemList status={status} />
            </section>
          )}
          {forced.length > 0 && (
            <section>
              <h2>Drains and overrides</h2>
              <OverrideList status={status} overrides={forced} />
            </section>
          )}
          <section aria-busy={isOld}>
            <h2>Sites</h2>
            <SiteTable {...{ status, colours, clients, downSince }} onPoint={setOnly} />
          </section>
          <section class="last">
            <div class="head">
              <h2>Recent events</h2>
              <a href={linkTo('timeline')}>Timeline</a>
            </div>
            <ChangeList changes={changes.slice(0, 6)} />
          </section>
          {status.servers.length > 1 && (
            <section class="last">
              <div class="head">
                <h2>Fleet</h2>
                <a href={linkTo('fleet')}>Details</a>
              </div>
              <p>
                {fleet.heading} {fleet.lead}
              </p>
            </section>
          )}
          <section class="last">
            <h2>Redundancy</h2>
            <NextLoss losses={status.losses} />
          </section>
        </div>
      </div>
    </>
  )
}

/** The heading names the other sites; more charts than this would push the tables off the screen. */
const CHARTS = 3

const MOMENTS = { before: 'Normal', after: 'Now' } as const

function describeMap(clients: ClientsBody | undefined, hasMoved: boolean): string {
  if (clients === undefined) return 'Loading the map …'
  return hasMoved
    ? 'Strong colours: rerouted clients. Pale: unchanged.'
    : 'Each country or region has the colour of the site that serves it.'
}

/** Offers to drain what has failed, because it may come back by itself and fail again. */
function KeepOut({ incident, status }: IncidentProps): JSX.Element | null {
  const offers = offerDrains(incident, status)
  const service = offers[0]?.service
  if (offers.length === 0) return null
  return (
    <div class="actions">
      {offers.map(({ target, title }) => (
        <OverrideButton key={target} target={target} action="drain" title={title} />
      ))}
      {service !== undefined && <a href={linkTo('service', { name: service })}>Show health checks</a>}
      <span class="faint">Without a drain, it gets its traffic back when its checks pass.</span>
    </div>
  )
}

interface IncidentProps {
  readonly incident: IncidentBody
  readonly status: StatusBody
}

/** The effects on users and the reaction of DNS on a time scale. */
function IncidentChart({ incident, status }: IncidentProps): JSX.Element {
  const scale = scaleTime(Date.parse(incident.firstFailureAt) - 10_000, Date.parse(status.now))
  return (
    <ul class="felt" style={{ '--step': scale.at(scale.start + scale.stepMs) }}>
      {userImpact(incident, status).map(({ name, bars, verdict, detail }) => (
        <li key={name}>
          <b>{name}</b>
          <span class="track">
            {bars.map(({ from, to, kind }) => (
              <i key={`${kind} ${from}`} class={`bar ${kind}`} style={{ '--a': scale.at(from), '--b': scale.at(to) }} />
            ))}
          </span>
          <span>
            <b>{verdict}</b> {detail}
          </span>
        </li>
      ))}
      <li class="axis" aria-hidden="true">
        <span />
        <span class="track">
          {scale.ticks.map((tick) => (
            <span key={tick} style={{ '--a': scale.at(tick) }}>
              {hourMinute(tick, scale.stepMs)}
            </span>
          ))}
          <span style={{ '--a': '100%' }}>now</span>
        </span>
      </li>
    </ul>
  )
}
