import type { IncidentBody } from '@windrose/api'
import { ApiError, chooseServices, formatTime, type Server } from '@windrose/core'
import type { History, TimeRange } from '@windrose/history'
import { maxOf, type Source, TimeSlice } from '@windrose/system'
import { formatList, matchGlob } from '@windrose/text'
import { toIncidentBodyWithCourse } from '../incident-course.ts'
import { joinIncidents } from '../join-incidents.ts'
import { type IncidentArchive, parseKeptRecord } from '../records/archive.ts'
import type { IncidentRecorder } from '../records/incident-recorder.ts'
import type { RecordExchange } from '../records/record-exchange.ts'
import { buildReport, isContradicted, type ServerRecord } from './build-report.ts'
import { groupByIncident } from './group-by-incident.ts'

interface Records {
  readonly archive: IncidentArchive
  readonly exchange: RecordExchange
  readonly recorder: IncidentRecorder
  readonly history: History
  /** Resolves when the disk is read. */
  readonly started: Promise<void>
  readonly costs: Source<CostReader | undefined>
}

/** Finds what an incident has cost, in this server's history of availability. */
export type CostReader = (incident: CostedIncident) => Promise<IncidentCosts>

/** The incident whose cost is asked for. */
export interface CostedIncident extends TimeRange {
  /** Each server gives the incident an id of its own. */
  readonly ids: ReadonlySet<string>
  readonly services: ReadonlySet<string>
}

/** The seconds of availability that each service has lost by an incident. */
export interface IncidentCosts {
  /** By service. A service that was not measured is missing. */
  readonly services: ReadonlyMap<string, { readonly lostSeconds: number; readonly lastResortSeconds: number }>
  readonly notes: readonly string[]
}

/** Finds the ids that stand for the same incident as another one. That one is the id of this server, if it has one. */
export type AliasLister = () => Promise<ReadonlyMap<string, string>>

/** Lists the incidents of the fleet, and reports on each. */
export function addReportRoutes(server: Server, records: Records): void {
  const { routes, served, host } = server
  routes.add('GET /api/v1/incidents', async ({ limit, from = 0, service, team }, { signal }) => {
    const isOfTeam = chooseServices(served.current.compiled.configuration, team)
    const fits = (name: string): boolean => matchGlob(service ?? '*', name) && isOfTeam(name)
    const isWanted = ({ isLive, sureUntil, services }: ServerRecord): boolean =>
      (isLive || sureUntil >= from) && ((service ?? team) === undefined || services.some(fits))
    const chosen = (await groupRecords(records))
      .flatMap((group) => chooseRecords(group.filter(isWanted), server.id))
      .sort((a, b) => b.downAt - a.downAt)
    const incidents = [] as IncidentBody[]
    const slice = new TimeSlice(host.clock, signal)
    for (const listed of chosen.slice(0, limit)) {
      if (slice.isOver) await slice.next()
      incidents.push(toListedBody(listed, server.id))
    }
    const { services } = served.current.compiled.configuration
    const isTypo = service !== undefined && chosen.length === 0 && !services.some(({ name }) => fits(name))
    const notes = await listNotes(server, records, from)
    const owner = team === undefined ? 'The configuration' : `Team ${team}`
    return { incidents, notes: isTypo ? [`${owner} has no service "${service}".`, ...notes] : notes }
  })
  routes.add('GET /api/v1/incidents/{id}', async ({ id }, { signal }) => {
    const group = (await groupRecords(records)).find((all) => all.some((record) => record.id === id))
    if (group === undefined)
      throw new ApiError(
        404,
        `this server has no record of the incident "${id.slice(0, 100)}": see windrose incident list`,
      )
    for (const own of group) if (own.server === server.id) records.recorder.saveShown(own.id)
    const { site } = group[0]!
    const title = served.current.compiled.configuration.sites.find(({ name }) => name === site)?.title
    const now = host.clock.wallMs()
    const report = buildReport(group, title ?? site, now)
    const costs = await records.costs.current?.({
      ids: new Set(group.map((record) => record.id)),
      services: new Set(group.flatMap((record) => record.services)),
      from: group[0]!.downAt,
      to: maxOf(group.map(({ isLive, sureUntil }) => (isLive ? now : sureUntil))),
      signal,
    })
    return {
      ...report,
      estimatedBy: server.id,
      services: report.services.map((service) => ({
        ...service,
        ...(costs?.services.get(service.service) ?? UNMEASURED),
      })),
      notes: [...report.notes, ...(costs?.notes ?? [])],
    }
  })
}

