import type { Answering, CountedLoad, ThreadStatus } from '@windrose/answering'
import type { QueryRates } from '@windrose/fleet'
import { Counter } from '@windrose/nameserver'
import type { Source } from '@windrose/system'

/** Measures the queries a second that this server answers and loses: the mean of the last minute. */
export class QueryRateMeter {
  readonly #answering: () => Pick<Answering, 'threads' | 'transport'> | undefined
  /** Milliseconds of a clock that never goes back. */
  readonly #now: () => number
  /** Totals of the last minute, oldest first. */
  readonly #counted: (Totals & { readonly at: number })[] = []

  constructor(answering: () => Pick<Answering, 'threads' | 'transport'> | undefined, now: () => number) {
    this.#answering = answering
    this.#now = now
  }

  /** Call it every few seconds: it measures since earlier calls. */
  read(): QueryRates {
    const answering = this.#answering()
    if (answering === undefined) return { answered: 0, lost: 0 }
    const counted = this.#counted
    const last = { ...countQueries(answering.threads()), at: this.#now() }
    if (counted.length === 0 || last.at - counted.at(-1)!.at >= STEP_MS) counted.push(last)
    while (counted.length > 1 && last.at - counted[1]!.at >= SPAN_MS) counted.shift()
    const first = counted[0]!
    const seconds = Math.max(1, (last.at - first.at) / 1000)
    const rateOf = (kind: keyof Totals): number => Math.max(0, last[kind] - first[kind]) / seconds
    return { answered: rateOf('answered'), lost: answering.transport.countsDrops ? rateOf('lost') : null }
  }
}

/** Numbers of queries since the start. */
interface Totals {
  readonly answered: number
  readonly lost: number
}

function countQueries(threads: readonly ThreadStatus[]): Totals {
  let answered = 0
  let lost = 0
  for (const { counters, kernelDrops, sendFailures } of threads) {
    for (let rcode = Counter.rcodes; rcode <= Counter.badvers; rcode++) answered += counters[rcode]!
    answered += counters[Counter.badcookie]!
    answered -= sendFailures
    lost += kernelDrops + sendFailures
  }
  return { answered, lost }
}

const STEP_MS = 1000
const SPAN_MS = 60_000

/** The answers that the threads have given since the start. */
export function countedLoad({ current }: Source<Answering | undefined>): CountedLoad {
  return current?.load() ?? { pools: [], moved: [] }
}
