import type { ClientsBody, SiteBody } from '@windrose/api'
import { isSiteDown, WEIGHT_HEADINGS } from '@windrose/messages'
import { formatPercent } from '@windrose/text'
import type { JSX } from 'preact'
import { useFirstRows, worstFirst } from '../common/first-rows.tsx'
import { MANY_SITES } from '../map/order-sites.ts'
import { Chip, LoadBar } from '../sites/site-table.tsx'

interface RoomTableProps {
  readonly sites: readonly SiteBody[]
  readonly colours: ReadonlyMap<string, string>
  readonly clients: ClientsBody | undefined
  /** The service of `clients`. The load is that of all services. */
  readonly service: string | undefined
  readonly isDrained: boolean
}

/** The share and the load of each site, before and after a drain. Overloaded sites come first, then those down, then those that change most. */
export function RoomTable({ sites, colours, clients, service, isDrained }: RoomTableProps): JSX.Element {
  const loads = new Map(clients?.loads.map(({ site, after }) => [site, after]))
  const hasLoad = sites.some(({ load }) => load !== null)
  const shareOf = (moment: 'before' | 'after', name: string): number =>
    clients?.weighted[moment].find(({ site }) => site === name)?.share ?? 0
  const severity = (site: SiteBody): number => {
    const { name, load } = site
    const used = load === null ? 0 : (loads.get(name) ?? load.value ?? 0) / load.limit
    return used > 1 ? 2 + used : isSiteDown(site) ? 2 : Math.abs(shareOf('after', name) - shareOf('before', name))
  }
  const [shown, more] = useFirstRows(worstFirst(sites, severity), MANY_SITES, 'sites')
  return (
    <>
      <table>
        <thead>
          <tr>
            <th>Site</th>
            <th class="n">
              {clients === undefined ? 'Clients' : WEIGHT_HEADINGS[clients.weighted.by]}
              <small>of {service}</small>
            </th>
            {hasLoad && (
              <th>Load of all services{clients && <small>{loads.size > 0 ? 'now (pale) and after' : 'now'}</small>}</th>
            )}
          </tr>
        </thead>
        <tbody>
          {shown.map((site) => {
            const { name, load } = site
            return (
              <tr key={name}>
                <td class="whole">
                  <Chip colour={isSiteDown(site) ? undefined : colours.get(name)} />
                  <b>{name}</b>
                  {isSiteDown(site) && <small class="harm">down</small>}
                </td>
                <td class="n">
                  {clients === undefined ? '…' : formatPercent(shareOf('after', name))}
                  {clients && (
                    <small>
                      {isDrained ? 'was' : 'now'} {formatPercent(shareOf('before', name))}
                    </small>
                  )}
                </td>
                {hasLoad && (
                  <td>
                    {clients === undefined
                      ? '…'
                      : load && (
                          <LoadBar
                            load={{ ...load, ...(loads.has(name) && { value: loads.get(name)! }) }}
                            colour={colours.get(name)}
                            {...(loads.has(name) && { before: load.value })}
                          />
                        )}
                  </td>
                )}
              </tr>
            )
          })}
        </tbody>
      </table>
      {more}
    </>
  )
}
