import type { SiteBody, StatusBody } from '@windrose/api'
import { formatPassiveCount, isSiteDown, shownCounts } from '@windrose/messages'
import { formatCount, formatNumber, formatPercent, formatRoughDuration, formatWholePercent } from '@windrose/text'
import type { JSX } from 'preact'
import { changeMarkOf, useResponse } from '../client/use-response.ts'
import { useFirstRows } from '../common/first-rows.tsx'
import { MANY_SITES, orderSites } from '../map/order-sites.ts'
import { linkTo } from '../route.ts'
import { siteShares, type TrafficShares } from './site-shares.ts'

interface SiteTableProps {
  readonly status: StatusBody
  readonly colours: ReadonlyMap<string, string>
  readonly downSince: ReadonlyMap<string, number>
  readonly onPoint: (site: string | undefined) => void
}

/** The state, traffic and load of each site. If there are many sites, each is a single line. */
export function SiteTable({ status, colours, downSince, onPoint }: SiteTableProps): JSX.Element {
  // Traffic changes without an event, so it is requested every ten seconds.
  const { body, error, isOld } = useResponse(
    'GET /api/v1/traffic',
    { limit: 1 },
    `${changeMarkOf(status)} ${status.now.slice(0, 18)}`,
  )
  const failedAt = Math.min(...status.incidents.map(({ firstFailureAt }) => Date.parse(firstFailureAt)))
  const shares = body && { now: siteShares(body.series), before: siteShares(body.series, failedAt) }
  const sites = orderSites(status.sites, shares?.now).filter(
    ({ endpoints }) => status.team === undefined || endpoints.total > 0,
  )
  const isDense = sites.length > MANY_SITES
  const hasLoad = sites.some(({ load }) => load !== null)
  const troubled = sites.filter(({ endpoints }) => shownCounts(endpoints).down + endpoints.drained > 0).length
  const [shown, more] = useFirstRows(sites, Math.max(MANY_SITES + 2, troubled), 'sites')
  return (
    <section aria-busy={isOld}>
      <h2>Sites</h2>
      <table class={isDense ? 'dense' : ''} onPointerLeave={() => onPoint(undefined)}>
        <thead>
          <tr>
            <th>Site</th>
            <th class="n">Traffic</th>
            {hasLoad && <th>Load and limit</th>}
            {hasLoad && isDense && <th class="n">Used</th>}
          </tr>
        </thead>
        <tbody>
          {shown.map((site) => (
            <tr key={site.name} onPointerEnter={() => onPoint(site.name)}>
              <td>
                <Chip colour={isSiteDown(site) ? undefined : colours.get(site.name)} />
                <a class="row" href={linkTo('drain', { site: site.name })}>
                  {site.name}
                </a>
                {site.title !== site.name && <span class="faint"> {site.title}</span>}{' '}
                {!(isDense && shownCounts(site.endpoints).down + site.endpoints.drained === 0) && (
                  <SiteState site={site} status={status} since={downSince.get(site.name)} />
                )}
              </td>
              <ShareCell shares={shares} site={site.name} />
              {hasLoad && (
                <td>
                  {site.load === null ? (
                    <span class="faint">no capacity set</span>
                  ) : (
                    <LoadBar load={site.load} colour={colours.get(site.name)} isBare={isDense} />
                  )}
                </td>
              )}
              {hasLoad && isDense && <td class="n">{describeUse(site)}</td>}
            </tr>
          ))}
        </tbody>
      </table>
      {more}
      <p class="note">Traffic: {error ?? 'the share of the answers for all services in the last minute'}.</p>
    </section>
  )
}

/** A field in the colour of a site; hollow if the site is down. */
export function Chip({ colour }: { readonly colour: string | undefined }): JSX.Element {
  return <i class={colour === undefined ? 'chip off' : 'chip'} style={{ '--c': colour ?? 'transparent' }} />
}

interface SiteStateProps {
  readonly site: SiteBody
  readonly status: StatusBody
  readonly since: number | undefined
}

function describeUse({ load }: SiteBody): string {
  return load?.value == null ? '' : formatWholePercent(load.value / load.limit)
}

function SiteState({ site, status, since }: SiteStateProps): JSX.Element {
  const { total, up, down, flapping, drained } = shownCounts(site.endpoints)
  if (isSiteDown(site)) {
    return (
      <small class="harm whole">
        down{since === undefined ? '' : ` for ${formatRoughDuration(Date.parse(status.now) - since)}`}
      </small>
    )
  }
  if (total > 0 && drained === total) return <small>drained</small>
  if (up === total) return <small>{formatCount(total, 'endpoint')} up</small>
  return (
    <small class={down > 0 ? 'harm' : ''}>
      {up} of {total} up{formatPassiveCount(site.endpoints)}
      {flapping > 0 && `, ${flapping} flapping`}
    </small>
  )
}

interface ShareCellProps {
  /** `before` is from before the present outage. */
  readonly shares: Record<'before' | 'now', TrafficShares> | undefined
  readonly site: string
}

function ShareCell({ shares, site }: ShareCellProps): JSX.Element {
  if (!shares?.now.size) return <td class="n faint">{shares ? 'none' : '…'}</td>
  const after = shares.now.get(site) ?? 0
  const before = shares.before.get(site) ?? after
  return (
    <td class="n">
      {formatPercent(after)}
      {Math.abs(before - after) >= 0.01 && <small>was {formatPercent(before)}</small>}
    </td>
  )
}

interface LoadBarProps {
  readonly load: NonNullable<SiteBody['load']>
  readonly colour: string | undefined
  /** The load at another time, shown as a paler bar. */
  readonly before?: number | null
  /** Without numbers. */
  readonly isBare?: boolean
}

/** A bar for the load; its line marks the load above which clients go elsewhere. */
export function LoadBar({
  load: { value, limit, unit, excess },
  colour,
  before,
  isBare = false,
}: LoadBarProps): JSX.Element {
  if (value === null) return <span class="faint">unknown</span>
  const isOver = value > limit
  // In a preview, and when the load does not move.
  const isFull = isOver && (excess > 0 || before !== undefined)
  const bar = (value: number): { '--v': string; '--c': string } => ({
    '--v': String(value / limit),
    '--c': colour ?? '',
  })
  return (
    <>
      {before != null && <i class="load was" style={bar(before)} />}
      <i class="load" style={bar(value)} />
      <small class={isBare ? 'hidden' : isFull ? 'harm' : ''}>
        {formatNumber(value)} of {formatNumber(limit)}
        {unit === 'queries' ? '/s' : ` ${unit}`}
        {isOver && (isFull ? ': over capacity' : ': spilling over')}
      </small>
    </>
  )
}
