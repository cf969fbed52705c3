import type { StatusBody } from '@windrose/api'
import {
  describeDetours,
  drainedName,
  drainHeadline,
  findOverfilled,
  formatHourMinute,
  isSiteLostIn,
  ongoingServices,
  titlesOf,
} from '@windrose/messages'
import { formatPercent, listCoveringTargets, parseOverrideTarget } from '@windrose/text'
import type { JSX } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { useSession } from '../client/session.ts'
import { changeMarkOf, useResponse } from '../client/use-response.ts'
import { MainMessage } from '../common/main-message.tsx'
import { FAMILY_WORDS, type ShownFamily, Switch } from '../common/switch.tsx'
import { MapNote, MapTitle } from '../map/map-captions.tsx'
import { findDeadSites } from '../map/map-colours.ts'
import { colourSites } from '../map/site-colours.ts'
import { WorldMap } from '../map/world-map.tsx'
import { siteShares } from '../sites/site-shares.ts'
import { AffectedServices } from './affected-services.tsx'
import { askForMoves, type DrainChoice, readChoice, suggestEnd } from './chosen-drain.ts'
import { CountryTable } from './country-table.tsx'
import { fittingHours, nextFit } from './fitting-hours.ts'
import { HoursChart } from './hours-chart.tsx'
import { OverrideButton, type OverrideOptions } from './override-dialog.tsx'
import { OverrideList } from './override-list.tsx'
import { RoomTable } from './room-table.tsx'
import { Warnings } from './warnings.tsx'

