import { mean, standardError } from '../measure/statistics.ts'
import { type Rival, TTL_S } from '../outage/rivals.ts'
import type { Goal, Section } from '../report/section.ts'
import { FAULT_NAMES, type FaultName, REPETITIONS } from './faulty-origins.ts'
import { type Outcome, VISIT_MS } from './play-trials.ts'
import { PATIENCE_MS, type Visit } from './user.ts'

/** The balancers of a run. `other` is another version of windrose; `tuned` is a gdnsd that needs as few failures as windrose. */
export type Field = Readonly<Record<'own' | 'powerdns' | 'gdnsd' | 'tuned', Rival> & { other?: Rival }>

/** `seconds` is the length of each fault. `stallMs` is the longest time for which the users waited for a processor. */
export function reportTrials(field: Field, outcomes: readonly Outcome[], seconds: number, stallMs: number): Section {
  const rivals = Object.values(field)
  const each =
    (measure: (outcome: Outcome) => number): Figure =>
    (rival, fault) =>
      outcomes.filter((one) => one.rival === rival && one.fault === fault).map(measure)
  const failed = each(({ visits }) => 100 * mean(visits.map(({ hasFailed }) => Number(hasFailed))))
  const left = each(({ leftAfter }) => leftAfter ?? seconds)
  const stayed = each(({ leftAfter }) => Number(leftAfter === undefined))
  const moves = each(({ visits }) => countMoves(visits))
  const rows = (what: string, print: (rival: Rival, fault: FaultName) => string): string[][] =>
    FAULT_NAMES.map((fault) => [`${what}: ${fault}`, ...rivals.map((rival) => print(rival, fault))])
  const strays = outcomes.flatMap(({ visits }) => visits.filter(({ site, hasFailed }) => hasFailed && site !== 'first'))
  return {
    title: 'How many requests fail',
    text: `Each fault hits ${REPETITIONS} sites for ${seconds} s. A site has one endpoint, one name and a healthy spare site. Every ${VISIT_MS / 1000} s a user resolves
each name through an unbound, and sends an HTTP request on a new connection. It fails without status 200 within ${PATIENCE_MS / 1000} s. All
balancers probe every 5 s, and have a TTL of at most ${TTL_S} s. [The method](README.md#unreliable-sites) has their settings, and its limits.

Figures are means over the sites, ± one standard error. A site that was never left counts as ${seconds} s, and the number of such sites is
in brackets. In this run, ${strays.length} requests failed at a resolver or a spare site, and the users' process stalled for at most ${stallMs.toFixed(0)} ms.`,
    columns: ['figure', ...rivals.map(({ title }) => title)],
    rows: [
      ...rows('% of requests that fail', (rival, fault) => printMean(failed(rival, fault))),
      ...rows('seconds until first left', (rival, fault) => {
        const never = stayed(rival, fault).filter(Boolean).length
        return `${printMean(left(rival, fault))}${never > 0 ? ` (${never})` : ''}`
      }),
      ...rows('moves of the users', (rival, fault) => mean(moves(rival, fault)).toFixed(1)),
    ],
    goals: [
      ...listGoals(field, failed, left),
      { what: 'requests that failed at a resolver or a spare site', value: strays.length, max: 0, unit: '' },
      { what: 'longest stall of the users', value: stallMs, max: 1000, unit: ' ms' },
    ],
  }
}

/** One value for each repetition. */
type Figure = (rival: Rival, fault: FaultName) => readonly number[]

function listGoals({ own, other, powerdns, gdnsd, tuned }: Field, failed: Figure, left: Figure): readonly Goal[] {
  const leaving = (fault: FaultName, max: number): Goal => ({
    what: `leaving a site with ${fault}`,
    value: mean(left(own, fault)),
    max,
    unit: ' s',
  })
  const failing = (title: string, peers: readonly Rival[]): readonly Goal[] =>
    (['25 % packet loss', '40 % packet loss'] as const).map((fault) => ({
      what: `failed requests at ${fault} / ${title}`,
      value: mean(failed(own, fault)) / Math.min(...peers.map((peer) => mean(failed(peer, fault)))),
      max: 0.5,
      unit: '×',
    }))
  const goals = [
    leaving('50 % errors', 60),
    leaving('20 % errors', 180),
    ...failing('the better of PowerDNS and gdnsd', [powerdns, gdnsd]),
    ...failing(tuned.title, [tuned]),
  ]
  if (other === undefined) return goals
  const before = left(other, 'dead')
  const delays = left(own, 'dead').map((seconds, i) => seconds - before[i]!)
  // A difference within two standard errors cannot be told from chance.
  const max = Number((2 * standardError(delays)).toFixed(2))
  return [...goals, { what: 'leaving a dead site, later than the other version', value: mean(delays), max, unit: ' s' }]
}

function countMoves(visits: readonly Visit[]): number {
  const sites = visits.flatMap(({ site }) => site ?? [])
  return sites.filter((site, i) => site !== (sites[i - 1] ?? 'first')).length
}

function printMean(values: readonly number[]): string {
  return `${mean(values).toFixed(1)} ± ${standardError(values).toFixed(1)}`
}
