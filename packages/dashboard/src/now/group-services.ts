import type { ServicesBody, StatusBody } from '@windrose/api'
import { countAlive, failingNotes, shownCounts } from '@windrose/messages'
import { listHarms, type UserHarm } from '../incident/harms.ts'
import { rolesOf, type SiteRoles } from '../service/site-roles.ts'

type Listed = ServicesBody['services'][number]

/** How a service is served now. */
export interface ServiceState extends Omit<SiteRoles, 'flapping'> {
  /** An index into `SERVICE_STATES`. */
  readonly state: number
  /** The sites without an endpoint in service. */
  readonly missing: readonly string[]
  /** Whether its policy is a failover, and it has no site left to fail over to. */
  readonly lacksFallback: boolean
  /** What users lack; empty if all have a healthy address. */
  readonly harm: string
}

/** Services in the same situation, with the sums of their endpoints. */
export interface ServiceGroup extends ServiceState {
  readonly members: Listed[]
  readonly endpoints: Record<'up' | 'passive' | 'down' | 'total', number>
}

/** The states of a service, the worst first. */
export const SERVICE_STATES = [
  'Users may get errors',
  'A site is out of service',
  'Some endpoints are not up',
  'Healthy',
] as const

/** The number of services up to which each has a row of its own. */
export const FEW_SERVICES = 8

/** The rows of the table of services, the worst first. */
export function groupServices(
  listed: readonly Listed[],
  { services, problems, notes }: Pick<StatusBody, 'services' | 'problems' | 'notes'>,
): readonly ServiceGroup[] {
  const known = new Map(services.map((service) => [service.name, service]))
  const failing = new Map(
    failingNotes({ notes })
      .map(({ service, kind }) => [service, kind] as const)
      .reverse(),
  )
  const harms = listHarms(problems)
  const groups = new Map<string, ServiceGroup>()
  for (const entry of listed) {
    // After a reload, the list may be older than the status.
    const service = known.get(entry.service)
    if (service === undefined) continue
    const situation = situationOf(entry, service, harms, failing.get(entry.service))
    const key = listed.length <= FEW_SERVICES ? entry.service : JSON.stringify(situation)
    const group = groups.get(key) ?? { ...situation, members: [], endpoints: { up: 0, passive: 0, down: 0, total: 0 } }
    groups.set(key, group)
    group.members.push(entry)
    for (const count of ['up', 'passive', 'down', 'total'] as const)
      group.endpoints[count] += shownCounts(service.endpoints)[count] ?? 0
  }
  for (const { members } of groups.values()) members.sort((a, b) => a.service.localeCompare(b.service))
  return [...groups.values()].sort((a, b) => a.state - b.state)
}

function situationOf(
  { sites }: Listed,
  { name, policy, endpoints }: StatusBody['services'][number],
  harms: readonly UserHarm[],
  noted: string | undefined,
): ServiceState {
  const { serving, fallbacks, flapping } = rolesOf(sites)
  const out = sites.filter((pool) => countAlive(pool) === 0 || pool.isAvoided || flapping.includes(pool.site))
  const missing = out.flatMap(({ site }) => (serving.includes(site) ? [] : site))
  const own = harms.filter(({ service }) => service === name)
  const unserved = own.flatMap(({ kind, subject }) => (kind === 'service_unhealthy' ? subject : []))
  let harm = ''
  if (endpoints.up === 0 && endpoints.unknown > 0) harm = 'health unknown'
  else if (endpoints.up === 0 && countAlive(endpoints) > 0) harm = 'no active endpoint'
  else if (serving.length < sites.length && sites.every(({ up }) => up === 0))
    harm = endpoints.up > 0 ? 'only drained endpoints' : 'no healthy endpoint'
  else if (unserved.length > 0) harm = `no healthy address for ${unserved.join(', ')}`
  else if (own.some(({ kind }) => kind === 'requests_failing')) harm = 'some requests fail'
  else if (noted === 'unreliable') harm = 'has unreliable endpoints'
  else if (noted === 'path_broken') harm = 'some locations cannot reach an address'
  else if (noted !== undefined) harm = 'answers with a failing address'
  const state = [harm !== '', missing.length > 0, countAlive(endpoints) < endpoints.total, true].indexOf(true)
  const lacksFallback = policy.includes('failover') && serving.length === 1 && fallbacks.length === 0
  return { state, serving, fallbacks, missing, lacksFallback, harm }
}
