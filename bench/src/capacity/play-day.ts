import { type CapacityState, type MeasuredSite, NOBODY_MOVED, stepCapacity } from '@windrose/fleet'
import { SeededRandom } from '../load/seeded-random.ts'
import { DayAnswers } from './day-answers.ts'
import { demandAt, EVENTS, INTERVAL_S, STEPS_A_DAY } from './day-demand.ts'
import type { DayWorld } from './day-world.ts'
import { TurnCounter } from './turn-counter.ts'

/** How sites report their load. */
export interface LoadSource {
  readonly kind: 'off' | 'counted' | 'reported'
  /** Delay until a figure is known, in seconds. */
  readonly lateS: number
  /** How long a user causes load after the last answer with the site, in seconds. */
  readonly sessionS: number
}

/** The results of a day. */
export interface DayReport {
  /** The highest load of any site in any step, as a part of its capacity. */
  readonly peakUse: number
  /** The highest such load while a site is down. */
  readonly peakUseInOutage: number
  /**
   * Minutes, summed over sites, in which the load of a site was more than 5 % above its target while other healthy sites had room
   * for it.
   */
  readonly minutesOver: number
  /** The total demand that moved between sites, as a multiple of the whole demand. */
  readonly moved: number
  /**
   * The largest part of a country's clients that the capacity rule moved in one step; moves because of health are not included.
   */
  readonly largestStep: number
  /** The highest number of times in one hour that the share of a site in a country changed its direction by more than 1 %. */
  readonly turnsAnHour: number
  /** The mean distance from a query to its site. */
  readonly kilometres: number
}

/**
 * Simulates a day in steps of five seconds. Servers count their answers, the capacity rule sets the shares, and users follow when
 * their cached answers expire, a sixth of them in each step.
 */
export function playDay(world: DayWorld, source: LoadSource, steps: number = STEPS_A_DAY): DayReport {
  const width = world.sites.length
  const random = new SeededRandom(1)
  const noise = new SeededRandom(2)
  const answers = new DayAnswers(world)
  const turns = new TurnCounter(world.areas.length * width, 3600 / INTERVAL_S)
  const felt = { peakUse: 0, peakUseInOutage: 0, siteSteps: 0, kilometres: 0, queries: 0, moved: 0, largestStep: 0 }
  const figures: Float64Array[] = []
  const sessions = new Float64Array(width)
  let state: CapacityState = NOBODY_MOVED
  let before:
    | { readonly shares: Float64Array; readonly down: number; readonly measured: readonly MeasuredSite[] }
    | undefined
  for (let step = 0; step < steps; step++) {
    const down = siteDown(world, step)
    const isTurned = before !== undefined && before.down !== down
    // Checks detect the failure, and the rule runs at once.
    if (isTurned)
      state = stepCapacity(
        state,
        before!.measured.map((site, i) => ({ ...site, isUp: i !== down })),
        300,
      )
    const demand = demandAt(world, step, random)
    const { shares, flows } = answers.answer(demand, down, source.kind === 'off' ? NOBODY_MOVED : state)
    const costs = world.sites.map((_, site) => (source.kind === 'reported' ? costAt(site, step) : 1))
    const loads = answers.loads(demand)
    loads.forEach((load, site) => {
      sessions[site]! +=
        (load * costs[site]! - sessions[site]!) * Math.min(1, INTERVAL_S / Math.max(INTERVAL_S, source.sessionS))
    })
    figures.push(sessions.map((load) => load * (1 + FIGURE_NOISE * (noise.below(2001) / 1000 - 1))))
    const known = figures.length * INTERVAL_S > source.lateS ? figures.shift() : undefined
    const measured = world.sites.map(({ name, capacity }, site) => ({
      name,
      flow: flows[site]!,
      isUp: site !== down,
      most: capacity * TARGET * (source.kind === 'reported' ? meanCost(site) : 1),
      ...(source.kind === 'reported'
        ? { reported: known === undefined ? { problem: 'late' } : { figure: known[site]! } }
        : {}),
    }))
    state = stepCapacity(state, measured, INTERVAL_S * 1000)
    const last = before
    before = { shares, down, measured }
    if (step < FIRST_FELT) continue
    const use = world.sites.map(({ capacity }, site) =>
      site === down
        ? 0
        : source.kind === 'reported'
          ? sessions[site]! / meanCost(site) / capacity
          : loads[site]! / capacity,
    )
    feel(world, use, down, felt)
    demand.forEach((load, area) => {
      felt.queries += load
      let part = 0
      for (let site = 0, cell = area * width; site < width; site++, cell++) {
        felt.kilometres += load * shares[cell]! * world.distances[cell]!
        if (last !== undefined) part += Math.max(0, last.shares[cell]! - shares[cell]!)
      }
      felt.moved += part * load
      if (!isTurned) felt.largestStep = Math.max(felt.largestStep, part)
    })
    turns.add(shares)
  }
  return {
    peakUse: felt.peakUse,
    peakUseInOutage: felt.peakUseInOutage,
    minutesOver: (felt.siteSteps * INTERVAL_S) / 60,
    moved: felt.moved / (felt.queries / (steps - FIRST_FELT)),
    largestStep: felt.largestStep,
    turnsAnHour: turns.most,
    kilometres: felt.kilometres / felt.queries,
  }
}

/**
 * At the start, all clients are at their preferred site, and reported loads are still unknown. So the first ten minutes are not
 * counted.
 */
const FIRST_FELT = 600 / INTERVAL_S
const TARGET = 0.8
const FIGURE_NOISE = 0.03

/** The mean cost of a query at a site, in the site's own unit. It differs between sites by more than a factor of two. */
function meanCost(site: number): number {
  return 2 + (site % 5) * 0.7
}

/** The cost varies by a tenth over the day. */
function costAt(site: number, step: number): number {
  return meanCost(site) * (1 + 0.05 * Math.sin((step / STEPS_A_DAY) * 2 * Math.PI))
}

function siteDown({ sites }: DayWorld, step: number): number {
  const hour = (step * INTERVAL_S) / 3600
  const { site, from, until } = EVENTS.outage
  return hour >= from && hour < until ? sites.findIndex(({ name }) => name === site) : -1
}

function feel(
  { sites }: DayWorld,
  use: readonly number[],
  down: number,
  felt: { peakUse: number; peakUseInOutage: number; siteSteps: number },
): void {
  felt.peakUse = Math.max(felt.peakUse, ...use)
  if (down >= 0) felt.peakUseInOutage = Math.max(felt.peakUseInOutage, ...use)
  const sum = (pick: (use: number) => number): number =>
    sites.reduce(
      (total, { capacity }, site) => total + (site === down ? 0 : capacity * Math.max(0, pick(use[site]!))),
      0,
    )
  const room = sum((used) => TARGET - used)
  if (sum((used) => used - TARGET) <= room) felt.siteSteps += use.filter((used) => used > TARGET * 1.05).length
}
