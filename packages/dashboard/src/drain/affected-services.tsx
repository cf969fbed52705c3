import type { ClientsBody, PreviewBody } from '@windrose/api'
import { formatClock, formatExtent, stagesOf } from '@windrose/messages'
import { formatCount, formatList, formatPercent, formatRoughDuration } from '@windrose/text'
import type { JSX } from 'preact'
import { useResponse } from '../client/use-response.ts'
import { useFirstRows, worstFirst } from '../common/first-rows.tsx'
import { linkTo } from '../route.ts'

interface AffectedServicesProps {
  readonly site: string
  /** The services that the drain covers. */
  readonly affected: PreviewBody['affected']['services']
  readonly detours: PreviewBody['detours']
  readonly isDrained: boolean
  /** Undefined until they are computed. */
  readonly moves: ClientsBody['services'] | undefined
  /** Changes when endpoints change. */
  readonly mark: string
}

/** Every service that a drain covers, with the share that moves and the sites that it has left, and when the site was last down. */
export function AffectedServices({
  site,
  affected,
  detours,
  isDrained,
  moves,
  mark,
}: AffectedServicesProps): JSX.Element {
  const { body: all, isOld } = useResponse('GET /api/v1/services', {}, mark)
  const { body: past } = useResponse('GET /api/v1/incidents', { limit: 100 }, mark)
  const last = past?.incidents.find((incident) => incident.site === site)
  const moveOf = new Map(moves?.map((moved) => [moved.service, moved]))
  const stranded = new Set(detours.flatMap(({ service, family }) => (family === 'ipv4' ? service : [])))
  const rows = affected.map((service) => {
    const pools = all?.services.find((listed) => listed.service === service)?.sites
    const others = pools?.flatMap((pool) => (pool.site !== site && pool.up > 0 ? pool.site : []))
    return {
      service,
      move: moveOf.get(service),
      own: pools?.find((pool) => pool.site === site),
      others,
      isStranded: stranded.has(service),
    }
  })
  const sorted = worstFirst(rows, ({ isStranded, others, own, move }) =>
    isStranded || others?.length === 0 ? 3 : own?.down ? 2 : (move?.weighted.moved ?? 0),
  )
  const [shown, more] = useFirstRows(sorted, Math.max(15, stranded.size), 'services')
  return (
    <section class="first" aria-busy={isOld}>
      <h2>{formatCount(affected.length, 'affected service')}</h2>
      <table class="dense affected">
        <thead>
          <tr>
            <th>Service</th>
            <th>At {site}</th>
            {moves && <th>Clients that move</th>}
            <th>Other healthy sites</th>
          </tr>
        </thead>
        <tbody>
          {shown.map(({ service, move, own, others, isStranded }) => (
            <tr key={service}>
              <td>
                <a class="row" href={linkTo('service', { name: service })}>
                  {service}
                </a>
              </td>
              <td class={own?.down ? 'harm' : ''}>
                {own && (isDrained && own.down < own.endpoints ? 'drained' : `${own.up} of ${own.endpoints} up`)}
              </td>
              {moves && <td>{move && describeMove(move)}</td>}
              <td class={isStranded || others?.length === 0 ? 'harm' : ''}>
                {others?.length === 0 ? 'none' : isStranded ? 'none for some clients' : formatList(others ?? [], 3)}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {more}
      {moves?.some(({ weighted }) => weighted.by !== 'queries') && (
        <p class="note">Shares of recent queries, or estimates (~) for a service with too few.</p>
      )}
      {last && (
        <p class="note">
          Last incident: {site} {formatExtent(stagesOf(last)[0], 'went')} at {formatClock(last.downAt)}
          {last.upAt !== null &&
            !last.isEndUnknown &&
            `, for ${formatRoughDuration(Date.parse(last.upAt) - Date.parse(last.downAt))}`}
          .
        </p>
      )}
    </section>
  )
}

/** A site without recent queries may still have client networks. */
function describeMove({ weighted, moves }: Pick<ClientsBody, 'weighted' | 'moves'>): string {
  const targetsOf = (some: typeof moves): string => formatList([...new Set(some.map(({ to }) => to ?? 'nowhere'))], 3)
  if (weighted.moved > 0)
    return `${weighted.by === 'queries' ? '' : '~'}${formatPercent(weighted.moved)} to ${targetsOf(weighted.moves)}`
  const networks = moves.reduce((sum, { share }) => sum + share, 0)
  return networks === 0 ? 'none' : `${formatPercent(networks)} of networks to ${targetsOf(moves)}`
}
