import { type Estimate, geometricMean, mean, ratioOfMeans, standardError } from '../measure/statistics.ts'
import type { Goal, Section } from '../report/section.ts'
import { countMoves, exposedShare, secondsUntilLeft } from './figures.ts'
import { type Outcome, type Seen, VISIT_MS } from './play-trials.ts'
import { FIXED, SCENES, type Scene, STANDBY_CAPACITY } from './scenes.ts'
import { type Cost, WATCHED } from './small-standbys.ts'
import { PATIENCE_MS } from './user.ts'

/** The titles of the balancers that are compared with each other. */
export const OWN = 'windrose'
export const OTHER = 'the other version'
export const gdnsdTitle = (downThresh: number): string => `gdnsd, \`down_thresh\` ${downThresh}`
const TUNED = gdnsdTitle(3)

export interface Run {
  readonly outcomes: readonly Outcome[]
  readonly costs: readonly Cost[]
  /** The epoch milliseconds of the probes of an address. */
  readonly probesOf: (address: string, path: string) => readonly number[]
  /** The length of a lasting fault. */
  readonly seconds: number
  readonly intervalS: number
  /** The longest time for which the users waited for a processor. */
  readonly stallMs: number
  /** The share of the time in which the machine's cores were not idle, from 0 to 1. */
  readonly busyShare: number
}

/** One value for each trial of a scene that a balancer has watched. */
type Figure = (title: string, scene: Scene) => readonly number[]

