import { parseArgs } from 'node:util'
import { PromiseCoverage } from './coverage.ts'
import { drawHistory } from './draw-history.ts'
import { formatFalseVerdicts, LOSSY_TRIALS } from './false-verdicts.ts'
import { GRAY_FIGURES } from './figures/gray.ts'
import { formatMoves } from './flapping-moves.ts'
import { formatTimelineTime, type SimulatedHistory } from './history.ts'
import { formatLayout } from './layout.ts'
import { play } from './play.ts'
import { SETS } from './sets.ts'
import { formatFailure, shrink, withSteps } from './shrink.ts'
import { formatTraffic, LARGE_FLEET, measureTraffic } from './store-traffic.ts'
import { formatFailoverTimes } from './subjects/blinks/failover-times.ts'
import { SUBJECTS } from './subjects/subjects.ts'
import { TRIGGERS } from './triggers.ts'

const USAGE = `usage: npm run simulate:fleet -- [--seed NUMBER] [--minutes NUMBER | --count NUMBER] [options]

Plays the history of one seed, or searches the seeds from there on. Prints how often each promise of docs/specification/promises.md
was judged and excused. Exits with 1 if one breaks.

  --seed NUMBER      default: by the time of day
  --minutes NUMBER   search for so long
  --count NUMBER     search so many seeds
  --subjects A,B     only these: ${SUBJECTS.map(({ name }) => name).join(', ')}
  --set NAME         histories of health alone: single (each fault in turn), several, or written;
                     of the alarm alone: outages, splits, or company (each seed is an hour without an outage);
                     of sites that half work: gray, paths, bursts, evidence, overloads, regret or firewalls;
                     of origins that limit their clients: limits;
                     of the share of requests that fail: shares; of its history: availability;
                     of deploys on a bad day: deploys;
                     of a receiver with page_after: waits, wobbles, or night (each seed is one event of a bad night);
                     of manual failback when all tiers fail together: blinks, or database (one blink of 6 s);
                     of alerts that end while a pool stays down: standby
  --without PART     plant a fault that the alarm must survive: incidents (switched off), or verdicts (frozen)
  --history NAME     the written history that triggers a planted fault; planted-faults.json has the names
  --keep-going       do not stop at a failure; print one line for each, without shrinking it
  --no-shrink        stop at the first failure, and print one line
  --steps 1,4,7      play only these steps of the seed
  --planted          instead, plant faults one at a time, and play the history of each, or search for two minutes;
                     rollouts and teams have further ones, and --history chooses those of one history
  --traffic          instead, measure what a server of a large fleet reads from a store
  --lossy            instead, count false verdicts on a network that loses packets, with down_after and without
  --failovers        instead, measure how long clients get a dead primary, with automatic and manual failback
  --flapping         instead, count the moves of clients whose pool fails for 5 s in each minute of an hour
  --gray A,B         instead, measure moves, failed shares and pages when sites half work: all, or some of
                     ${Object.keys(GRAY_FIGURES).join(', ')}
  --length NUMBER    the simulated minutes of each of these; default: 60
  --trace            print what the callers send and what the servers log`

interface Search {
  readonly seed: number
  readonly minutes: number
  readonly count: number
  readonly subjects: readonly string[] | undefined
  readonly set: string | undefined
  readonly trigger: string | undefined
  readonly steps: readonly number[] | undefined
  readonly keepsGoing: boolean
  readonly shrinks: boolean
  readonly isTraced: boolean
  readonly measuresTraffic: boolean
  readonly timesFailovers: boolean
  readonly isLossy: boolean
  readonly countsMoves: boolean
  readonly grayFigures: readonly string[] | undefined
  readonly lengthMinutes: number
}

function readArguments(): Search {
  const text = { type: 'string' } as const
  const flag = { type: 'boolean', default: false } as const
  const { values } = parseArgs({
    options: {
      seed: text,
      minutes: text,
      count: text,
      subjects: text,
      set: text,
      history: text,
      steps: text,
      gray: text,
      length: text,
      'keep-going': flag,
      'no-shrink': flag,
      trace: flag,
      traffic: flag,
      failovers: flag,
      lossy: flag,
      flapping: flag,
      help: flag,
    },
  })
  if (values.help) {
    console.log(USAGE)
    process.exit(0)
  }
  const numberOf = (option: string, given: string): number => {
    if (!/^\d{1,15}$/.test(given)) throw new Error(`--${option} ${JSON.stringify(given)}: expected a whole number`)
    return Number(given)
  }
  const subjects = values.subjects?.split(',')
  const unknown = subjects?.find((subject) => !SUBJECTS.some(({ name }) => name === subject))
  if (unknown !== undefined) throw new Error(`there is no subject ${JSON.stringify(unknown)}`)
  const { set, history: trigger } = values
  if (trigger !== undefined && !Object.hasOwn(TRIGGERS, trigger))
    throw new Error(
      `there is no history ${JSON.stringify(trigger)}: expected one of ${Object.keys(TRIGGERS).join(', ')}`,
    )
  if (set !== undefined && !Object.hasOwn(SETS, set)) throw new Error(`there is no set ${JSON.stringify(set)}`)
  const grayFigures = values.gray === 'all' ? Object.keys(GRAY_FIGURES) : values.gray?.split(',')
  const strange = grayFigures?.find((figure) => !Object.hasOwn(GRAY_FIGURES, figure))
  if (strange !== undefined) throw new Error(`there is no figure ${JSON.stringify(strange)}`)
  const lengthMinutes = numberOf('length', values.length ?? '60')
  if (lengthMinutes < 1 || lengthMinutes > WEEK_MINUTES)
    throw new Error(`--length ${lengthMinutes}: expected 1 to ${WEEK_MINUTES} minutes`)
  const {
    seed = trigger === undefined ? `${Date.now() % 1e9}` : '1',
    minutes,
    count = minutes === undefined ? '1' : undefined,
  } = values
  return {
    seed: numberOf('seed', seed),
    minutes: minutes === undefined ? Number.POSITIVE_INFINITY : numberOf('minutes', minutes),
    count: count === undefined ? Number.POSITIVE_INFINITY : numberOf('count', count),
    subjects,
    set,
    trigger,
    steps: values.steps?.split(',').flatMap((step) => (step === '' ? [] : numberOf('steps', step))),
    keepsGoing: values['keep-going'],
    shrinks: !values['no-shrink'] && !values['keep-going'] && !values.trace && values.steps === undefined,
    isTraced: values.trace,
    measuresTraffic: values.traffic,
    timesFailovers: values.failovers,
    isLossy: values.lossy,
    countsMoves: values.flapping,
    grayFigures,
    lengthMinutes,
  }
}

