import type { FoundNote, FoundProblem } from '@windrose/fleet'
import { UNCONFIRMED } from '@windrose/messages'
import type { rankOverrides } from '@windrose/overrides'
import { maxOf } from '@windrose/system'
import { formatFirst } from '@windrose/text'
import { clientsKey, type FailingGroup } from './failing-clients.ts'
import type { ClientGroup, GroupReading, ServiceReading } from './read-answers.ts'
import type { AnswerReadings } from './readings.ts'

/** An alarm about clients whose answers (A5) or requests (A9) fail now, or for whom it has not ended yet. */
export interface Alarm extends Pick<GroupReading, 'family' | 'area'> {
  readonly kind: 'answers_failing' | 'requests_failing'
  readonly service: string
  /** `web over IPv6 in country:DE` */
  readonly clients: string
  readonly message: string
  /** Only for A9: the pools at which most requests fail, as `service/site`. */
  readonly pools?: readonly string[]
  readonly failedShare?: number
  /** Whether they have failed for long enough, and no exception applies. */
  readonly isFiring: boolean
  /** Whether they still fail by the latest probes. */
  readonly isFailing: boolean
}

/** The alarms for the failing groups of one service. */
export function describeGroups(
  groups: readonly FailingGroup[],
  reading: ServiceReading,
  overrideOf: OverrideLookup,
): readonly Alarm[] {
  const failing = formatFailing(reading, overrideOf)
  const hurt = new Set(groups.map(({ group }) => clientsKey(group)))
  const served = reading.groups.filter((candidate) => !hurt.has(clientsKey(candidate)))
  return groups.map(({ service, group, timer, wasServed }): Alarm => {
    const { family, area, state, pinnedTo } = group
    const clients = nameClients(service, group, served)
    return {
      kind: 'answers_failing',
      service,
      family,
      area,
      clients,
      message: `${pinnedTo === undefined ? '' : 'some '}clients of ${clients} ${describeAnswers(state, failing, reading)}`,
      isFiring: timer.isFiring && wasServed,
      isFailing: timer.state === 'failing',
    }
  })
}

/** Names a group of clients. The name says only what sets them apart from those that are `served`. */
export function nameClients(
  service: string,
  { family, area, viewer }: ClientGroup,
  served: readonly ClientGroup[],
): string {
  return [
    service,
    served.some((group) => group.area === area && group.viewer === viewer) &&
      `over ${family === 'ipv4' ? 'IPv4' : 'IPv6'}`,
    area !== undefined && served.length > 0 && `in ${area}`,
    served.some((group) => group.area === area && group.family === family) && `as seen from ${viewer ?? 'most places'}`,
  ]
    .filter(Boolean)
    .join(' ')
}

function describeAnswers(state: GroupReading['state'], failing: string, { arePassive }: ServiceReading): string {
  if (state === 'passing' || state === 'unknown') return `got failing answers${UNCONFIRMED}`
  if (state === 'removed' || failing === '') return 'get no address'
  if (arePassive) return `get no active endpoint, only passive ones: ${failing}`
  return `get addresses that fail their probes: ${failing}`
}

/** Finds the override that applies to an endpoint. */
export type OverrideLookup = ReturnType<typeof rankOverrides>

function formatFailing({ failing }: ServiceReading, overrideOf?: OverrideLookup): string {
  const ids = failing.map(({ id }) => id)
  return formatEndpoints(ids, overrideOf)
}

/** Formats a list of endpoints. A forgotten override is the usual cause of a failure, so it is named. */
export function formatEndpoints(ids: readonly string[], overrideOf?: OverrideLookup): string {
  const names = ids.map((id, i) => {
    const override = i < NAMED ? overrideOf?.(id) : undefined
    return override?.action === 'up' ? `${id} (forced up by ${override.author})` : id
  })
  return formatFirst(names, NAMED)
}

const NAMED = 3

/** One problem for each service with an alarm that fires. */
export function listAlarmProblems(alarms: readonly Alarm[]): readonly FoundProblem[] {
  const firing = alarms.filter(({ isFiring }) => isFiring)
  return [...Map.groupBy(firing, ({ service }) => service)].map(([subject, own]) => {
    const failedShare = maxOf(own.map((alarm) => alarm.failedShare ?? 0))
    return {
      level: 'error',
      subject,
      about: { services: [subject] },
      ...(failedShare > 0 && { failedShare }),
      message: [...new Set(own.map(({ message }) => message))].slice(0, NAMED).join('; '),
    }
  })
}

/**
 * One note for each service that answers with a failing address. One failing address beside working ones is no outage, but the service is
 * not "all healthy" either (A8).
 */
export function listFailingAddressNotes(readings: AnswerReadings): readonly FoundNote[] {
  return [...readings.all].flatMap(([service, reading]) => {
    if (reading.failing.length === 0) return []
    const message = `service ${service} answers with addresses that fail their probes: ${formatFailing(reading)}`
    return { subject: service, about: { services: [service] }, message }
  })
}
