import type { StatusBody } from '@windrose/api'
import {
  drainedName,
  drainHeadline,
  findOverfilled,
  formatHourMinute,
  isSiteLostIn,
  ongoingServices,
  titlesOf,
} from '@windrose/messages'
import { formatPercent, listCoveringTargets, parseOverrideTarget, percentInForce, readPercent } from '@windrose/text'
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { changeMarkOf, useResponse } from '../client/use-response.ts'
import { MainMessage } from '../common/main-message.tsx'
import { FAMILY_WORDS, type ShownFamily, Switch } from '../common/switch.tsx'
import { MapNote, MapTitle } from '../map/map-captions.tsx'
import { findDeadSites } from '../map/map-colours.ts'
import { colourSites } from '../map/site-colours.ts'
import { WorldMap } from '../map/world-map.tsx'
import { linkTo } from '../route.ts'
import { siteShares } from '../sites/site-shares.ts'
import { AffectedServices } from './affected-services.tsx'
import { CountryTable } from './country-table.tsx'
import { fittingHours, nextFit } from './fitting-hours.ts'
import { OverrideButton, type OverrideOptions, usePreview } from './override-dialog.tsx'
import { OverrideList } from './override-list.tsx'
import { useRights } from './rights.ts'
import { RoomTable } from './room-table.tsx'

interface DrainViewProps {
  readonly status: StatusBody
  readonly asked: URLSearchParams
}

/** Shows the effect of draining a site, or one service at a site, with the button that does exactly that. */
export function DrainView({ status, asked }: DrainViewProps): JSX.Element {
  const { services } = status
  const { teams, mayDrainAt, mayDrainAll, mayOverride } = useRights(status)
  const sites = status.sites.filter(({ name }) => mayDrainAt(name))
  const linkedSite = asked.get('site')
  const site = linkedSite !== null && mayDrainAt(linkedSite) ? linkedSite : (sites[0]?.name ?? '')
  const all = mayDrainAll ? [{ name: '', title: 'All services' }] : []
  const groups = teams?.map((team) => ({ name: `team:${team}`, title: `All services of ${team}` })) ?? all
  const own = services.filter(({ name }) => mayOverride(name))
  const wanted = asked.get('service') ?? ''
  /** Empty for all services, and `team:NAME` for those of a team. */
  const service =
    mayOverride(wanted) || groups.some(({ name }) => name === wanted) ? wanted : ([...groups, ...own][0]?.name ?? '')
  const linked = asked.get('share') ?? ''
  // The preview and its button follow each key. The address follows only when the field is left.
  const [typed, type] = useState<string>()
  useEffect(() => type(undefined), [linked, site, service])
  const inForce = percentInForce(status.overrides.filter(covering(status, site, service)))
  const share = typed ?? (linked || `${inForce ?? 100}`)
  const percent = readPercent(`${share}%`)
  const go = (change: Readonly<Record<string, string>>): void => {
    location.hash = linkTo('drain', { site, service, share: linked, ...change })
  }
  if (sites.length === 0) return <MainMessage isHurt={false} heading="There are no sites to drain." lead="" />
  return (
    <>
      <div class="wide fields">
        <Choice label="Site" value={site} among={sites} onChoice={(name) => go({ site: name })} />
        <Choice
          label="Service"
          value={service}
          among={[...groups, ...own]}
          onChoice={(name) => go({ service: name })}
        />
        <label>
          Clients to move, in %
          <input
            type="number"
            min={1}
            max={100}
            value={share}
            onInput={(event) => type(event.currentTarget.value)}
            onChange={(event) => go({ share: event.currentTarget.value })}
          />
        </label>
      </div>
      {percent === undefined ? (
        <MainMessage isHurt={false} heading="Cannot preview this share." lead="Enter a whole number from 1 to 100." />
      ) : (
        <DrainPreview key={`${site} ${service}`} {...{ status, site, service, percent, inForce }} />
      )}
    </>
  )
}

