import type { IncidentBody, StatusBody } from '@windrose/api'
import {
  departuresOf,
  errorsOf,
  formatClock,
  largestMove,
  outagesOf,
  strandedBy,
  titlesOf,
  WEIGHT_WORDS,
} from '@windrose/messages'
import { formatList, formatNumber, formatPercent, formatRoughDuration } from '@windrose/text'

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
 * Lists the effects of an incident on users, worst first, and then the reaction of DNS. New connections may fail until the last
 * cached answer has expired or the site works again, and while a service has no other healthy site. Errors began some time before
 * the first failed check, so their duration is left to the report, which has its bounds.
 */
export function userImpact(
  incident: IncidentBody,
  status: Pick<StatusBody, 'sites' | 'problems' | 'servers' | 'now'>,
): readonly UserImpact[] {
  const { sites, servers } = status
  const now = Date.parse(status.now)
  const move = largestMove(incident)
  const part =
    move === undefined ? 'Some clients' : `${formatPercent(move.share)} of ${WEIGHT_WORDS[move.by]} of ${move.service}`
  const extent = move?.share === 0 ? 'Few or no clients' : move ? `Up to ${part}` : part
  const titleOf = titlesOf(sites)
  const ongoing = (from: number): string => `Ongoing for ${formatRoughDuration(now - from)}.`
  const full = [...new Set(incident.full.map(({ site }) => site))].map((site): UserImpact => {
    const periods = incident.full.filter((full) => full.site === site)
    const bars = periods.map(
      ({ since, until }): Bar => ({ from: Date.parse(since), to: Date.parse(until ?? status.now), kind: 'mild' }),
    )
    const present = periods.findIndex(({ until }) => until === null)
    const totalMs = bars.reduce((sum, { from, to }) => sum + to - from, 0)
    const load = sites.find(({ name }) => name === site)?.load
    return {
      name: `${titleOf(site)} over capacity`,
      bars,
      verdict: present < 0 ? `Lasted ${formatRoughDuration(totalMs)}.` : ongoing(bars[present]!.from),
      detail: load && load.value !== null ? `${formatNumber(load.value)} of ${formatNumber(load.limit)}` : '',
    }
  })
  // A server that was lost with the site gives no answers, so nobody waits for it.
  const silent = servers.flatMap(({ vantage, name, state }) => (state === 'silent' ? `${vantage}/${name}` : []))
  const alive = incident.servers.filter(({ server }) => !silent.includes(server))
  const waiting = alive.filter(({ answersChangedAt }) => answersChangedAt === null).length
  const stranded = strandedBy([incident], status).map(({ subject }) => subject)
  const errors = errorsOf(incident).map(({ from, to }): Bar => ({ from, to: Math.min(to, now), kind: 'bad' }))
  const latest = errors.at(-1)
  // A server that has not reacted still answers with the site.
  const isProlonged = waiting > 0 && outagesOf(incident).at(-1)?.to === Infinity
  const isOngoing = latest !== undefined && (latest.to === now || isProlonged)
  const ended = latest === undefined ? 'None:' : `Ended for new connections by ${formatClock(latest.to, now)}.`
  const last = departuresOf(incident).at(-1)
  const left = Date.parse(last?.at ?? incident.downAt)
  const hasStayed = incident.services.every(({ leftAt }) => leftAt === null)
  const unserved = incident.services.flatMap((service) => service.unserved ?? [])
  const felt = latest === undefined ? 'no client had this site' : extent
  const earlier = unserved.length === 0 ? felt : `Users of ${formatList(unserved, 3)} had no healthy site`
  const moves = listMoves(incident, now)
  const rerouted = moves.slice(-1).map(
    ({ from, to }): UserImpact => ({
      name: 'Rerouted',
      bars: moves,
      verdict: to === now ? ongoing(from) : `Ended at ${formatClock(to, now)}.`,
      detail: to === now ? part : '',
    }),
  )
  const kept = incident.services.flatMap((hurt) => (hurt.keptAt && !hurt.now && !hurt.isFlapping ? hurt.service : []))
  const expiry = errorsOf(incident).at(-1)?.to ?? 0
  const expiring = expiry <= now ? 'caches expired' : `caches expire in ${formatRoughDuration(expiry - now)}`
  const open = kept.length > 0 ? `still in the answers of ${formatList(kept, 3)}` : 'some clients have no healthy site'
  const caches = expiry === Infinity ? open : expiring
  // Clients that leave for another dead site have not failed over.
  const reaction = stranded.length > 0 ? 'change' : 'failover'
  const cachedUntil = Math.min(Date.parse(incident.cachesExpireAt), errors.find(({ to }) => to >= left)?.to ?? left)
  return [
    {
      name: 'Errors',
      bars: isOngoing ? errors.with(-1, { ...latest, to: now }) : errors,
      verdict: isOngoing ? ongoing(latest.from) : ended,
      detail: stranded.length > 0 ? `Users of ${formatList(stranded, 3)}` : earlier,
    },
    ...rerouted,
    ...full,
    hasStayed
      ? { name: 'DNS', bars: [], verdict: 'In the answers:', detail: 'no client has a better site' }
      : {
          name: 'DNS',
          bars: [
            { from: Date.parse(incident.firstFailureAt), to: left, kind: 'waits' },
            { from: left, to: cachedUntil, kind: 'cached' },
          ],
          verdict: `${last === undefined ? 'First' : 'Last'} ${reaction} at ${formatClock(left, now)},`,
          detail: waiting > 0 ? `${waiting} of ${alive.length} servers pending` : caches,
        },
  ]
}

/** The periods in which clients had other sites. */
function listMoves({ rerouted }: IncidentBody, now: number): readonly Bar[] {
  const bars: Bar[] = []
  for (const period of rerouted?.periods.filter(({ moved }) => moved.length > 0) ?? []) {
    const from = Date.parse(period.from)
    const to = period.to === null ? now : Date.parse(period.to)
    bars.push({ from: bars.at(-1)?.to === from ? bars.pop()!.from : from, to, kind: 'mild' })
  }
  return bars
}
