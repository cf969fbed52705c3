import type { OverridesBody, SiteBody, StatusBody } from '@windrose/api'
import { printBuild } from '@windrose/api'
import { age, paint, table } from '../output.ts'

/** Tables of the servers, agents and stores; empty if this server has no store. */
export function fleetTables({ servers, agents, stores, now }: StatusBody): readonly string[] {
  if (stores.length === 0) return []
  const serverRows = servers.map(({ revision, answersAlike, queriesPerSecond, ...server }, index) => [
    `${server.vantage}/${server.name}`,
    stateText(server.state),
    index === 0 ? 'this server' : heardText(server.heardSecondsAgo),
    answersAlike === null ? '-' : answersAlike ? 'yes' : paint('red', 'no'),
    rateText(queriesPerSecond?.answered),
    queriesPerSecond?.lost ? paint('red', number(queriesPerSecond.lost)) : rateText(queriesPerSecond?.lost),
    revision,
    printBuild(server),
  ])
  const agentRows = agents.map((agent) => [
    `${agent.vantage}/${agent.name}`,
    stateText(agent.state),
    heardText(agent.heardSecondsAgo),
    String(agent.targets),
    String(agent.skipped ?? '-'),
    String(agent.disagreesOn.length + agent.disagreesOnMore),
    printBuild(agent),
  ])
  const storeRows = stores.map(({ store, up, since, reason }) => [
    store,
    up ? paint('green', 'up') : paint('red', 'lost'),
    age(since, now),
    reason,
  ])
  return [
    table(['SERVER', 'STATE', 'HEARD', 'ALIKE', 'ANSWERED/S', 'LOST/S', 'REVISION', 'VERSION'], serverRows),
    ...(agents.length === 0
      ? []
      : [table(['AGENT', 'STATE', 'HEARD', 'TARGETS', 'SKIPPED', 'DISAGREES', 'VERSION'], agentRows)]),
    table(['STORE', 'STATE', 'SINCE', ''], storeRows),
  ]
}

function rateText(rate: number | null | undefined): string {
  return rate == null ? '-' : number(rate)
}

function stateText(state: StatusBody['agents'][number]['state']): string {
  return paint(state === 'voting' ? 'green' : state === 'silent' ? 'red' : 'yellow', state)
}

function heardText(secondsAgo: number | null): string {
  return secondsAgo === null ? '-' : `${secondsAgo.toFixed(1)} s ago`
}

/** A table of the sites with a capacity; empty if there are none. */
export function siteTable(sites: readonly SiteBody[]): readonly string[] {
  const rows = sites.flatMap(({ name, capacity, load }) => {
    if (load === null || capacity === null) return []
    const { value, unit, source, limit, ageSeconds, problem, excess, keeps } = load
    const notes = [
      ...(excess > 0 ? [paint('red', `${number(excess)} too much`)] : []),
      ...(keeps < 1 ? [paint('yellow', `keeps ${Math.round(keeps * 100)} % of its clients`)] : []),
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
  return rows.length === 0 ? [] : [table(['SITE', 'LOAD', 'LIMIT', 'CAPACITY', 'UNIT', 'SOURCE', ''], rows)]
}

function number(value: number): string {
  return value >= 100 ? value.toFixed(0) : String(Number(value.toPrecision(3)))
}

/** A table of overrides for `status` and `override list`; `heading` is the title of the first column. */
export function overrideTable(heading: string, overrides: OverridesBody['overrides']): string {
  const rows = overrides.map(({ id, target, action, author, createdAt, startsAt, expiresAt, reason }) => [
    id,
    target,
    action,
    author,
    startsAt === createdAt ? 'when made' : startsAt,
    expiresAt ?? 'until cleared',
    reason,
  ])
  return table([heading, 'TARGET', 'ACTION', 'AUTHOR', 'BEGINS', 'ENDS', 'REASON'], rows)
}