const WEEK_MINUTES = 7 * 24 * 60

async function printGrayFigures({ seed, grayFigures = [], lengthMinutes }: Search): Promise<void> {
  console.log(`seed ${seed}, ${lengthMinutes} simulated minutes`)
  for (const name of grayFigures)
    for await (const line of GRAY_FIGURES[name]!(seed, lengthMinutes * 60_000)) console.log(line)
}

/** Returns the number of histories that broke a promise. */
async function search({
  seed: first,
  minutes,
  count,
  subjects,
  set,
  trigger,
  steps,
  keepsGoing,
  shrinks,
  isTraced,
}: Search): Promise<number> {
  const trace = isTraced
    ? (at: number, text: string) => console.log(formatTimelineTime(at).padStart(8), text)
    : undefined
  const endsAt = performance.now() + minutes * 60_000
  const speeds = new Map<number, { playedMs: number; realMs: number }>()
  const coverage = new PromiseCoverage()
  let seed = first
  let broken = 0
  // Node ends without a word if a judge waits for something that needs simulated time.
  const onStuck = (): void => console.error(`seed ${seed} is stuck: a judge waits, and no time passes`)
  process.once('beforeExit', onStuck)
  for (; seed < first + count && performance.now() < endsAt && (broken === 0 || keepsGoing); seed++) {
    const draw = (): SimulatedHistory => {
      if (trigger !== undefined) return { ...TRIGGERS[trigger]!(), seed }
      return set === undefined ? drawHistory(seed, subjects) : SETS[set]!(seed)
    }
    const history = steps === undefined ? draw() : withSteps(draw(), steps)
    trace?.(0, `FLEET ${formatLayout(history.layout)}`)
    const startedAt = performance.now()
    const { breach, playedMs } = await play(history, trace, coverage)
    const speed = speeds.get(history.layout.servers.length) ?? { playedMs: 0, realMs: 0 }
    speeds.set(history.layout.servers.length, {
      playedMs: speed.playedMs + playedMs,
      realMs: speed.realMs + performance.now() - startedAt,
    })
    if (breach === undefined) continue
    broken++
    console.log(`seed ${seed} breaks ${breach.promise} at ${formatTimelineTime(breach.at)}: ${breach.text}`)
    if (!shrinks) continue
    const failure = await shrink(draw, breach)
    const choice = Object.entries({ subjects, set, history: trigger })
      .map(([option, value]) => (value === undefined ? '' : ` --${option} ${value}`))
      .join('')
    const again = `--seed ${seed}${choice} --steps ${failure.kept.join() || ','}`
    console.log(`\n${formatFailure(draw(), failure)}\n\nagain with: npm run simulate:fleet -- ${again} --trace\n`)
  }
  process.off('beforeExit', onStuck)
  console.log(coverage.format())
  console.log(`seeds ${first} to ${seed - 1}: ${broken} of ${seed - first} histories broke a promise`)
  for (const [servers, { playedMs, realMs }] of [...speeds].sort(([a], [b]) => a - b)) {
    console.log(
      `${servers} servers: ${Math.round(playedMs / 60_000)} simulated minutes, ${Math.round(playedMs / realMs)} times as fast as real time`,
    )
  }
  return broken
}

let asked: Search
try {
  asked = readArguments()
} catch (error) {
  console.error(`${(error as Error).message}\n\n${USAGE}`)
  process.exit(2)
}
if (asked.measuresTraffic) console.log(formatTraffic(await measureTraffic(LARGE_FLEET)))
else if (asked.grayFigures !== undefined) await printGrayFigures(asked)
else if (asked.countsMoves) console.log(await formatMoves(asked.seed))
else if (asked.timesFailovers) for await (const line of formatFailoverTimes(asked.seed)) console.log(line)
else if (asked.isLossy) for (const trial of LOSSY_TRIALS) console.log(await formatFalseVerdicts(trial))
else process.exitCode = (await search(asked)) > 0 ? 1 : 0
