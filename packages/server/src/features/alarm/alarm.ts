import { teamsIn } from '@windrose/config'
import { type FoundNote, type FoundProblem, findUnreachedAddresses, lacksContact } from '@windrose/fleet'
import { announcedOutages, BEAT_MS, matchGlob, type Override, rankOverrides } from '@windrose/health'
import { findMovedNames } from '@windrose/snapshot'
import { groupBy, type Source, Value } from '@windrose/system'
import { printFirst } from '@windrose/text'
import type { Metric } from '../../core/metrics/metric.ts'
import type { Server } from '../../core/server.ts'
import { clientsOf, FailingClients, type FailingGroup } from './failing-clients.ts'
import type { GroupReading, ServiceReading } from './read-answers.ts'
import { Readings } from './readings.ts'

/** Clients whose answers fail now, or for whom the alarm has not ended yet. */
export interface Alarm extends Pick<GroupReading, 'family' | 'area'> {
  readonly service: string
  /** `web over IPv6 in country:DE` */
  readonly clients: string
  readonly message: string
  /** They have failed for long enough, and no exception of A5 applies. */
  readonly isFiring: boolean
  /** They still fail by the latest probes. */
  readonly isFailing: boolean
}

/**
 * Asks whether the addresses that this server hands out pass their probes (A5). Whatever misleads the answers must not mislead this
 * feature, so it uses no verdict and no incident: see docs/decisions/the-alarm-watches-the-answers.md. Read `read-answers.ts`
 * first. The feature `notices` sends the alarms to people.
 */
export function startAlarm(server: Server, isOnTrial: (endpoint: string) => boolean): Source<readonly Alarm[]> {
  const { host, fleet, lifecycle, log } = server
  const file = server.stateFile('alarm.json', 1)
  const readings = new Readings(fleet, host.clock, isOnTrial)
  const clients = new FailingClients(file.load(log))
  const alarms = new Value<readonly Alarm[]>([])
  let steppedAt = fleet.clock.now()

  host.clock.every(BEAT_MS, async () => {
    await readings.refresh()
    const elapsedMs = fleet.clock.now() - steppedAt
    steppedAt += elapsedMs
    if (!readings.isWhole || lacksContact(fleet.contact) || lifecycle.stopping.aborted) return
    clients.step(readings.all, readings.takeChanged(), elapsedMs, listExcused(fleet.overrides.inForce, readings))
    const overrides = clients.all.length === 0 ? [] : fleet.overrides.inForce
    const overrideOf = rankOverrides(overrides, fleet.clock.timeMs(), teamsIn(fleet.endpointIndex.configuration))
    const lasting = clients.all.filter(({ timer }) => timer.isFiring || timer.state !== 'passing')
    alarms.set(
      [...groupBy(lasting, ({ service }) => service)].flatMap(([service, groups]) =>
        describe(groups, readings.all.get(service)!, overrideOf),
      ),
    )
    fleet.problems.set('answers_failing', listProblems(alarms.current))
  })

  const save = async (): Promise<void> => {
    const unsaved = lifecycle.ownsState.current ? clients.takeUnsaved() : undefined
    // A state directory that cannot be written is a problem of its own.
    if (unsaved !== undefined) await file.save(() => unsaved).catch(() => undefined)
  }
  host.clock.every(SAVE_MS, save)
  lifecycle.onStop(save)
  followNames(server, clients)
  server.notes.add('failing_addresses', () => {
    void readings.refresh()
    return listNotes(readings)
  })
  server.notes.add('unreached_addresses', () => findUnreachedAddresses(fleet).notes)
  server.metrics.add(ALARM_METRICS, readings)
  return alarms
}

const SAVE_MS = 5000

/** The services with an announced outage (EA8), and those that are forced down but have no endpoint to show it (EA7). */
function listExcused(overrides: readonly Override[], readings: Readings): ReadonlySet<string> {
  const forced = overrides.flatMap(({ action, target }) =>
    action === 'down' && target.kind === 'service' ? target.service : [],
  )
  const empty = (forced.length === 0 ? [] : [...readings.all]).flatMap(([service, { groups }]) =>
    groups.every(({ state }) => state === 'removed') && forced.some((pattern) => matchGlob(pattern, service))
      ? service
      : [],
  )
  return new Set([...announcedOutages(overrides), ...empty])
}