interface DrainPreviewProps {
  readonly status: StatusBody
  readonly site: string
  readonly service: string
  /** The share of the site's clients to move, 1 to 100. */
  readonly percent: number
  /** The share that is drained already. */
  readonly inForce: number | undefined
}

/** Whether an override takes all that is chosen. For `team:NAME`, the id of the pool is the target of the team. */
function covering({ services }: StatusBody, site: string, service: string): (other: { target: string }) => boolean {
  const targets = listCoveringTargets(site, service, services.find(({ name }) => name === service)?.team)
  return ({ target }) => targets.includes(target)
}

function DrainPreview({ status, site, service, percent: wanted, inForce }: DrainPreviewProps): JSX.Element {
  const { sites, services, overrides, planned } = status
  const team = /^team:(.*)/.exec(service)?.[1]
  const isOneService = service !== '' && team === undefined
  const target = service === '' ? `site:${site}` : `${service}/${site}`
  const title = titlesOf(sites)(site)
  const chosenPart = { site, sites, service: isOneService ? service : undefined, team }
  const what = drainedName(chosenPart)
  const covers = covering(status, site, service)
  const own = [...overrides, ...planned].filter((override) =>
    isOneService ? covers(override) : parseOverrideTarget(override.target).site === site,
  )
  // A smaller share does not replace a full drain of somebody else.
  const percent = inForce === 100 ? 100 : wanted
  const isDrained = inForce === percent
  const { body: preview, error: refusal, isOld: isPreviewOld } = usePreview(target, 'drain', changeMarkOf(status))
  const affected = preview?.affected.services ?? []
  // The tables show the present, and a booking may strand a service only later.
  const stranded =
    preview?.stranded.filter((name) =>
      preview.detours.some((detour) => detour.service === name && detour.from === undefined),
    ) ?? []
  // The map has one service at a time: at first the largest one that the drain affects.
  const [chosen, choose] = useState<string>()
  const mapped = services.filter(({ name }) => (isOneService ? name === service : affected.includes(name)))
  const shown = chosen ?? [...mapped].sort((a, b) => b.endpoints.total - a.endpoints.total)[0]?.name
  const [type, setType] = useState<ShownFamily>('A')
  const scope = service !== '' ? ({ only: 'service' } as const) : ({ services: 'all' } as const)
  const drain = { drain: percent < 100 ? `${site}=${percent}%` : site, ...scope }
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
    preview && shown ? { service: shown, type, ...drain } : undefined,
    `${changeMarkOf(status)} ${status.now.slice(0, 16)} ${known}`,
  )
  const colours = colourSites(sites)
  // For a team, the prediction is that of the service on the map, which is only a part of the load that moves.
  const loads = (team === undefined && clients?.loads) || []
  const { body: history } = useResponse('GET /api/v1/history', loads.length > 0 ? {} : undefined)
  const hours = history ? fittingHours(history, loads, site) : []
  const now = Date.parse(status.now)
  if (preview === undefined || affected.length === 0) {
    const lead = refusal ?? (preview ? 'It has no endpoints.' : 'Loading …')
    return (
      <MainMessage
        isHurt={false}
        heading={`${refusal || preview ? 'Cannot drain' : 'Preview: drain'} ${what}.`}
        lead={lead}
      />
    )
  }
  const isSiteLost = status.incidents.some((incident) => incident.site === site && isSiteLostIn(incident, status))
  const lacking = status.unconfirmed.filter(
    (change) => isDrained && !change.isEnded && change.action === 'drain' && covers(change),
  )
  const missing = [...new Set(lacking.flatMap((change) => change.missing))]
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
  const pending = clients === undefined && team === undefined ? (error ?? 'Calculating which clients move …') : ''
  const failed = status.incidents.filter((incident) => incident.site === site).flatMap(ongoingServices)
  const all = affected.length === 2 ? 'both' : `all ${affected.length}`
  return (
    <>
      <MainMessage
        isHurt={false}
        isOld={isPreviewOld || isOld}
        {...(isSiteLost && !isDrained && !isRisky
          ? lostHeadline
          : { ...effect, lead: `${effect.lead} ${pending}`.trim() })}
      >
        {service === '' && siteShare !== undefined && (
          <p class="lead">
            {title} has {formatPercent(siteShare)} of the traffic of all services now.
          </p>
        )}
        {preview.warnings.slice(0, 5).map((text) => (
          <p key={text} class="lead harm">
            Warning{percent < 100 && ' for a full drain'}: {text}
          </p>
        ))}
        {!isDrained && (
          <DrainActions
            target={target}
            title={`Drain ${affected.length > 1 && service === '' ? `${all} services at ` : ''}${what}`}
            isLasting={isSiteLost || affected.every((name) => failed.some((hurt) => hurt.service === name))}
            percent={percent}
            isRisky={isRisky}
            fitsAt={preview.detours.length === 0 && findOverfilled(loads) ? nextFit(hours, now) : undefined}
          />
        )}
        {own.length > 0 && <OverrideList status={status} overrides={own} />}
      </MainMessage>
      <div class="wide cols">
        <div class="stack">
          <AffectedServices
            {...{ site, affected, stranded }}
            isDrained={inForce === 100}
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
                : (error ?? 'Loading the map …')}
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