/** Shows the effect of a drain, with the button that does exactly that. The button does not wait for the effect. */
export function DrainPreview({ status, ...choice }: DrainChoice & { readonly status: StatusBody }): JSX.Element {
  const { site, service, percent } = choice
  const { sites, services, overrides, planned } = status
  const team = /^team:(.*)/.exec(service)?.[1]
  const isOneService = service !== '' && team === undefined
  const title = titlesOf(sites)(site)
  const chosenPart = { site, sites, service: isOneService ? service : undefined, team }
  const what = drainedName(chosenPart)
  const { target, applied, changed } = readChoice(status, choice)
  const isDrained = applied !== undefined
  const covering = listCoveringTargets(site, service, services.find(({ name }) => name === service)?.team)
  const own = [...overrides, ...planned].filter((override) =>
    isOneService ? covering.includes(override.target) : parseOverrideTarget(override.target).site === site,
  )
  const incidents = status.incidents.filter((incident) => incident.site === site)
  const isSiteLost = incidents.some((incident) => isSiteLostIn(incident, status))
  // The services are the same for every share and end, so they stay while another preview loads.
  const lastAffected = useRef<readonly string[] | undefined>(undefined)
  const failed = incidents.flatMap(ongoingServices).map((hurt) => hurt.service)
  const hasFailed = isSiteLost || (lastAffected.current ?? [service]).every((name) => failed.includes(name))
  const end = suggestEnd(applied ?? changed, hasFailed)
  // Which drains a new one replaces depends on the user.
  const mark = `${changeMarkOf(status)} ${useSession().known?.user}`
  const asked = useResponse(
    'GET /api/v1/overrides/preview',
    { target, action: 'drain', share: percent / 100, ...end },
    mark,
  )
  const { body: preview } = asked
  if (preview !== undefined) lastAffected.current = preview.affected.services
  const affected = lastAffected.current ?? []
  // The tables show the present, and a booking may cause a detour only later.
  const detours = preview?.detours.filter(({ from }) => from === undefined) ?? []
  // The map has one service at a time: at first the largest one that the drain affects.
  const [chosen, choose] = useState<string>()
  const mapped = services.filter(({ name }) => (isOneService ? name === service : affected.includes(name)))
  const shown = chosen ?? [...mapped].sort((a, b) => b.endpoints.total - a.endpoints.total)[0]?.name
  const [type, setType] = useState<ShownFamily>('A')
  const { body: traffic } = useResponse('GET /api/v1/traffic', { limit: 1 }, status.now.slice(0, 18))
  const siteShare = traffic && siteShares(traffic.series).get(site)
  // The load changes all the time: it is asked for every minute, and when it becomes known after a start.
  const known = sites.filter(({ load }) => typeof load?.value === 'number').length
  const {
    body: clients,
    error,
    isOld,
  } = useResponse(
    'GET /api/v1/clients',
    preview && shown ? { service: shown, type, ...askForMoves(choice, preview) } : undefined,
    `${changeMarkOf(status)} ${status.now.slice(0, 16)} ${known}`,
  )
  const colours = colourSites(sites)
  // For a team, the prediction is that of the service on the map, which is only a part of the load that moves.
  const loads = (team === undefined && clients?.loads) || []
  const { body: history } = useResponse('GET /api/v1/history', loads.length > 0 ? {} : undefined)
  const hours = history ? fittingHours(history, loads, site) : []
  const now = Date.parse(status.now)
  if (!sites.some(({ name }) => name === site) || lastAffected.current?.length === 0)
    return <MainMessage isHurt={false} heading={`Cannot drain ${what}.`} lead={asked.error ?? 'It has no endpoints.'} />
  const missing = status.unconfirmed.find(({ id }) => id === applied?.id)?.missing ?? []
  const { isRisky, ...effect } = drainHeadline({
    ...chosenPart,
    preview,
    clients,
    percent,
    isInForce: isDrained,
    missing,
  })
  const lostHeadline = {
    heading: `${title} is down: a drain keeps clients away when it returns.`,
    lead: 'Clients without another healthy site return to it anyway.',
  }
  const failure = preview === undefined ? asked.error : error
  const isPending = preview === undefined || (clients === undefined && team === undefined)
  const pending = !isPending ? '' : failure ? `No preview: ${failure}.` : 'Calculating which clients move …'
  // The headline has all about one service.
  const told = new Set(new Set(detours.map((detour) => detour.service)).size === 1 ? describeDetours(detours) : [])
  const all = affected.length === 2 ? 'both' : `all ${affected.length}`
  const name = `${affected.length > 1 && service === '' ? `${all} services at ` : ''}${what}`
  const request = { target, action: 'drain', percent, end, changed } as const
  return (
    <>
      <MainMessage
        isHurt={false}
        isOld={asked.isOld || isOld}
        {...(isSiteLost && !isDrained && !isRisky
          ? lostHeadline
          : { ...effect, lead: `${effect.lead} ${pending}`.trim() })}
      >
        {service === '' && siteShare !== undefined && (
          <p class="lead">
            {title} has {formatPercent(siteShare)} of the traffic of all services now.
          </p>
        )}
        <Warnings texts={preview?.warnings.filter((text) => !told.has(text)) ?? []} class="lead harm" />
        {!isDrained && (
          <DrainActions
            {...request}
            title={
              changed && (preview === undefined || preview.replaced) ? `Change the drain of ${name}` : `Drain ${name}`
            }
            isRisky={isRisky}
            isKnown={!isPending}
            fitsAt={
              !changed && preview?.detours.length === 0 && findOverfilled(loads) ? nextFit(hours, now) : undefined
            }
          />
        )}
        {isDrained && changed?.expiresAt && (
          <div class="actions">
            <OverrideButton {...request} title={`Extend the drain of ${name}`} isLink isExtension />
          </div>
        )}
        {own.length > 0 && <OverrideList status={status} overrides={own} />}
      </MainMessage>
      <div class="wide cols" style={affected.length === 0 ? { display: 'none' } : {}}>
        <div class="stack">
          <AffectedServices
            {...{ site, affected, detours }}
            isDrained={isDrained && percent === 100}
            moves={clients && (clients.services ?? (isOneService ? [clients] : undefined))}
            mark={changeMarkOf(status)}
          />
          <section class="later" aria-busy={isOld}>
            <div class="head">
              <MapTitle services={mapped} value={shown} onChoice={choose}>
                Rerouted clients of
              </MapTitle>
              <Switch legend="Clients" choices={FAMILY_WORDS} value={type} onChoice={setType} />
            </div>
            <WorldMap
              sites={sites}
              colours={colours}
              clients={clients}
              moment="after"
              showsMoves
              dead={findDeadSites(status, clients)}
            />
            <MapNote status={status} clients={clients}>
              {clients
                ? 'Strong colours: rerouted clients, in the colour of their new site. Pale: unchanged.'
                : (failure ?? 'Loading the map …')}
            </MapNote>
          </section>
          {hours.some((full) => full !== undefined) && (
            <section class="last">
              <div class="head">
                <h2>Best time to drain</h2>
                <span class="note">
                  Load of the busiest other site after the drain, by hour (UTC), from the last week
                </span>
              </div>
              <HoursChart hours={hours} now={now} />
            </section>
          )}
        </div>
        <div class="stack">
          <section aria-busy={isOld}>
            <h2>Sites after the drain{team !== undefined && ` of ${shown} alone`}</h2>
            <RoomTable sites={sites} colours={colours} clients={clients} service={shown} isDrained={isDrained} />
          </section>
          <CountryTable clients={clients} colours={colours} isOld={isOld} />
        </div>
      </div>
    </>
  )
}

interface DrainActionsProps extends OverrideOptions {
  /** The heading warns of this drain. */
  readonly isRisky: boolean
  /** Whether there is a preview. The main button offers only a drain that is known to harm nobody. */
  readonly isKnown: boolean
  /** When the other sites will have room, in epoch milliseconds; undefined if they have room now, or if it is unknown. */
  readonly fitsAt: number | undefined
}

/** Buttons to drain now, or at a time when the other sites have room. */
function DrainActions({ fitsAt, isRisky, isKnown, ...request }: DrainActionsProps): JSX.Element {
  return (
    <div class="actions">
      {fitsAt === undefined ? (
        <OverrideButton
          {...request}
          isLink={isRisky || !isKnown}
          label={`${request.title}${isRisky ? ' anyway' : ''}`}
        />
      ) : (
        <>
          <OverrideButton
            {...request}
            from={fitsAt}
            label={`${request.title} at ${formatHourMinute(fitsAt, 60_000)} UTC`}
          />
          <OverrideButton {...request} isLink label="Drain now anyway" />
        </>
      )}
      <span class="faint">You can undo a drain at any time.</span>
    </div>
  )
}
