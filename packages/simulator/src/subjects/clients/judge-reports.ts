import type { IncidentReportBody, Output } from '@windrose/api'
import { printTime } from '../../history.ts'
import type { SimulatedProcess } from '../../host/process.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { JUDGE_MS } from '../../play.ts'
import type { FaultKind } from '../../world/faults.ts'
import { OUTSIDE } from '../../world/layout.ts'
import { call } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import type { Hearing } from '../sources/hearing.ts'
import type { Harm, Harms } from './harms.ts'
import type { Sample } from './sample.ts'
import type { Pool } from './services.ts'

type Period = Pick<IncidentReportBody['services'][number]['outages'][number], 'began' | 'ended'> &
  Partial<Pick<IncidentReportBody['services'][number]['outages'][number], 'left'>>

/** A client got a pool from `since`, and other pools `at` this time. */
interface Departure {
  readonly pool: Pool
  readonly key: string
  readonly since: number
  readonly at: number
  readonly allDownAt: number
}

interface Answered {
  readonly process: SimulatedProcess | undefined
  /** By pool of the answer: since when this process has given it to the client without a break. */
  readonly since: ReadonlyMap<Pool, number>
  /** When the client last had no working address at any site. */
  readonly allDownAt: number
}

/** A4: at the end of a history, each server has each harm in a report, with true times. */
export class ReportJudge {
  readonly #harms: Harms
  /** By server and client: its last answer. */
  readonly #answered = new Map<string, Answered>()
  readonly #departures: Departure[] = []

  constructor(harms: Harms) {
    this.#harms = harms
  }

  readonly record = ({ world, server, client, answer }: Sample): void => {
    const key = `${server.name} ${client.site} ${client.family}`
    const pools = client.pools.filter(({ addresses }) => addresses.some((one) => answer.includes(one)))
    const [{ process }, at] = [server, world.timeline.now]
    const last = this.#answered.get(key)
    const before = last?.process === process ? last?.since : undefined
    const allDownAt = client.addresses.some((one) => world.network.isUp(one)) ? (last?.allDownAt ?? -NEVER) : at
    // EA4: a server that was cut off does not count for the time at which a site left.
    if (!world.network.reaches(server.member, OUTSIDE)) return void this.#answered.delete(key)
    for (const [pool, since] of before ?? [])
      if (!pools.includes(pool) && answer.every((one) => world.network.isUp(one)) && answer.length > 0)
        this.#departures.push({ pool, key, since, at, allDownAt })
    this.#answered.set(key, {
      process,
      allDownAt,
      since: new Map(pools.map((pool) => [pool, before?.get(pool) ?? at])),
    })
  }

  async judge(world: World, hearing: Hearing, server: ServerMachine): Promise<void> {
    const { network, timeline } = world
    const hasHad = (...kinds: FaultKind[]): boolean => network.episodes.some(({ fault }) => kinds.includes(fault.kind))
    const harms = this.#harms.all.filter(({ seenAt }) => seenAt < timeline.now - SHARED_MS)
    const isApart = timeline.now - hearing.wholeSince < SHARED_MS
    const past = harms.length === 0 ? undefined : await readPast(world, server)
    for (const harm of past === undefined ? [] : harms) {
      const periods = periodsOf(past!.reports, harm)
      const flaw = this.#findFlaw(world, harm, periods)
      const isWitness = server.process!.startedAt < harm.wellAt && hearing.cutAt < harm.wellAt
      const mayLack = !isWitness && (Number.isFinite(hearing.forgotAt) || (isApart && past!.hasNotes))
      if (!world.demands('A4', hasHad('clock', 'days') ? 'EA5' : hasHad('starved') ? 'EH2' : mayLack && 'EA4')) continue
      if (flaw !== undefined)
        world.breach('A4', `${server.name} reports ${JSON.stringify(periods)} of ${harm.name}, but ${flaw}`)
    }
  }

  #findFlaw({ network, timeline }: World, harm: Harm, periods: readonly Period[]): string | undefined {
    const { pool, seenAt, deadAt, lastDeadAt } = harm
    const read = (time: string | null | undefined, unknown: number): number =>
      time == null ? unknown : Date.parse(time) - network.wallMs(OUTSIDE) + timeline.now
    const covering = (from: number, to: number): readonly Period[] =>
      periods.filter(({ began, ended }) => {
        return read(began.earliest, -NEVER) <= from + EXACT_MS && read(ended?.latest, NEVER) >= to - EXACT_MS
      })
    const [period] = covering(seenAt, seenAt)
    if (period === undefined) return `it was down at ${printTime(seenAt)}`
    // EH4: under several faults, servers may disagree about when one outage ends and the next begins.
    if (deadAt === undefined || network.episodes.length > 1) return undefined
    const isMissed = (at: number): boolean => covering(at, at).length === 0
    if (isMissed(deadAt)) return `it has been dead since ${printTime(deadAt)}`
    if (pool === undefined) return undefined
    if (isMissed(lastDeadAt)) return `it was dead until ${printTime(lastDeadAt)}`
    const [from, to] = [read(period.began.latest, NEVER), read(period.ended?.earliest, -NEVER)]
    const wellAt = this.#harms.wellTimes.get(pool)!.find((at) => at > from + EXACT_MS && at < to - EXACT_MS)
    if (wellAt !== undefined) return `it was well at ${printTime(wellAt)}`
    // A server that was cut off may add its own outage, whose wide bounds overlap that of the others.
    const leftAt = Math.max(...covering(seenAt, seenAt).map(({ left }) => read(left?.latest, -NEVER)))
    // `left` does not count a later return of the site: when all others are down too, or at a server that was down.
    // It may have left and returned between two samples.
    const own = this.#departures
      .filter((one) => one.pool === pool && one.at > harm.wellAt && one.at <= seenAt)
      .filter(({ since, allDownAt }) => leftAt === -NEVER || (since <= leftAt + JUDGE_MS && allDownAt < leftAt))
    const last = own.findLast((one) => one === own.find(({ key }) => key === one.key))
    if (last !== undefined && last.at > leftAt + EXACT_MS + JUDGE_MS)
      return `${last.key} got it until ${printTime(last.at)}`
    return undefined
  }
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

function periodsOf(reports: readonly IncidentReportBody[], { service, pool }: Harm): readonly Period[] {
  return reports
    .flatMap(({ site, services }) => (pool === undefined || site === pool.site ? services : []))
    .flatMap((one): readonly Period[] => (one.service !== service ? [] : pool ? one.outages : one.unserved))
}