interface ChoiceProps {
  readonly label: string
  readonly value: string
  readonly among: readonly { readonly name: string; readonly title?: string }[]
  readonly onChoice: (name: string) => void
}

function Choice({ label, value, among, onChoice }: ChoiceProps): JSX.Element {
  return (
    <label>
      {label}
      <select name={label.toLowerCase()} value={value} onChange={(event) => onChoice(event.currentTarget.value)}>
        {among.map(({ name, title = name }) => (
          <option key={name} value={name}>
            {name === title || /^(team:|$)/.test(name) ? title : `${name}, ${title}`}
          </option>
        ))}
      </select>
    </label>
  )
}

interface DrainActionsProps extends Pick<OverrideOptions, 'target' | 'title' | 'isLasting' | 'percent'> {
  /** The heading warns of this drain, so no main button offers it. */
  readonly isRisky: boolean
  /** When the other sites will have room, in epoch milliseconds; undefined if they have room now, or if it is unknown. */
  readonly fitsAt: number | undefined
}

/** Buttons to drain now, or at a time when the other sites have room. */
function DrainActions({ fitsAt, isRisky, ...options }: DrainActionsProps): JSX.Element {
  const request = { ...options, action: 'drain' } as const
  return (
    <div class="actions">
      {fitsAt === undefined ? (
        <OverrideButton {...request} isLink={isRisky} label={`${options.title}${isRisky ? ' anyway' : ''}`} />
      ) : (
        <>
          <OverrideButton
            {...request}
            from={fitsAt}
            label={`${options.title} at ${formatHourMinute(fitsAt, 60_000)} UTC`}
          />
          <OverrideButton {...request} isLink label="Drain now anyway" />
        </>
      )}
      <span class="faint">You can undo a drain at any time.</span>
    </div>
  )
}

interface HoursChartProps {
  /** The use in each hour of the day; 1 is the limit. */
  readonly hours: readonly (number | undefined)[]
  readonly now: number
}

/** Shows when the other sites would have room: a bar for each hour, and a line for the limit. */
function HoursChart({ hours, now }: HoursChartProps): JSX.Element {
  const present = new Date(now).getUTCHours()
  return (
    <ol class="hours">
      {hours.map((full, hour) => {
        const name = `${String(hour).padStart(2, '0')}:00`
        const text = full === undefined ? 'no data' : `${formatPercent(full)} of its limit`
        return (
          <li
            key={name}
            class={`${(full ?? 0) > 1 ? 'over' : ''} ${hour === present ? 'present' : ''}`}
            title={`${name}: ${text}`}
          >
            <i style={{ '--v': String(Math.min(full ?? 0, 1.25)) }} />
            <span class={hour % 6 === 0 ? '' : 'hidden'}>
              {name}
              <span class="hidden">: {text}</span>
            </span>
          </li>
        )
      })}
    </ol>
  )
}