/** The clients of a name stay the same when the name is steered to another service. */
function followNames({ served }: Server, clients: FailingClients): void {
  let before = served.configured
  served.followFiles(() => {
    const { services } = served.configured.configuration
    const fresh = new Set(services.flatMap(({ name, index }) => (clients.hasServed(name) ? [] : index)))
    const moves = findMovedNames(before.zones, served.configured.zones, fresh).map(({ from, to }) => ({
      from: before.configuration.services[from]?.name ?? '',
      to: services[to]!.name,
    }))
    clients.adopt(new Set(services.map(({ name }) => name)), moves)
    before = served.configured
  })
}

/** The groups are those of one service. Their names say only what sets them apart from its other clients. */
function describe(groups: readonly FailingGroup[], reading: ServiceReading, overrideOf: OverrideOf): readonly Alarm[] {
  const failing = printFailing(reading, overrideOf)
  const hurt = new Set(groups.map(({ group }) => clientsOf(group)))
  const served = reading.groups.filter((one) => !hurt.has(clientsOf(one)))
  return groups.map(({ service, group: { family, area, viewer, state, pinnedTo }, timer, wasServed }): Alarm => {
    const clients = [
      service,
      served.some((one) => one.area === area && one.viewer === viewer) && `over ${family === 'ipv4' ? 'IPv4' : 'IPv6'}`,
      area !== undefined && served.length > 0 && `in ${area}`,
      served.some((one) => one.area === area && one.family === family) && `as seen from ${viewer ?? 'most places'}`,
    ]
      .filter(Boolean)
      .join(' ')
    return {
      service,
      family,
      area,
      clients,
      message: `${pinnedTo === undefined ? '' : 'some '}clients of ${clients} ${describeAnswers(state, failing)}`,
      isFiring: timer.isFiring && wasServed,
      isFailing: timer.state === 'failing',
    }
  })
}

function describeAnswers(state: GroupReading['state'], failing: string): string {
  if (state === 'passing' || state === 'unknown') return 'got failing answers, and their recovery is not confirmed yet'
  if (state === 'removed' || failing === '') return 'get no address'
  return `get addresses that fail their probes: ${failing}`
}

type OverrideOf = ReturnType<typeof rankOverrides>

/** A forgotten override is the usual cause, so it is named. */
function printFailing({ failing }: ServiceReading, overrideOf?: OverrideOf): string {
  const names = failing.map(({ id }, i) => {
    const override = i < NAMED ? overrideOf?.(id) : undefined
    return override?.action === 'up' ? `${id} (forced up by ${override.author})` : id
  })
  return printFirst(names, NAMED)
}

const NAMED = 3

function listProblems(alarms: readonly Alarm[]): readonly FoundProblem[] {
  const firing = alarms.filter(({ isFiring }) => isFiring)
  return [...groupBy(firing, ({ service }) => service)].map(([subject, own]) => {
    return {
      level: 'error',
      subject,
      about: { services: [subject] },
      message: [...new Set(own.map(({ message }) => message))].slice(0, NAMED).join('; '),
    }
  })
}

/** One failing address beside working ones is no outage, but the service is not "all healthy" either (A8). */
function listNotes(readings: Readings): readonly FoundNote[] {
  return [...readings.all].flatMap(([service, reading]) => {
    if (reading.failing.length === 0) return []
    const message = `service ${service} answers with addresses that fail their probes: ${printFailing(reading)}`
    return { subject: service, about: { services: [service] }, message }
  })
}

const ALARM_METRICS: readonly Metric<Readings>[] = [
  {
    name: 'windrose_service_failing_answers_ratio',
    type: 'gauge',
    help: 'Fraction of the answers of a service without an address passing its probes, averaged over its client classes.',
    collect: ({ all }) => [...all].map(([service, { failingShare }]) => ({ labels: { service }, value: failingShare })),
  },
]
