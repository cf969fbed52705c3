import type { ClientsBody, LoadHistoryBody, SiteBody, StatusBody } from '@windrose/api'
import { percent, titlesOf, WEIGHT_HEADINGS } from '@windrose/api'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Answer } from '../client/answer.tsx'
import { useAnswer } from '../client/use-answer.ts'
import { FAMILIES, type ShownFamily, Switch } from '../common/switch.tsx'
import { MapNote } from '../map/map-note.tsx'
import { colourSites } from '../map/site-colours.ts'
import { WorldMap } from '../map/world-map.tsx'
import { markOf } from '../now/now-view.tsx'
import { SiteFacts } from '../now/site-facts.tsx'
import { Chip, LoadBar } from '../now/site-table.tsx'
import { linkTo } from '../route.ts'
import { CountryTable } from '../service/country-table.tsx'
import { fittingHours, nextFit } from '../service/fitting-hours.ts'
import { HoursChart } from '../service/hours-chart.tsx'
import { DrainActions } from './drain-actions.tsx'
import { drainHeadline, overfilled } from './headline.ts'
import { OverrideList } from './override-list.tsx'

interface DrainViewProps {
  readonly status: StatusBody
  readonly asked: URLSearchParams
}

/** Shows the effect of draining a site, with the button to do it. */
export function DrainView({ status, asked }: DrainViewProps): JSX.Element {
  const { sites, services } = status
  const site = asked.get('site') ?? sites[0]?.name ?? ''
  const title = titlesOf(sites)(site)
  const service = asked.get('service') ?? services[0]?.name ?? ''
  const own = [...status.overrides, ...status.planned].filter(({ target }) => target === `site:${site}`)
  const isDrained = status.overrides.some(({ target, action }) => target === `site:${site}` && action === 'drain')
  // If the site is already drained, the map shows the effect of that drain.
  const [type, setType] = useState<ShownFamily>('A')
  const query = new URLSearchParams({ service, type, ...(!isDrained && { drain: site }) })
  // The load changes all the time: it is asked for every minute, and when it becomes known after a start.
  const known = sites.filter(({ load }) => typeof load?.value === 'number').length
  const mark = `${markOf(status)} ${status.now.slice(0, 16)} ${known}`
  const { body: clients, error } = useAnswer<ClientsBody>(`/api/v1/clients?${query}`, mark)
  const colours = colourSites(sites)
  const loads = clients?.loads ?? []
  const { body: history } = useAnswer<LoadHistoryBody>(loads.length > 0 ? '/api/v1/history' : undefined)
  const hours = history ? fittingHours(history, loads, site) : []
  const now = Date.parse(status.now)
  const headline = isDrained
    ? { heading: `${title} is drained.`, lead: 'New users go elsewhere. The map shows who was moved.' }
    : clients === undefined
      ? { heading: `What if ${title} is drained?`, lead: error ?? 'Counting the clients.' }
      : drainHeadline({ site, sites, clients })
  const go = (change: Readonly<Record<string, string>>): void => {
    location.hash = linkTo('drain', { site, service, ...change })
  }
  return (
    <>
      <div class="wide fields">
        <Choice label="Site" value={site} among={sites} onChoice={(name) => go({ site: name })} />
        <Choice label="Service" value={service} among={services} onChoice={(name) => go({ service: name })} />
      </div>
      <Answer isHurt={false} {...headline}>
        {own.length > 0 && <OverrideList status={status} overrides={own} />}
        {own.length === 0 && (
          <DrainActions site={site} title={title} fitsAt={overfilled(loads) ? nextFit(hours, now) : undefined} />
        )}
      </Answer>
      <div class="wide cols">
        <div class="stack">
          <section>
            <div class="head">
              <h2>
                Who {isDrained ? 'was moved' : 'would move'}, service {service}
              </h2>
              <Switch legend="Clients" choices={FAMILIES} value={type} onChoice={setType} />
            </div>
            <WorldMap sites={sites} colours={colours} clients={clients} moment="after" />
            <MapNote status={status} clients={clients}>
              Strong colours: clients that {isDrained ? 'were moved' : 'move'}, in the colour of the site that they go
              to. Pale: nothing changes for them.
            </MapNote>
          </section>
          {hours.some((full) => full !== undefined) && (
            <section class="last">
              <div class="head">
                <h2>When would it fit?</h2>
                <span class="note">The fullest other site without {title}, by hour (UTC), from the last week</span>
              </div>
              <HoursChart hours={hours} now={now} />
            </section>
          )}
        </div>
        <div class="stack">
          <section>
            <h2>Do the others have room?</h2>
            <RoomTable sites={sites} colours={colours} clients={clients} isDrained={isDrained} />
          </section>
          <CountryTable clients={clients} colours={colours} />
          <SiteFacts site={site} isDrained={isDrained} mark={markOf(status)} />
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
      <select value={value} onChange={(event) => onChoice(event.currentTarget.value)}>
        {among.map(({ name, title = name }) => (
          <option key={name} value={name}>
            {name === title ? name : `${name}, ${title}`}
          </option>
        ))}
      </select>
    </label>
  )
}

interface RoomTableProps {
  readonly sites: readonly SiteBody[]
  readonly colours: ReadonlyMap<string, string>
  readonly clients: ClientsBody | undefined
  readonly isDrained: boolean
}

/** The share of clients of each site, before and after, and its load if it is known. */
function RoomTable({ sites, colours, clients, isDrained }: RoomTableProps): JSX.Element {
  const loads = new Map(clients?.loads.map(({ site, after }) => [site, after]))
  const hasLoad = sites.some(({ load }) => load !== null)
  const shareOf = (shares: ClientsBody['before'] | undefined, name: string): string =>
    shares === undefined ? '…' : percent(shares.find(({ site }) => site === name)?.share ?? 0)
  return (
    <table>
      <thead>
        <tr>
          <th>Site</th>
          <th class="n">{clients === undefined ? 'Clients' : WEIGHT_HEADINGS[clients.weighted.by]}</th>
          {hasLoad && <th>{loads.size > 0 ? 'Load now (pale) and then' : 'Load, and its limit'}</th>}
        </tr>
      </thead>
      <tbody>
        {sites.map(({ name, load }) => (
          <tr key={name}>
            <td>
              <Chip colour={colours.get(name)} />
              <b>{name}</b>
            </td>
            <td class="n">
              {shareOf(clients?.weighted.after, name)}
              <small>
                {isDrained ? 'was' : 'now'} {shareOf(clients?.weighted.before, name)}
              </small>
            </td>
            {hasLoad && (
              <td>
                {load && (
                  <LoadBar
                    load={{ ...load, ...(loads.has(name) && { value: loads.get(name)! }) }}
                    colour={colours.get(name)}
                    {...(loads.has(name) && { before: load.value })}
                  />
                )}
              </td>
            )}
          </tr>
        ))}
      </tbody>
    </table>
  )
}