/** The table of a run, and its goals. */
export function reportTrials(run: Run): Section {
  const { costs, probesOf, seconds, intervalS, stallMs, busyShare } = run
  const all = run.outcomes.map(withFixedAnswer)
  const outcomes = all.filter(({ isSpoiled }) => !isSpoiled)
  const titles = all[0]!.seen.map(({ rival }) => rival.title)
  const trialsOf = (scene: Scene): readonly Outcome[] => outcomes.filter(({ trial }) => trial.scene === scene)
  const each =
    (measure: (outcome: Outcome, seen: Seen) => number): Figure =>
    (title, scene) =>
      trialsOf(scene).flatMap((trial) =>
        trial.seen.flatMap((seen) => (seen.rival.title === title ? measure(trial, seen) : [])),
      )
  const failing = new Map(
    HARMFUL.map((scene) => [
      scene,
      100 * mean(trialsOf(scene).flatMap(({ served }) => served.map((isServed) => +!isServed))),
    ]),
  )
  const exposed = each(exposedShare)
  const failed: Figure = (title, scene) => exposed(title, scene).map((share) => share * failing.get(scene)!)
  const left = each((outcome, seen) => secondsUntilLeft(outcome, seen) ?? seconds)
  const stayed = each((outcome, seen) => Number(secondsUntilLeft(outcome, seen) === undefined))
  const moves = each(({ trial }, { visits }) => sum(Object.values(countMoves(trial, visits))))
  const needless = each(({ trial }, { looks }) => countMoves(trial, looks).away)
  const probes = each(({ trial, startedAt }, { rival }) => {
    const times = probesOf(trial.addresses[0]!, rival.path)
    return (
      (60 * times.filter((at) => at >= startedAt && at < startedAt + 1000 * seconds).length) / seconds / rival.places
    )
  })
  const ratioOf = (scene: Scene): Estimate => ratioOfMeans(exposed(OWN, scene), exposed(TUNED, scene))
  const ratios = PARTIAL.map(ratioOf)
  const overall = geometricMean(ratios)
  const worst = ratios.toSorted((a, b) => b.value - a.value)[0]!
  const leaving = (title: string): Estimate => {
    const means = PARTIAL.map((scene) => estimate(left(title, scene)))
    return {
      value: mean(means.map(({ value }) => value)),
      error: Math.hypot(...means.map(({ error }) => error)) / means.length,
    }
  }
  const seenOf = (title: string): readonly Seen[] =>
    all.flatMap(({ seen }) => seen.filter(({ rival }) => rival.title === title))
  const answersOf = (title: string): readonly unknown[] =>
    seenOf(title).flatMap(({ looks, visits }) => [...looks, ...visits])
  const cachedOf = (title: string): readonly unknown[] =>
    costs.flatMap((cost) => (cost.title === title ? cost.answers : []))
  const lost = [...titles.flatMap(answersOf), ...titles.flatMap(cachedOf)].filter((isServed) => !isServed).length
  const spoiledSmall = new Set(costs.flatMap(({ trial, isSpoiled }) => (isSpoiled ? trial : [])))
  const spoiled = all.length - outcomes.length + spoiledSmall.size
  const secondsLost: Figure = (title, scene) =>
    costs
      .filter((cost) => cost.title === title && cost.trial.scene === scene && !spoiledSmall.has(cost.trial))
      .map((cost) => cost.secondsLost)
  const rows = (what: string, scenes: readonly Scene[], format: (title: string, scene: Scene) => string): string[][] =>
    scenes.map((scene) => [
      `${what}: ${scene.title}`,
      ...titles.map((title) => format(title, scene)),
      String(trialsOf(scene).length),
      format === formatFailed ? formatEstimate(ratioOf(scene), 2) : '',
    ])
  const formatFailed = (title: string, scene: Scene): string => formatEstimate(estimate(failed(title, scene)), 2)
  return {
    title: 'How many requests fail',
    text: `A fault lasts ${seconds} s, unless its name says otherwise. Each trial has a site, a name and a spare site. windrose has no tuning key,
and probes every ${intervalS} s. So does gdnsd where its column names only a threshold.
Every ${VISIT_MS / 1000} s a user resolves each name through an unbound. A request fails without status 200 within ${PATIENCE_MS / 1000} s.
The column \`${FIXED}\` shows what happens without steering. A small standby carries ${100 * STANDBY_CAPACITY} % of the load, and sheds the excess.
Seconds lost are the share of the requests that fail, summed over ${WATCHED * seconds} s.
[The method](README.md#unreliable-sites) has the settings, and the limits of the figures.

Over the ${PARTIAL.length} partial failures of a whole site, windrose compares with ${TUNED} as follows:

* The ratios of failed requests have a geometric mean of ${formatEstimate(overall, 2)}.
* The worst ratio is ${formatEstimate(worst, 2)}, at ${PARTIAL[ratios.indexOf(worst)]!.title}.
* The site is left after ${formatEstimate(leaving(OWN), 1)} s on average, against ${formatEstimate(leaving(TUNED), 1)} s.

Figures are means over the trials, ± one standard error. Needless moves are sums. A machine that was never left counts as ${seconds} s, and the number
of such trials is in brackets. In this run, ${lost} queries got no address, and the users' process stalled for at most ${stallMs.toFixed(0)} ms.
${spoiled === 0 ? '' : `${spoiled} trials do not count, because a balancer had left the machine before its fault. `}The machine was ${(100 * busyShare).toFixed(0)} % busy.`,
    columns: ['figure', ...titles, 'trials', `${OWN} / \`down_thresh\` 3`],
    rows: [
      ...rows('% of requests that fail', HARMFUL, formatFailed),
      ...SMALL.map((scene) => [
        `seconds lost with a small standby: ${scene.title}`,
        ...titles.map((title) => formatEstimate(estimate(secondsLost(title, scene)), 1)),
        String(secondsLost(OWN, scene).length),
        formatEstimate(ratioOfMeans(secondsLost(OWN, scene), secondsLost(TUNED, scene)), 2),
      ]),
      ...rows('seconds until first left', HARMFUL, (title, scene) => {
        const never = sum(stayed(title, scene))
        return `${formatEstimate(estimate(left(title, scene)), 1)}${never > 0 ? ` (${never})` : ''}`
      }),
      ...rows('moves of the users', HARMFUL, (title, scene) => mean(moves(title, scene)).toFixed(1)),
      ...rows('needless moves', HARMLESS, (title, scene) => String(sum(needless(title, scene)))),
      ...rows('probes a minute from each place', STEADY, (title, scene) =>
        formatEstimate(estimate(probes(title, scene)), 1),
      ),
      ['TTLs of the answers, s', ...titles.map((title) => (title === FIXED ? '' : formatTtls(seenOf(title))))],
    ],
    goals: [
      { what: `failed requests / ${TUNED}: geometric mean`, value: overall.value, max: 0.5, unit: '×' },
      { what: `failed requests / ${TUNED}: the worst`, value: worst.value, max: 1, unit: '×' },
      ...Object.entries(LEAVING_MAX_S).map(([title, max]) => ({
        what: `leaving a site with ${title}`,
        value: mean(left(OWN, sceneOf(title))),
        max,
        unit: ' s',
      })),
      ...(titles.includes(OTHER)
        ? [
            ...DEAD.map((scene) => againstOther('seconds until left', left, scene, 1.05)),
            ...PARTIAL.map((scene) => againstOther('failed requests', exposed, scene, 1.3)),
            againstOther('needless moves', needless, sceneOf('50 % errors for 10 s'), 0.33),
            ...STEADY.map((scene) => againstOther('probes', probes, scene, 1)),
          ]
        : []),
      { what: 'queries without an address', value: lost, max: 0, unit: '' },
      { what: 'trials whose machine was left before its fault', value: spoiled, max: 0, unit: '' },
    ],
    flaw:
      flawOfLoad(stallMs, busyShare) ??
      titles
        .map((title) => flawOfAnswers(title, answersOf(title)) ?? flawOfAnswers(title, cachedOf(title)))
        .find(Boolean),
  }
}

