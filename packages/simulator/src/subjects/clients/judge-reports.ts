import type { IncidentReportBody, Output } from '@windrose/api'
import type { Connectivity } from '../../evidence/connectivity.ts'
import { hadSeveralFaults } from '../../evidence/truth.ts'
import { formatTimelineTime } from '../../history.ts'
import type { SimulatedProcess } from '../../host/process.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { OUTSIDE } from '../../layout.ts'
import { JUDGE_MS } from '../../play.ts'
import { brokenBy, type Exception, type Line } from '../../ruling.ts'
import type { FaultKind } from '../../world/faults.ts'
import { call } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { DrawnPool } from '../services/services.ts'
import type { ActualHarm, Harms } from './harms.ts'
import type { ClientSample } from './sample.ts'

type Period = Pick<IncidentReportBody['services'][number]['outages'][number], 'began' | 'ended'> &
  Partial<Pick<IncidentReportBody['services'][number]['outages'][number], 'left' | 'keptAt'>>

/** A client got a pool from `since`, and other pools `at` this time. */
interface Departure {
  readonly pool: DrawnPool
  readonly key: string
  readonly since: number
  readonly at: number
  readonly allDownAt: number
}

interface Answered {
  readonly process: SimulatedProcess | undefined
  /** By pool of the answer: since when this process has given it to the client without a break. */
  readonly since: ReadonlyMap<DrawnPool, number>
  /** When the client last had no working address at any site. */
  readonly allDownAt: number
}

/** Judges promise A4: at the end of a history, each server has each harm in a report, with true times. */
export class ReportJudge {
  readonly #harms: Harms
  /** By server and client: its last answer. */
  readonly #answered = new Map<string, Answered>()
  readonly #departures: Departure[] = []

  constructor(harms: Harms) {
    this.#harms = harms
  }

  readonly record = ({ world, server, client, answer }: ClientSample): void => {
    const key = `${server.name} ${client.site} ${client.family}`
    const pools = client.pools.filter(({ addresses }) => addresses.some((address) => answer.includes(address)))
    const { process } = server
    const at = world.timeline.now
    const last = this.#answered.get(key)
    const before = last?.process === process ? last?.since : undefined
    const allDownAt = client.addresses.some((address) => world.network.isUp(address)) ? (last?.allDownAt ?? -NEVER) : at
    // EA4: a server that was cut off does not count for the time at which a site left.
    if (!world.network.reaches(server.member, OUTSIDE)) return void this.#answered.delete(key)
    for (const [pool, since] of before ?? [])
      if (!pools.includes(pool) && answer.every((address) => world.network.isUp(address)) && answer.length > 0)
        this.#departures.push({ pool, key, since, at, allDownAt })
    this.#answered.set(key, {
      process,
      allDownAt,
      since: new Map(pools.map((pool) => [pool, before?.get(pool) ?? at])),
    })
  }

  async judge(world: World, hearing: Connectivity, server: ServerMachine): Promise<void> {
    const { network, timeline } = world
    const hasHad = (...kinds: FaultKind[]): boolean => network.episodes.some(({ fault }) => kinds.includes(fault.kind))
    const harms = this.#harms.all.filter(({ seenAt }) => seenAt < timeline.now - SHARED_MS)
    const isApart = timeline.now - hearing.wholeSince < SHARED_MS
    const past = harms.length === 0 ? undefined : await readPast(world, server)
    for (const harm of past === undefined ? [] : harms) {
      const periods = periodsOf(past!.reports, harm)
      const isWitness = server.process!.startedAt < harm.wellAt && hearing.cutAt < harm.wellAt
      const mayLack = !isWitness && (Number.isFinite(hearing.forgotAt) || (isApart && past!.hasNotes))
      const exception = hasHad('clock', 'days') ? 'EA5' : hasHad('starved') ? 'EH2' : mayLack && 'EA4'
      const rule = (line: Line, excuse: Exception | false, flaw: string | false): void =>
        world.rule(
          line,
          exception ||
            excuse ||
            brokenBy(flaw && `${server.name} reports ${JSON.stringify(periods)} of ${harm.name}, but ${flaw}`),
        )
      const spans = periods.map((period) => readPeriod(world, period))
      rule('A4', false, findGap(spans, harm.seenAt))
      // Servers may then disagree about when one outage ends and the next begins.
      const isDisputed = hadSeveralFaults(world, harm.wellAt, Math.max(harm.lastSeenAt, harm.lastDeadAt)) && 'EH4'
      rule('A4 start', isDisputed, this.#findWrongStart(harm, spans))
      rule('A4 end', isDisputed, this.#findWrongEnd(harm, spans))
      if (harm.pool !== undefined) rule('A4 left', isDisputed, this.#findLateClient(harm, spans))
    }
  }

  #findWrongStart({ deadAt, seenAt, wellTimes }: ActualHarm, spans: readonly Span[]): string | false {
    const span = spanOf(spans, seenAt)
    return findGap(spans, deadAt ?? seenAt) || findWell(wellTimes, (span?.surelyFrom ?? NEVER) + EXACT_MS, seenAt)
  }

  #findWrongEnd(
    { deadAt, lastDeadAt, seenAt, lastSeenAt, wellTimes }: ActualHarm,
    spans: readonly Span[],
  ): string | false {
    const span = spanOf(spans, seenAt)
    const lastAt = deadAt === undefined ? lastSeenAt : lastDeadAt
    return findGap(spans, lastAt) || findWell(wellTimes, seenAt, (span?.surelyTo ?? -NEVER) - EXACT_MS)
  }

  #findLateClient({ pool, wellAt, seenAt }: ActualHarm, spans: readonly Span[]): string | false {
    // A server that was cut off may add its own outage, whose wide bounds overlap that of the others.
    const leftAt = Math.max(...covering(spans, seenAt).map((span) => span.leftAt))
    // A site may return: when all others are down too, or at a server that was down.
    // It may have left and returned between two samples.
    const own = this.#departures
      .filter((event) => event.pool === pool && event.at > wellAt && event.at <= seenAt)
      .filter(({ since, allDownAt }) => leftAt === -NEVER || (since <= leftAt + JUDGE_MS && allDownAt < leftAt))
    const last = own.findLast((event) => event === own.find(({ key }) => key === event.key))
    return (
      last !== undefined &&
      last.at > leftAt + EXACT_MS + JUDGE_MS &&
      `${last.key} got it until ${formatTimelineTime(last.at)}`
    )
  }
}

