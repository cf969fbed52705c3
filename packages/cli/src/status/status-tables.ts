import { formatBuild, type OverridesBody, type SiteBody, type StatusBody } from '@windrose/api'
import { countAlive, formatAction, formatPassiveCount, isSiteDown } from '@windrose/messages'
import { formatAgeBetween, formatColumns, paint } from '@windrose/terminal'
import { formatSpan, formatWholePercent } from '@windrose/text'
import { formatUtcTime } from '../times.ts'

/** Tables of the servers, agents and stores; empty if this server has no store. `unwell` leaves out the tables without a fault. */
export function fleetTables({ servers, agents, stores, now }: StatusBody, which: 'all' | 'unwell'): readonly string[] {
  if (stores.length === 0) return []
  const silent = stores.some(({ up }) => up) ? paint('red', 'unreachable') : paint('yellow', 'unknown')
  const stateText = (state: StatusBody['agents'][number]['state']): string =>
    state === 'silent' ? silent : paint(state === 'voting' ? 'green' : 'yellow', state)
  const serverRows = servers.map(({ revision, answersAlike, queriesPerSecond, ...server }, index) => [
    `${server.vantage}/${server.name}`,
    stateText(server.state),
    index === 0 ? 'this server' : formatLastHeard(server.heardSecondsAgo),
    answersAlike === null ? '-' : answersAlike ? 'yes' : paint('red', 'no'),
    rateText(queriesPerSecond?.answered),
    queriesPerSecond?.lost ? paint('red', number(queriesPerSecond.lost)) : rateText(queriesPerSecond?.lost),
    revision,
    formatBuild(server),
  ])
  const agentRows = agents.map((agent) => [
    `${agent.vantage}/${agent.name}`,
    stateText(agent.state),
    formatLastHeard(agent.heardSecondsAgo),
    String(agent.targets),
    String(agent.skipped ?? '-'),
    String(agent.disagreesOn.length + agent.disagreesOnMore),
    formatBuild(agent),
  ])
  const storeRows = stores.map(({ store, up, since, reason }) => [
    store,
    up ? paint('green', 'up') : paint('red', 'down'),
    formatAgeBetween(since, now),
    reason,
  ])
  const isAll = which === 'all'
  const showsServers =
    isAll ||
    servers.some(
      (server) => server.state !== 'voting' || server.answersAlike === false || server.queriesPerSecond?.lost,
    )
  const showsAgents = agents.some(({ state }) => isAll || state !== 'voting')
  const showsStores = isAll || stores.some(({ up, reason }) => !up || reason !== '')
  return [
    showsServers &&
      formatColumns(['SERVER', 'STATE', 'LAST SEEN', 'IN SYNC', 'QPS', 'DROPPED/S', 'REVISION', 'VERSION'], serverRows),
    showsAgents &&
      formatColumns(['AGENT', 'STATE', 'LAST SEEN', 'TARGETS', 'SKIPPED', 'DISAGREEMENTS', 'VERSION'], agentRows),
    showsStores && formatColumns(['STORE', 'STATE', 'SINCE', ''], storeRows),
  ].filter((text) => text !== false)
}

function rateText(rate: number | null | undefined): string {
  return rate == null ? '-' : number(rate)
}

function formatLastHeard(secondsAgo: number | null): string {
  if (secondsAgo === null) return '-'
  return secondsAgo < 3600 ? `${secondsAgo.toFixed(1)} s ago` : `${formatSpan(secondsAgo * 1000)} ago`
}

/** The health of each site that has endpoints, the worst first; empty if there are none. */
export function siteTable(sites: readonly SiteBody[]): readonly string[] {
  const rows = sites
    .filter(({ endpoints }) => endpoints.total > 0)
    .sort((a, b) => countAlive(a.endpoints) / a.endpoints.total - countAlive(b.endpoints) / b.endpoints.total)
    .map(({ name, endpoints }) => [
      name,
      siteState(endpoints),
      `${endpoints.up} of ${endpoints.total}${formatPassiveCount(endpoints)}`,
    ])
  return rows.length === 0 ? [] : [formatColumns(['SITE', 'STATUS', 'ENDPOINTS UP'], rows)]
}

function siteState(endpoints: SiteBody['endpoints']): string {
  const { total, up, unknown, drained } = endpoints
  const drain = drained === 0 ? '' : paint('yellow', drained === total ? ', drained' : ', partly drained')
  if (countAlive(endpoints) === total) return paint('green', up === 0 ? 'passive' : 'up') + drain
  if (isSiteDown({ endpoints })) return paint('red', 'down') + drain
  return paint('yellow', unknown === total ? 'unknown' : 'degraded') + drain
}

/** A table of the sites with a capacity; empty if there are none. */
export function loadTable(sites: readonly SiteBody[]): readonly string[] {
  const rows = sites.flatMap(({ name, capacity, load }) => {
    if (load === null || capacity === null) return []
    const { value, unit, source, limit, ageSeconds, problem, excess, keeps } = load
    const notes = [
      ...(excess > 0
        ? [paint('red', limit > 0 ? `${Math.ceil((excess / limit) * 100)} % over the limit` : 'over the limit')]
        : []),
      ...(keeps < 1 ? [paint('yellow', `keeps ${formatWholePercent(keeps)} of its clients`)] : []),
      ...(problem === null ? [] : [paint('yellow', problem)]),
    ]
    const age = source === 'last' && ageSeconds !== null ? `, ${Math.round(ageSeconds)} s ago` : ''
    return [
      [
        name,
        value === null ? '?' : number(value),
        number(limit),
        number(capacity),
        unit,
        `${source}${age}`,
        notes.join('; '),
      ],
    ]
  })
  return rows.length === 0 ? [] : [formatColumns(['SITE', 'LOAD', 'LIMIT', 'CAPACITY', 'UNIT', 'SOURCE', ''], rows)]
}

function number(value: number): string {
  return value >= 100 ? value.toFixed(0) : String(Number(value.toPrecision(3)))
}

/** A table of overrides for `status` and `override list`; `heading` is the title of the first column. */
export function formatOverrideTable(heading: string, overrides: OverridesBody['overrides']): string {
  const rows = overrides.map(({ id, target, author, startsAt, expiresAt, reason, outage, ...what }) => [
    id,
    target,
    formatAction(what),
    author,
    formatUtcTime(startsAt),
    expiresAt === null ? 'until cleared' : formatUtcTime(expiresAt),
    outage === undefined ? reason : `${reason} (announced outage of ${outage.join(', ')})`,
  ])
  return formatColumns([heading, 'TARGET', 'ACTION', 'AUTHOR', 'START', 'END', 'REASON'], rows)
}