const UNMEASURED = { lostSeconds: null, lastResortSeconds: null }

/** Finds the ids that stand for the same incident as another one: see `AliasLister`. `self` is the name of this server. */
export async function listAliases(records: Records, self: string): ReturnType<AliasLister> {
  const aliases = new Map<string, string>()
  for (const group of await groupRecords(records)) {
    const { id } = group.find(({ server }) => server === self) ?? group[0]!
    for (const record of group) if (record.id !== id) aliases.set(record.id, id)
  }
  return aliases
}

async function groupRecords({
  archive,
  recorder,
  exchange,
  started,
}: Records): Promise<readonly (readonly ServerRecord[])[]> {
  await started
  const { open } = recorder
  const all = [...new Map([...archive.all, ...open].map((record) => [record.key, record])).values()]
  return groupByIncident(
    all.map((record) => ({
      ...record,
      isLive: record.upAt === undefined && (open.includes(record) || exchange.isWritten(record)),
    })),
  )
}

/** The records of one server stand for an incident in the list: those of this one, unless another has seen more of it. */
function chooseRecords(group: readonly ServerRecord[], self: string): readonly Listed[] {
  const rank = ({ server, isWhole, isLive, upAt }: ServerRecord): number =>
    (upAt !== undefined || isLive ? 4 : 0) + (isWhole ? 2 : 0) + (server === self ? (isLive ? 8 : 1) : 0)
  const [best] = [...group].sort((a, b) => rank(b) - rank(a))
  return group
    .filter(({ server }) => server === best!.server)
    .map((record, i) => {
      const missed = i > 0 ? [] : group.filter(({ downAt }) => downAt < Math.min(record.watchingSince, record.downAt))
      return { ...record, downAt: (missed[0] ?? record).downAt, missed, isContradicted: isContradicted(group) }
    })
}

/** `missed` are the records that other servers began while the server of this one was away. */
type Listed = ServerRecord & { readonly missed: readonly ServerRecord[]; readonly isContradicted: boolean }

function toListedBody(kept: Listed, self: string): IncidentBody {
  const { server, incident: own, seenFrom, savedAt } = parseKeptRecord(kept)
  const incident = kept.missed.reduceRight(
    (later, missed) => joinIncidents(parseKeptRecord(missed).incident, later),
    own,
  )
  const doubt = server !== self && seenFrom.length > 0 ? ` (seen from ${seenFrom.join(', ')} only)` : ''
  const isEndUnknown = !kept.isLive && incident.upAt === undefined
  return {
    ...toIncidentBodyWithCourse({ ...incident, reason: `${incident.reason}${doubt}` }),
    ...(server !== self && { recordedBy: server }),
    ...(kept.isContradicted && { isContradicted: true }),
    ...(isEndUnknown && { isEndUnknown, upAt: formatTime(savedAt) }),
  }
}

/** Other servers fill the gaps of this one, so those matter only while it cannot ask them. */
async function listNotes(
  { fleet }: Server,
  { archive, exchange, history }: Records,
  from: number,
): Promise<readonly string[]> {
  const { unheard } = exchange
  const hasHelp = fleet.peers.filter(({ kind }) => kind === 'server').length > unheard.length
  const gap = hasHelp ? undefined : (await history.running.gaps(history.week)).findLast(({ to }) => to >= from)
  return [
    unheard.length > 0 && `This server gets no records from ${formatList(unheard)} at the moment.`,
    gap !== undefined && `This server has no record of its own from ${formatTime(gap.from)} to ${formatTime(gap.to)}.`,
    archive.isFull &&
      archive.horizon >= from &&
      `Incidents before ${formatTime(archive.horizon)} may have been deleted for lack of room.`,
  ].filter((note) => note !== false)
}
