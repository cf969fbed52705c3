import type { BoundsBody, IncidentReportBody } from '@windrose/api'
import { formatTime, formatTimeOrNull } from '@windrose/core'
import { movedShare } from '@windrose/messages'
import { maxOf, minOf } from '@windrose/system'
import { formatList } from '@windrose/text'
import {
  appendDestinations,
  type Destinations,
  destinationsMs,
  endDestinations,
  toDestinationsBody,
} from '../destinations.ts'
import type { HurtService } from '../incident.ts'
import { type Bounds, type IncidentPeriod, type PoolOutage, wasCached } from '../periods.ts'
import { type KeptRecord, parseKeptRecord } from '../records/archive.ts'
import { joinActions } from '../records/recent-actions.ts'
import { EVENTS_MAX, type IncidentRecord, type ServiceTraffic } from '../records/record.ts'
import { type JoinedPeriod, joinPeriods, leftOf, type RecordingServer } from './join-periods.ts'

/** A record, and whether its server still writes it. An open one of a lost server says nothing about the time since. */
export type ServerRecord = KeptRecord & { readonly isLive: boolean }

/** Joins the records of one incident, which come oldest first. All servers that have the same records make the same report. */
export function buildReport(group: readonly ServerRecord[], title: string, now: number): IncidentReportBody {
  const records = group.map(parseKeptRecord)
  const { id, site, reason, downAt } = records[0]!.incident
  const accounts = records.flatMap(({ server, savedAt, incident, traffic }, i): Account[] => {
    const recordedUntil = group[i]!.isLive ? Number.POSITIVE_INFINITY : savedAt
    const awayUntil = [incident.watchingSince ?? 0, incident.resumedAt ?? 0]
    const counted = new Map(traffic.map((entry) => [entry.service, entry]))
    return incident.services.map((hurt) => ({
      hurt,
      traffic: counted.get(hurt.service),
      witness: { server, recordedUntil, awayUntil },
      isWhole: isWhole(group[i]!),
    }))
  })
  const services = Map.groupBy(accounts, ({ hurt }) => hurt.service)
    .values()
    .map((own) => joinService(own, reason))
    .toArray()
  const pages = records.flatMap(({ server, pages: own }) => own.map((page) => ({ ...page, server })))
  const upAt = endOf(group)
  return {
    id,
    site,
    title,
    reason,
    downAt: formatTime(downAt),
    upAt: formatTimeOrNull(upAt),
    now: formatTime(now),
    services: worstFirst(services, now),
    servers: [...new Set(records.flatMap(({ server, fleet }) => [server, ...fleet]))].sort().map((server) => {
      const own = group.filter((record) => record.server === server)
      return { server, record: own.length === 0 ? 'none' : own.every(isWhole) ? 'whole' : 'partial' }
    }),
    actions: joinActions(
      records.map(({ actions }) => actions),
      2 * EVENTS_MAX,
    ).map(withPrintedTime),
    pages: pages.sort((a, b) => a.at - b.at).map(withPrintedTime),
    notes: listNotes(records, isContradicted(group), upAt === undefined && !group.some(({ isLive }) => isLive)),
  }
}

function isWhole(record: ServerRecord): boolean {
  return record.isWhole && (record.isLive || record.upAt !== undefined)
}

/** Whether only isolated servers have seen an incident, although others were watching (A6). */
export function isContradicted(group: readonly ServerRecord[]): boolean {
  const recorders = new Set(group.map(({ server }) => server))
  return group.every(({ watchers }) => watchers.length > 0 && !watchers.some((watcher) => recorders.has(watcher)))
}

/** When an incident has ended, by all its records. A server that was away sees the end too late. */
function endOf(group: readonly ServerRecord[]): number | undefined {
  const sureUntil = maxOf(group.map((record) => record.sureUntil))
  const ends = group.flatMap(({ upAt }) => (upAt !== undefined && upAt >= sureUntil ? upAt : []))
  return ends.length === 0 || group.some(({ isLive }) => isLive) ? undefined : minOf(ends)
}

/** What one record says of one service. */
interface Account {
  readonly hurt: HurtService
  readonly traffic: ServiceTraffic | undefined
  readonly witness: RecordingServer
  readonly isWhole: boolean
}

type ServiceReport = IncidentReportBody['services'][number]

function joinService(accounts: readonly Account[], firstReason: string): ServiceReport {
  const recorded = <Period>(
    listOf: (hurt: HurtService) => readonly Period[] | undefined,
  ): (Period & RecordingServer)[] =>
    accounts.flatMap(({ hurt, witness }) => listOf(hurt)?.map((period) => ({ ...period, ...witness })) ?? [])
  const [outages, unserved] = [recorded((hurt) => hurt.outages), recorded((hurt) => hurt.unserved)]
  const counts = accounts.flatMap(({ traffic }) => traffic?.answers ?? [])
  const destinations = joinDestinations(accounts)
  const { service, endedAs } = accounts[0]!.hurt
  const reasons = new Set(accounts[0]!.hurt.outages?.map(({ reason }) => reason))
  return {
    service,
    reason: [...reasons].slice(-REASONS_MAX).join('; ') || firstReason,
    outages: joinPeriods(outages).map(toOutageBody),
    unserved: [...Map.groupBy(unserved, ({ clients }) => clients).values()]
      .flatMap(joinPeriods)
      .sort((a, b) => a.began.latest! - b.began.latest!)
      .map((period) => {
        const cachedUntil = maxOf(period.seen.flatMap((clients) => clients.cachedUntil ?? []))
        const cached = period.ended !== null && cachedUntil > 0 && { cachesExpireAt: formatTime(cachedUntil) }
        return { clients: period.seen[0]!.clients, ...toPeriodBody(period), ...cached }
      }),
    periodsLeftOut: maxOf(accounts.map(({ hurt }) => hurt.periodsLeftOut ?? 0)),
    moved: mainMove(destinations, accounts),
    destinations: destinations.map(toDestinationsBody),
    answers: counts.length === 0 ? null : Math.round(counts.reduce((sum, count) => sum + count, 0)),
    ...(endedAs && { endedAs }),
  }
}