/** A period of a report on the timeline: its outer bounds, its inner bounds, and when the last server took the site out. */
type Span = Readonly<Record<'from' | 'to' | 'surelyFrom' | 'surelyTo' | 'leftAt', number>>

function readPeriod({ network, timeline }: World, { began, ended, left, keptAt }: Period): Span {
  const read = (time: string | null | undefined, unknown: number): number =>
    time == null ? unknown : Date.parse(time) - network.wallMs(OUTSIDE) + timeline.now
  return {
    from: read(began.earliest, -NEVER),
    to: read(ended?.latest, NEVER),
    surelyFrom: read(began.latest, NEVER),
    surelyTo: read(ended?.earliest, -NEVER),
    leftAt: read(left?.latest ?? keptAt, -NEVER),
  }
}

function covering(spans: readonly Span[], at: number): readonly Span[] {
  return spans.filter(({ from, to }) => from <= at + EXACT_MS && to >= at - EXACT_MS)
}

/** The outer bounds of the next outage may cover the same moment, but that one has not surely begun. */
function spanOf(spans: readonly Span[], seenAt: number): Span | undefined {
  const all = covering(spans, seenAt)
  return all.find(({ surelyFrom }) => surelyFrom <= seenAt + EXACT_MS) ?? all[0]
}

function findGap(spans: readonly Span[], downAt: number): string | false {
  return covering(spans, downAt).length === 0 && `it was down at ${formatTimelineTime(downAt)}`
}

function findWell(wellTimes: readonly number[], from: number, to: number): string | false {
  const wellAt = wellTimes.find((at) => at > from && at < to)
  return wellAt !== undefined && `it was well at ${formatTimelineTime(wellAt)}`
}

const NEVER = Number.POSITIVE_INFINITY
const EXACT_MS = 2000
/** A record is saved, servers find each other, and one asks and gets it. */
const SHARED_MS = 25_000

interface Past {
  readonly reports: readonly IncidentReportBody[]
  /** The server says that it may lack records. */
  readonly hasNotes: boolean
}

async function readPast(world: World, server: ServerMachine): Promise<Past | undefined> {
  const get = async <Body>(path: string): Promise<Body | undefined> => {
    const response = await call<Body>(world, server, { method: 'GET', path }, server.member)
    return response?.status === 200 ? response.body : undefined
  }
  const list = await get<Output<'GET /api/v1/incidents'>>('incidents')
  if (list === undefined) return undefined
  const reports: IncidentReportBody[] = []
  for (const { id } of list.incidents) {
    const report = await get<IncidentReportBody>(`incidents/${id}`)
    if (report !== undefined) reports.push(report)
  }
  return { reports, hasNotes: (list.notes ?? []).length > 0 }
}

function periodsOf(reports: readonly IncidentReportBody[], { service, pool }: ActualHarm): readonly Period[] {
  return reports
    .flatMap(({ site, services }) => (pool === undefined || site === pool.site ? services : []))
    .flatMap((report): readonly Period[] => (report.service !== service ? [] : pool ? report.outages : report.unserved))
}
