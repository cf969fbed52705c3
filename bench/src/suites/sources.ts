import { median, quantile } from '../measure/statistics.ts'
import type { Goal } from '../report/section.ts'
import {
  type Cost,
  countOctets,
  loadWhileChanging,
  QUERIES_PER_SECOND,
  timeChanges,
} from '../sources/measure-sources.ts'
import { CHANGES_PER_SECOND, SERVICES, withSourceFleet } from '../sources/source-fleet.ts'
import type { Bench, Suite } from './bench.ts'

const FEW = 100
const MANY = 10_000
/** For each of `--changes`. */
const TIMED = 2
const COUNTED = 40

/** Changes endpoints through the API of two servers with a common Redis: how soon they answer, and what that costs. */
export const sources: Suite = async (bench) => {
  const plain = await measure(bench, false)
  const checked = await measure(bench, true)
  const row = (what: string, format: (figures: Figures) => string): string[] => [what, format(plain), format(checked)]
  const cost = ({ quiet, changing, ratio }: Cost): string =>
    `${quiet.toFixed(2)}, ${changing.toFixed(2)}, ${ratio.toFixed(2)}`
  const whole = (count: number): string => Math.round(count).toLocaleString('en')
  return {
    title: 'Endpoints that come and go',
    text: `Two servers share a Redis, and sources list ${whole(MANY)} endpoints in ${SERVICES} services with the policy \`nearest\`. Each change is one
call of the API at the first server. With checks, both servers probe every endpoint over TCP, at once and then every ten minutes.

* Time to the answer: ${bench.changes * TIMED} changes, ten a second at most, until both servers answer with the new address.
* Load: the first server gets ${whole(QUERIES_PER_SECOND)} queries a second for these services, without and with ${CHANGES_PER_SECOND} changes a second in
  turn. It has one core for all of its threads. The whole process includes the API, the store, the disk and the probes.
* Octets: all that both servers send to Redis, as the mean of ${whole(bench.changes * COUNTED)} changes at ${CHANGES_PER_SECOND} a second, less what they send anyway.`,
    columns: ['figure', 'without checks', 'with checks'],
    rows: [
      row('from the call to the answers, median ms', ({ times }) => median(times).toFixed(1)),
      row('the same, p99', ({ times }) => quantile(times, 0.99).toFixed(1)),
      row('changes a second under load', ({ load }) => whole(load.changesPerSecond)),
      row('queries during changes', ({ load }) => whole(load.sent)),
      row('queries lost: quiet, changing', ({ load: { lost } }) => `${lost.quiet}, ${lost.changing}`),
      row('µs a query, answering thread: quiet, changing, ratio', ({ load }) => cost(load.answering)),
      row('µs a query, whole process: quiet, changing, ratio', ({ load }) => cost(load.whole)),
      row(`octets a change, ${FEW} endpoints in other sources`, ({ few }) => whole(few)),
      row(`octets a change, ${whole(MANY)} endpoints in other sources`, ({ many }) => whole(many)),
    ],
    goals: [
      {
        what: 'from a call to the answers of all servers, p99',
        value: quantile(plain.times, 0.99),
        max: 100,
        unit: ' ms',
      },
      ...goalsOf(plain, 'without checks'),
      ...goalsOf(checked, 'with checks'),
    ],
  }
}

type Figures = Awaited<ReturnType<typeof measure>>

async function measure(bench: Bench, isChecked: boolean) {
  const say = (what: string): void => bench.say(`${what}, ${isChecked ? 'with' : 'without'} checks`)
  say(`${FEW} endpoints`)
  const few = await withSourceFleet(bench, { endpoints: FEW, isChecked }, (fleet) =>
    countOctets(fleet, bench.changes * COUNTED),
  )
  say(`${MANY} endpoints`)
  return withSourceFleet(bench, { endpoints: MANY, isChecked }, async (fleet) => {
    const many = await countOctets(fleet, bench.changes * COUNTED)
    say('time to the answer')
    const times = await timeChanges(fleet, bench.changes * TIMED)
    say('under load')
    return { few, many, times, load: await loadWhileChanging(bench, fleet, Math.ceil(bench.rounds / 3)) }
  })
}

function goalsOf({ few, many, load }: Figures, kind: string): readonly Goal[] {
  return [
    { what: `queries lost while endpoints change, ${kind}`, value: load.lost.changing, max: 0, unit: '' },
    {
      what: `CPU of the answering thread against a quiet one, ${kind}`,
      value: load.answering.ratio,
      max: 1.1,
      unit: '',
    },
    { what: `CPU of the whole process against a quiet one, ${kind}`, value: load.whole.ratio, max: 1.1, unit: '' },
    { what: `octets of a change, ${MANY} against ${FEW} endpoints, ${kind}`, value: many / few, max: 2, unit: '' },
  ]
}
