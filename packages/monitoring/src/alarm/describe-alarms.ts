import { type FoundNote, type FoundProblem, type Impact, type Problem, problemKey } from '@windrose/fleet'
import { UNCONFIRMED } from '@windrose/messages'
import type { rankOverrides } from '@windrose/overrides'
import { maxOf } from '@windrose/system'
import { formatFirst } from '@windrose/text'
import { clientsKey, type FailingGroup } from './failing-clients.ts'
import type { ClientGroup, GroupReading, ServiceReading } from './read-answers.ts'
import type { AnswerReadings } from './readings.ts'

/** The problem of clients whose answers (A5) or requests (A9) fail. It is dormant before it fires, and when the latest probes have passed. */
export interface Alarm extends Problem {
  readonly impact: Impact
  readonly failedShare?: number
  /** Whether they have failed for long enough, and no exception applies. */
  readonly isFiring: boolean
}

/** The fields that tell which clients an alarm is about. */
export function aboutClients(
  kind: 'answers_failing' | 'requests_failing',
  service: string,
  clients: string,
  group: Pick<ClientGroup, 'family' | 'area'>,
): Pick<Alarm, 'kind' | 'subject' | 'about' | 'impact'> {
  const family = `${group.family} ${group.area ?? ''}`
  // The clients of a service reach a high failed share one after the other, by chance. They share a key, so that a receiver is paged once.
  const impact =
    kind === 'answers_failing'
      ? ({ kind: 'no_address', key: problemKey(service, 'no_address', family) } as const)
      : ({ kind: 'partial', key: problemKey(service, 'partial', 'requests') } as const)
  return { kind, subject: '', about: { services: [service] }, impact: { ...impact, service, clients, family } }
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
  return groups.flatMap(({ service, group, timer, wasServed }): Alarm[] => {
    const clients = nameClients(service, group, served)
    const isFiring = timer.isFiring && wasServed
    const message = `${group.pinnedTo === undefined ? '' : 'some '}clients of ${clients} ${describeAnswers(group.state, failing, reading)}`
    const alarm = {
      ...aboutClients('answers_failing', service, clients, group),
      message,
      isFiring,
      isDormant: !isFiring || timer.state !== 'failing',
    }
    // The end of a page about all clients would say that those behind a fence are served too.
    const whole = aboutClients('answers_failing', service, clients, { ...group, area: undefined })
    return group.area === undefined ? [alarm] : [alarm, { ...whole, message, isFiring: false, isDormant: true }]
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
  return [...Map.groupBy(firing, ({ impact }) => impact.service)].map(([subject, own]) => {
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
