import type { CauseBody, StatusBody } from '@windrose/api'
import { formatTime } from '@windrose/core'
import type { FleetProblem } from '@windrose/fleet'
import { countAlive } from '@windrose/messages'
import { maxOf } from '@windrose/system'
import { formatList } from '@windrose/text'

type Problem = StatusBody['problems'][number] & Pick<FleetProblem, 'notVoting' | 'about'>
type Facts = Pick<StatusBody, 'incidents' | 'sites' | 'servers' | 'agents'> & { readonly problems: readonly Problem[] }

/**
 * Finds the sites that are lost as a whole: no endpoint is up there, and all servers and agents whose vantage is the site are
 * silent. Each problem is listed under one cause at most.
 */
export function findCauses({ problems, incidents, sites, servers, agents }: Facts): readonly CauseBody[] {
  // Then the cause is here.
  if (servers[0]?.state === 'cut off') return []
  const peers = [
    ...servers.map((server) => ({ ...server, kind: 'server' })),
    ...agents.map((agent) => ({ ...agent, kind: 'agent' })),
  ]
  const siteNames = sites.map(({ name }) => name)
  const taken = new Set<Problem>()
  return sites.flatMap(({ name: site, endpoints }): CauseBody[] => {
    const there = peers.filter(({ vantage }) => vantage === site)
    if (countAlive(endpoints) > 0 || there.some(({ state }) => state !== 'silent')) return []
    const names = there.map(({ name }) => `${site}/${name}`)
    const incident = incidents.find((open) => open.site === site)
    const failedAt = Date.parse(incident?.firstFailureAt ?? incident?.downAt ?? '')
    // Nobody is called lost without a store. The last store is then the evidence, if it has failed together with the endpoints.
    const wentWithSite = ({ kind, level, subject, since }: Problem): boolean =>
      kind === 'stores_lost' &&
      level === 'error' &&
      Math.abs(Date.parse(since) - failedAt) < TOGETHER_MS &&
      seemsStoreOf(site, siteNames, subject, 0)
    const silences = problems.filter((problem) =>
      problem.kind === 'witness_lost' ? names.includes(problem.subject) : names.length > 0 && wentWithSite(problem),
    )
    const isUnseen = problems.some(({ kind, subject }) => kind === 'endpoints_unconfirmed' && subject === site)
    if (silences.length === 0 || (incident === undefined && !isUnseen)) return []
    const lostAt = maxOf(silences.map(({ since }) => Date.parse(since)))
    const follows = ({ kind, subject, about, since, notVoting = [] }: Problem): boolean => {
      const laterMs = Date.parse(since) - lostAt
      switch (kind) {
        case 'witness_lost':
          return names.includes(subject)
        case 'stores_lost':
          return seemsStoreOf(site, siteNames, subject, laterMs)
        case 'endpoints_unconfirmed':
          return laterMs > -TOGETHER_MS && (subject === site || names.some((name) => notVoting.includes(name)))
        case 'service_unhealthy':
        case 'answers_failing':
        case 'service_drained':
          return incident?.services.some((hurt) => about.services?.includes(hurt.service)) === true
        case 'site_full':
          return laterMs > -TOGETHER_MS
        default:
          return false
      }
    }
    const following = problems.filter((problem) => !taken.has(problem) && follows(problem))
    for (const problem of following) taken.add(problem)
    const lost = [
      ...there.map(({ kind, name }) => `${kind} ${site}/${name}`),
      ...following.flatMap(({ kind, subject }) => (kind === 'stores_lost' ? [`store ${subject}`] : [])),
    ]
    return [
      {
        level: following.some(({ level }) => level === 'error') ? 'error' : 'warn',
        kind: 'site_lost',
        subject: site,
        message: `site ${site} is lost, with ${formatList(lost)}`,
        since: formatTime(Math.min(lostAt, incident === undefined ? lostAt : Date.parse(incident.downAt))),
        problems: following.map((problem) => problems.indexOf(problem)),
        incident: incident?.id ?? null,
      },
    ]
  })
}

/**
 * Whether a store seems to stand at a site. The configuration does not say so. Its `label` may, or else the time of its loss: `laterMs`
 * after that of the site's servers and agents.
 */
export function seemsStoreOf(site: string, siteNames: readonly string[], label: string, laterMs: number): boolean {
  const named = siteNames.filter((name) => label.split(/[^a-z0-9]+/i).includes(name))
  return named.length > 0 ? named.includes(site) : Math.abs(laterMs) < TOGETHER_MS
}

/** Timeouts differ: the parts of one site are missed within this time. */
export const TOGETHER_MS = 60_000
