import type { IncidentBody, StatusBody } from '@windrose/api'
import { duration, largestMove, percent, queryCount, titlesOf, WEIGHT_WORDS } from '@windrose/api'

/** A period of an incident, in epoch milliseconds. */
interface Bar {
  readonly from: number
  readonly to: number
  /** `bad`: errors; `mild`: slower service; `waits` and `cached`: DNS before and after its reaction. */
  readonly kind: 'bad' | 'mild' | 'waits' | 'cached'
}

/** A row of the incident: its periods, with a text for duration and extent. */
export interface UserImpact {
  readonly name: string
  readonly bars: readonly Bar[]
  readonly verdict: string
  readonly detail: string
}

/**
 * Lists the effects of an incident on users, worst first, and then the reaction of DNS. Errors may last from the first failed
 * check until the last cached answer has expired. That is an upper limit, so the text says "up to".
 */
export function userImpact(incident: IncidentBody, sites: StatusBody['sites'], now: number): readonly UserImpact[] {
  const [failed, down, expire] = [incident.firstFailureAt, incident.downAt, incident.cachesExpireAt].map(
    Date.parse,
  ) as [number, number, number]
  const move = largestMove(incident)
  const part = move === undefined ? 'Some clients' : `${percent(move.share)} of ${WEIGHT_WORDS[move.by]}`
  const isOver = expire <= now
  const titleOf = titlesOf(sites)
  const lasted = (from: number, to: number): string =>
    to <= now ? `Over after ${duration(to - from)}.` : `For ${duration(now - from)} now.`
  const full = [...new Set(incident.full.map(({ site }) => site))].map((site): UserImpact => {
    const periods = incident.full.filter((one) => one.site === site)
    const bars = periods.map(({ since, until }) => {
      return { from: Date.parse(since), to: until === null ? now : Date.parse(until), kind: 'mild' as const }
    })
    const present = periods.findIndex(({ until }) => until === null)
    const totalMs = bars.reduce((sum, { from, to }) => sum + to - from, 0)
    const load = sites.find(({ name }) => name === site)?.load
    return {
      name: `${titleOf(site)} full`,
      bars,
      verdict: present < 0 ? `Over after ${duration(totalMs)}.` : `For ${duration(now - bars[present]!.from)} now.`,
      detail: load && load.value !== null ? `${queryCount(load.value)} of ${queryCount(load.limit)}` : '',
    }
  })
  const waiting = incident.servers.filter(({ answersChangedAt }) => answersChangedAt === null).length
  return [
    {
      name: 'Errors',
      bars: [{ from: failed, to: Math.min(expire, now), kind: 'bad' }],
      verdict: lasted(failed, expire),
      detail: `Up to ${part.toLowerCase()}`,
    },
    {
      name: 'Farther',
      bars: [{ from: down, to: now, kind: 'mild' }],
      verdict: `For ${duration(now - down)} now.`,
      detail: part,
    },
    ...full,
    {
      name: 'DNS',
      bars: [
        { from: failed, to: down, kind: 'waits' },
        { from: down, to: Math.min(expire, now), kind: 'cached' },
      ],
      verdict: `Reacted in ${duration(down - failed)},`,
      detail:
        waiting > 0
          ? `${waiting} of ${incident.servers.length} servers not yet`
          : isOver
            ? `caches expired after ${duration(expire - failed)}`
            : `caches expire in ${duration(expire - now)}`,
    },
  ]
}
