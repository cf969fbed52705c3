import type { StatusBody } from '@windrose/api'
import { connectedClientsIn, stagesOf, statusHeadline } from '@windrose/messages'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { AvailabilityList } from '../availability/availability-list.tsx'
import { changeMarkOf, progressOf, useResponse } from '../client/use-response.ts'
import { MainMessage } from '../common/main-message.tsx'
import { FAMILY_WORDS, type ShownFamily, Switch } from '../common/switch.tsx'
import { OverrideList } from '../drain/override-list.tsx'
import { fleetHeadline } from '../fleet/headline.ts'
import { movedCountries } from '../map/countries.ts'
import { MapNote, MapTitle } from '../map/map-captions.tsx'
import { describeColours, findDeadSites } from '../map/map-colours.ts'
import { colourSites } from '../map/site-colours.ts'
import { WorldMap } from '../map/world-map.tsx'
import { linkTo } from '../route.ts'
import { SiteTable } from '../sites/site-table.tsx'
import { ChangeList } from '../timeline/change-list.tsx'
import { listChanges } from '../timeline/changes.ts'
import { foldChanges } from '../timeline/fold-changes.ts'
import { limitEvents } from '../timeline/limit-events.ts'
import { OutagePanel } from './outage.tsx'
import { ProblemList } from './problem-list.tsx'
import { Redundancy } from './redundancy.tsx'
import { ServiceTable } from './service-table.tsx'

/** Shows whether users are affected, how DNS reacted, and where clients go. */
export function NowView({ status }: { readonly status: StatusBody }): JSX.Element {
  if (status.sites.length === 0) return <MainMessage {...statusHeadline(status)} />
  if (status.team === undefined || status.services.length > 0) return <Sites status={status} />
  // A team that has only records has no map and no sites, but it may have problems.
  return (
    <MainMessage {...statusHeadline(status)}>
      <ProblemList status={status} />
    </MainMessage>
  )
}

function Sites({ status }: { readonly status: StatusBody }): JSX.Element {
  const { services, sites, problems, overrides, incidents } = status
  const [chosen, choose] = useState<string>()
  const [moment, setMoment] = useState<keyof typeof MOMENTS>('after')
  const [type, setType] = useState<ShownFamily>('A')
  const [only, setOnly] = useState<string>()
  const mark = changeMarkOf(status)
  // Without a choice, the server takes the service with most endpoints, of any team.
  const [largest] = [...services].sort((a, b) => b.endpoints.total - a.endpoints.total)
  const service = chosen ?? largest?.name
  // The first request must equal the one that index.html preloads.
  const query = {
    service: (status.team === undefined ? chosen : service) || undefined,
    type: type === 'A' ? undefined : type,
  }
  // Recent queries change without an event, so the map is requested every ten seconds.
  const {
    body: clients,
    error,
    isOld,
  } = useResponse('GET /api/v1/clients', query, `${mark} ${status.now.slice(0, 18)}`)
  const downSince = new Map(incidents.map((incident) => [incident.site, Date.parse(stagesOf(incident).at(-1)!.at)]))
  const colours = colourSites(sites)
  const fleet = fleetHeadline(status)
  const hasMoved = movedCountries(clients).length > 0
  const shownMoment = hasMoved ? moment : 'after'
  const dead = shownMoment === 'after' ? findDeadSites(status, clients) : []
  const forced = [...overrides, ...status.planned]
  const hasProblems = problems.length + status.notes.length > 0 || status.config.lastError !== undefined
  const headline = statusHeadline(status)
  const staying = connectedClientsIn(status)
  return (
    <>
      <MainMessage {...headline}>
        {staying && <p class="staying">{staying}</p>}
        {(headline.isHurt || incidents.length > 0) && <OutagePanel status={status} />}
      </MainMessage>
      <div class="wide cols">
        {hasProblems && (
          <section class="across">
            <h2>Problems</h2>
            <ProblemList status={status} />
          </section>
        )}
        <div class="stack">
          <ServiceTable status={status} mark={mark} colours={colours} />
          <AvailabilityList status={status} />
          <section class="later" aria-busy={isOld}>
            <div class="head">
              <MapTitle services={services} value={service} onChoice={choose}>
                Client map for
              </MapTitle>
              <span class="switches">
                {hasMoved && (
                  <Switch legend="What the map shows" choices={MOMENTS} value={moment} onChoice={setMoment} />
                )}
                <Switch legend="Clients" choices={FAMILY_WORDS} value={type} onChoice={setType} />
              </span>
            </div>
            <WorldMap {...{ sites, colours, clients, only, dead }} moment={shownMoment} />
            <MapNote status={status}>{error ?? describeColours(clients, shownMoment, dead)}</MapNote>
          </section>
        </div>
        <div class="stack">
          {forced.length > 0 && (
            <section>
              <h2>Drains and overrides</h2>
              <OverrideList status={status} overrides={forced} />
            </section>
          )}
          <SiteTable {...{ status, colours, downSince }} onPoint={setOnly} />
          <RecentEvents status={status} mark={mark} />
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
            <Redundancy status={status} />
          </section>
        </div>
      </div>
    </>
  )
}

const MOMENTS = { before: 'Normal', after: 'Now' } as const

function RecentEvents({ status, mark }: { readonly status: StatusBody; readonly mark: string }): JSX.Element {
  const { incidents, team } = status
  const health = useResponse('GET /api/v1/transitions', { limit: 200 }, mark)
  const audit = useResponse('GET /api/v1/audit', { limit: 20 }, mark)
  const past = useResponse('GET /api/v1/incidents', { limit: 20, team }, mark)
  const { missing, isOld } = progressOf(health, audit, past)
  const changes = listChanges(
    limitEvents(status, {
      transitions: health.body?.transitions ?? [],
      actions: audit.body?.actions ?? [],
      // Ongoing incidents come with the status, which is updated more often.
      incidents: [...incidents, ...(past.body?.incidents ?? []).filter(({ upAt }) => upAt !== null)],
    }),
    Date.parse(status.now),
  )
  return (
    <section class="last" aria-busy={isOld}>
      <div class="head">
        <h2>Recent events</h2>
        <a href={linkTo('timeline')}>Timeline</a>
      </div>
      {missing ?? <ChangeList changes={foldChanges(changes).slice(0, 5)} />}
    </section>
  )
}
