import { teamsIn } from '@windrose/config'
import type { Metric, Server } from '@windrose/core'
import { findUnreachedAddresses, lacksContact } from '@windrose/fleet'
import { rankOverrides } from '@windrose/overrides'
import { findMovedNames } from '@windrose/snapshot'
import { addMs, BEAT_MS, type Source, Value } from '@windrose/system'
import { matchGlob } from '@windrose/text'
import { type Alarm, describeGroups, listAlarmProblems, listFailingAddressNotes } from './describe-alarms.ts'
import { FailingClients } from './failing-clients.ts'
import { AnswerReadings } from './readings.ts'
import { describeShares } from './share/describe-shares.ts'
import type { CountAnswers } from './share/service-meter.ts'
import type { ShareStep } from './share/share-step.ts'
import { mayFire } from './share/share-timer.ts'
import type { FailedShares } from './share/shares.ts'
import { startShares } from './share/start-shares.ts'

/**
 * Asks whether the addresses that this server hands out pass their probes (A5), and which share of the requests fails (A9). Whatever
 * misleads the answers must not mislead this feature, so it uses no verdict and no incident: see
 * docs/decisions/the-alarm-watches-the-answers.md. Read `read-answers.ts` and `share/shares.ts` first. The feature `notifications` sends the
 * alarms to people.
 */
export function startAlarm(
  server: Server,
  isOnTrial: (endpoint: string) => boolean,
  countAnswers: CountAnswers,
): { readonly alarms: Source<readonly Alarm[]>; readonly shares: Source<ShareStep> } {
  const { host, fleet, lifecycle, log } = server
  const file = server.stateFile('alarm.json')
  const readings = new AnswerReadings(fleet, host.clock, isOnTrial)
  const clients = new FailingClients(file.load(log))
  const shares = startShares(server, { readings: readings.all, clients, isOnTrial, countAnswers })
  const alarms = new Value<readonly Alarm[]>([])
  let steppedAt = fleet.clock.now()

  host.clock.every(BEAT_MS, async () => {
    await readings.refresh()
    const elapsedMs = fleet.clock.now() - steppedAt
    steppedAt = addMs(steppedAt, elapsedMs)
    if (!readings.isWhole || lacksContact(fleet.contact) || lifecycle.stopping.aborted) return
    const changed = readings.takeChanged()
    clients.step(readings.all, changed, elapsedMs, listExcused(fleet, readings))
    // The shares of thousands of services take a while, and A5 does not wait for them.
    const measuring = shares.beat(elapsedMs, changed, fleet.outages.all)
    alarms.set(listAlarms(server, readings, clients, shares))
    for (const kind of ['answers_failing', 'requests_failing'] as const)
      fleet.problems.set(kind, listAlarmProblems(alarms.current.filter((alarm) => alarm.kind === kind)))
    await measuring
  })

  const save = async (): Promise<void> => {
    const unsaved = lifecycle.ownsState.current ? clients.takeUnsaved() : undefined
    // A state directory that cannot be written is a problem of its own.
    if (unsaved !== undefined) await file.save(() => unsaved).catch(() => undefined)
  }
  host.clock.every(SAVE_MS, save)
  lifecycle.onStop(save)
  followNames(server, clients)
  server.fleet.problems.watch('failing_addresses', () => {
    void readings.refresh()
    return listFailingAddressNotes(readings)
  })
  server.fleet.problems.watch('unreached_addresses', () => findUnreachedAddresses(fleet).notes)
  server.metrics.add(ALARM_METRICS, readings)
  return { alarms, shares: shares.steps }
}

const SAVE_MS = 5000

function listAlarms(
  { fleet }: Server,
  readings: AnswerReadings,
  clients: FailingClients,
  shares: FailedShares,
): readonly Alarm[] {
  const lasting = clients.all.filter(({ timer }) => timer.isFiring || timer.state !== 'passing')
  const high = [...shares.meters].filter(([, meter]) => meter.clients.some(({ timer }) => mayFire(timer)))
  if (lasting.length + high.length === 0) return []
  const overrideOf = rankOverrides(
    fleet.overrides.inForce,
    fleet.clock.timeMs(),
    teamsIn(fleet.endpointIndex.configuration),
  )
  return [
    ...[...Map.groupBy(lasting, ({ service }) => service)].flatMap(([service, groups]) =>
      describeGroups(groups, readings.all.get(service)!, overrideOf),
    ),
    ...high.flatMap(([service, meter]) => describeShares(service, meter.clients, overrideOf)),
  ]
}

/** The services with an expected outage (EA8), and those that are forced down but have no endpoint to show it (EA7). */
function listExcused({ overrides, outages }: Server['fleet'], readings: AnswerReadings): ReadonlySet<string> {
  const forced = overrides.inForce.flatMap(({ action, target }) =>
    action === 'down' && target.kind === 'service' ? target.service : [],
  )
  const empty = (forced.length === 0 ? [] : [...readings.all]).flatMap(([service, { groups }]) =>
    groups.every(({ state }) => state === 'removed') && forced.some((pattern) => matchGlob(pattern, service))
      ? service
      : [],
  )
  return new Set([...outages.all, ...empty])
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

const ALARM_METRICS: readonly Metric<AnswerReadings>[] = [
  {
    name: 'windrose_service_failing_answers_ratio',
    type: 'gauge',
    labelNames: ['service'],
    help: 'Fraction of the answers of a service that have only failing addresses, or are empty because all endpoints are down. Each client class and address family counts equally.',
    collect: ({ all }) => [...all].map(([service, { failingShare }]) => ({ labels: { service }, value: failingShare })),
  },
]