/** A fixed answer needs no program. Its users meet the failures that were measured at the faulty machine. */
function withFixedAnswer(outcome: Outcome): Outcome {
  const answers = [{ addresses: outcome.trial.addresses, ttl: 0 }]
  const rival = { title: FIXED, path: '', places: 1, port: 0, resolverPort: 0 }
  return { ...outcome, seen: [...outcome.seen, { rival, looks: answers, visits: answers }] }
}

/** The users have the highest priority, so they can keep their pace while the balancers wait for a processor. */
export function flawOfLoad(stallMs: number, busyShare: number): string | undefined {
  if (stallMs > STALL_MAX_MS) return `the users stalled for ${stallMs.toFixed(0)} ms: use an idle machine`
  if (busyShare > BUSY_MAX) return `the machine was ${(100 * busyShare).toFixed(0)} % busy: use an idle or faster one`
  return undefined
}

/** A balancer that has crashed would seem never to leave a site. */
export function flawOfAnswers(title: string, answers: readonly unknown[]): string | undefined {
  const lost = answers.filter((isServed) => !isServed).length
  if (lost <= LOST_MAX * answers.length) return undefined
  return `${title} gave no address for ${lost} of ${answers.length} queries: check that it keeps running`
}

const LOST_MAX = 0.01
const BUSY_MAX = 0.97
const STALL_MAX_MS = 1000
const PARTIAL = SCENES.filter(({ group }) => group === 'partial')
const HARMFUL = SCENES.filter(({ group }) => group !== 'harmless' && group !== 'small standby')
const DEAD = SCENES.filter(({ group }) => group === 'dead')
const SMALL = SCENES.filter(({ group }) => group === 'small standby')
const HARMLESS = SCENES.filter(({ group }) => group === 'harmless')
/** The scenes whose probes are counted. */
export const STEADY: readonly Scene[] = HARMLESS.filter(({ burstMs }) => burstMs === undefined)
const LEAVING_MAX_S = { '50 % errors': 18, '20 % errors': 45, '40 % packet loss': 20, '25 % packet loss': 32 }

function sceneOf(title: string): Scene {
  return SCENES.find((scene) => scene.title === title)!
}

/** The goal that a figure is at most `max` times that of the other version. Its title has the standard error of the ratio. */
function againstOther(what: string, figure: Figure, scene: Scene, max: number): Goal {
  const own = estimate(figure(OWN, scene))
  const other = estimate(figure(OTHER, scene))
  const value = own.value / other.value
  const error = value * Math.hypot(own.error / own.value, other.error / other.value)
  return { what: `${what} / ${OTHER}: ${scene.title} (± ${error.toFixed(2)})`, value, max, unit: '×' }
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0)
}

function estimate(values: readonly number[]): Estimate {
  return { value: mean(values), error: standardError(values) }
}

function formatEstimate({ value, error }: Estimate, digits: number): string {
  return `${value.toFixed(digits)} ± ${error.toFixed(digits)}`
}

function formatTtls(seen: readonly Seen[]): string {
  const ttls = new Set(seen.flatMap(({ looks }) => looks.flatMap((answer) => answer?.ttl ?? [])))
  return ttls.size === 1 ? String(...ttls) : `${Math.min(...ttls)} to ${Math.max(...ttls)}`
}