const REASONS_MAX = 3

function toOutageBody(period: JoinedPeriod<PoolOutage>): ServiceReport['outages'][number] {
  const { seen } = period
  const left = leftOf(seen)
  const ttlMs = maxOf(seen.map((outage) => outage.ttlMs))
  // Servers give the same answers, so the record that reaches furthest stands for all.
  const {
    keptAt,
    keptUntil = 0,
    gaps = [],
  } = seen.reduce((best, own) => (own.recordedUntil >= best.recordedUntil ? own : best))
  const expiry = Math.max(keptUntil, left && seen.some(wasCached) ? left.latest! + ttlMs : 0)
  return {
    ...toPeriodBody(period),
    isPartial: seen.every(({ isPartial }) => isPartial),
    left: left && toBoundsBody(left),
    ...(keptAt !== undefined && { keptAt: formatTime(keptAt) }),
    ...(gaps.length > 0 && { gaps: gaps.map(({ from, to }) => ({ from: formatTime(from), to: formatTime(to) })) }),
    cachesExpireAt: expiry > 0 ? formatTime(expiry) : null,
  }
}

/** Servers give the same answers, so the first whole record stands for all. Without one, each record adds what follows the others. */
function joinDestinations(accounts: readonly Account[]): readonly Destinations[] {
  const whole = accounts.find(({ hurt, isWhole }) => isWhole && hurt.destinations !== undefined)
  const periods = accounts
    .filter(({ witness }) => witness.server === (whole?.witness ?? witness).server)
    .flatMap(({ hurt: { destinations = [] }, witness: { recordedUntil } }) =>
      recordedUntil === Infinity ? destinations : endDestinations(destinations, recordedUntil),
    )
  return periods.sort((a, b) => a.from - b.from).reduce(appendDestinations, [])
}

/** The move that lasted longest. A stored record without periods has only its largest move. */
function mainMove(destinations: readonly Destinations[], accounts: readonly Account[]): ServiceReport['moved'] {
  const shareOf = ({ moved }: Pick<Destinations, 'moved'>): number => movedShare(moved)
  const [move] =
    destinations.length > 0
      ? destinations.toSorted(
          (a, b) => Math.sign(shareOf(b)) - Math.sign(shareOf(a)) || destinationsMs(b) - destinationsMs(a),
        )
      : accounts
          .flatMap(({ hurt, traffic }) => traffic?.moved ?? hurt.weighted ?? [])
          .sort((a, b) => shareOf(b) - shareOf(a))
  return move ? { by: move.by, units: move.units, moved: move.moved.map(({ to, share }) => ({ to, share })) } : null
}

/** By the time without a healthy address, then by the answers with the failed site. */
function worstFirst(services: readonly ServiceReport[], now: number): readonly ServiceReport[] {
  const unservedMs = ({ unserved }: ServiceReport): number =>
    unserved.reduce(
      (sum, { began, ended }) => sum + 1 + (ended?.latest ? Date.parse(ended.latest) : now) - Date.parse(began.latest!),
      0,
    )
  return [...services].sort(
    (a, b) => unservedMs(b) - unservedMs(a) || (b.answers ?? 0) - (a.answers ?? 0) || (a.service < b.service ? -1 : 1),
  )
}

function listNotes(records: readonly IncidentRecord[], isDoubted: boolean, isOpen: boolean): readonly string[] {
  const places = [...new Set(records.flatMap(({ seenFrom }) => seenFrom))].sort()
  return [
    isDoubted && 'The majority contradicts this incident: only an isolated server saw a failure.',
    records.every(({ seenFrom }) => seenFrom.length > 0) &&
      `The failure was first seen from ${formatList(places)} only, so it may have been a broken link.`,
    isOpen && 'The records break off before the end, so the site may have been down for longer.',
    records.some(({ isClockWrong }) => isClockWrong) && 'The clock of this server was wrong, and so are these times.',
    records.some(({ actions, pages }) => Math.max(2 * actions.length, pages.length) >= EVENTS_MAX) &&
      'There were too many actions or pages to list all.',
  ].filter((note) => note !== false)
}

function toPeriodBody({ began, ended }: JoinedPeriod<IncidentPeriod>): { began: BoundsBody; ended: BoundsBody | null } {
  return { began: toBoundsBody(began), ended: ended && toBoundsBody(ended) }
}

function toBoundsBody({ earliest, latest }: Bounds): BoundsBody {
  return { earliest: formatTimeOrNull(earliest ?? undefined), latest: formatTimeOrNull(latest ?? undefined) }
}

function withPrintedTime<Event extends { readonly at: number }>(event: Event): Omit<Event, 'at'> & { at: string } {
  return { ...event, at: formatTime(event.at) }
}
