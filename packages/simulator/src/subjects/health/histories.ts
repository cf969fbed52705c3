import { SETTLE_ALL_MS } from '../../evidence/truth.ts'
import { beginHistory, faultStep, type HistoryStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import { type FleetLayout, layoutOf } from '../../layout.ts'
import { RandomStream } from '../../random-stream.ts'
import { FAULTS, type Fault, type FaultKind, FLEET } from '../../world/faults.ts'
import { endedMs } from '../notices/judge-notices.ts'
import { HEALTH, judgeHealth } from './health.ts'
import { crashStep, restartAllStep } from './steps.ts'

/*
 * Histories of health alone, with long faults: every single fault in turn, and several that overlap.
 */

/** A history with these steps that goes on until every notice must have ended. */
export function healthHistory(
  seed: number,
  layout: FleetLayout,
  steps: readonly HistoryStep[],
  busyMs: number = LASTS_MS,
): SimulatedHistory {
  const history = beginHistory(seed, { ...layout, hasDownAfter: seed % 3 === 2 }, busyMs)
  judgeHealth(history, { isHeld: true })
  history.preparations.push(({ outside }) => Object.assign(outside, { isReceiverLocal: seed % 2 === 1 }))
  const inOrder = steps.toSorted((a, b) => a.atMs - b.atMs)
  return { ...history, steps: inOrder, endMs: WARM_MS + busyMs + endedMs(layout) + 4000 }
}

/** A fault that lasts long enough for every judge, also with a restart in the middle. */
export function lasting(fault: Fault, forMs: number = LASTS_MS): HistoryStep {
  return faultStep(fault, WARM_MS, forMs)
}

const LASTS_MS = 62_000
/** The time at which the fault of a written history begins. */
export const MIDDLE_MS: number = WARM_MS + 30_000

/** Two to four sites, with a store outside, at one site, at two, or at all. */
const LAYOUTS: readonly FleetLayout[] = [2, 3, 4].flatMap((count) => {
  const sites = ['ams', 'ord', 'sin', 'gru'].slice(0, count)
  const places = [['cloud'], sites.slice(0, 1), sites.slice(0, 2), ...(count > 2 ? [sites] : [])]
  return places.map((stores) => layoutOf(sites, { stores, isSigned: false }))
})

/** Every fault that matters to health. One endpoint at a site makes `sick` the same as `dead`. */
function faultsOf({ sites, servers, stores }: FleetLayout): readonly Fault[] {
  const names = { site: sites, machine: servers.map(({ name }) => name), store: stores.map(({ name }) => name) }
  return (Object.keys(FAULTS) as FaultKind[]).flatMap((kind): Fault[] => {
    const [subject] = FAULTS[kind]
    if (subject === 'endpoint' || kind === 'misled' || kind === 'days' || kind === 'control') return []
    if (subject === 'fleet') return [{ kind, at: FLEET }]
    if (subject === 'link')
      return sites.flatMap((at) =>
        sites.flatMap((to) => ((kind === 'link' ? at < to : at !== to) ? { kind, at, to } : [])),
      )
    const all = names[subject === 'server' ? 'machine' : subject].map((at) => ({ kind, at }))
    return kind === 'clock' ? all.flatMap((fault) => SKEWS_MS.map((skewMs) => ({ ...fault, skewMs }))) : all
  })
}

const DAY_MS = 86_400_000
const SKEWS_MS = [2 * DAY_MS, -730 * DAY_MS]

/** The steps of the histories with one fault: alone, with a restart of all, with a server killed, and behind a firewall. */
function stepsWith(
  fault: Fault,
  turn: number,
  { sites, servers, stores }: FleetLayout,
): readonly (readonly HistoryStep[])[] {
  const step = lasting(fault)
  const isLoss = fault.kind === 'burn' || fault.kind === 'dead'
  const other = servers.find(({ name, site }) => name !== fault.at && site !== fault.at)!.name
  const crashesMs = isLoss ? [0, 2000, 4000, 6000, 8000, 20_000] : [2000 * (turn % 12)]
  const restarts = [restartAllStep(MIDDLE_MS), ...crashesMs.map((ms) => crashStep(other, WARM_MS + ms))]
  const firewall = faultStep({ kind: 'private', at: fault.at }, 0)
  return [
    [step],
    // A restart does not depend on where the stores stand, so the layouts of `init` stand for all.
    ...(stores.length === sites.length && sites.length < 4 ? restarts.map((restart) => [step, restart]) : []),
    ...(isLoss || fault.kind === 'cut' ? [[firewall, step]] : []),
    ...(fault.kind === 'burn' ? [[lasting(fault, 30_000), lasting({ ...fault, kind: 'dead' })]] : []),
  ]
}

/** Two servers whose firewalls have never let them probe other sites. */
function neverOpen({ servers }: FleetLayout): readonly (readonly HistoryStep[])[] {
  const deaf = servers.slice(0, 2).map(({ name }) => faultStep({ kind: 'deaf', at: name }, 0))
  return [deaf, [...deaf, restartAllStep(MIDDLE_MS)]]
}

/** Shuffled, so that any stretch of them has many kinds. */
const SINGLES = new RandomStream('single faults').some(
  LAYOUTS.flatMap((layout) =>
    [...faultsOf(layout).flatMap((fault, i) => stepsWith(fault, i, layout)), ...neverOpen(layout)].map((steps) => ({
      layout,
      steps,
    })),
  ),
  Number.POSITIVE_INFINITY,
)

/** The number of seeds in a row that give every history with one fault. */
export const SINGLE_COUNT: number = SINGLES.length

/** Draws a history with exactly one fault. */
export function singleFault(seed: number): SimulatedHistory {
  const { layout, steps } = SINGLES[seed % SINGLE_COUNT]!
  return healthHistory(seed, layout, steps)
}

/** Two or three faults that overlap. Most are those that change what a place sees, or whether it is heard. */
export function severalFaults(seed: number): SimulatedHistory {
  const draw = new RandomStream(seed)
  const layout = draw.pick(LAYOUTS.filter(({ sites }) => sites.length < 4 || seed % 4 === 0))
  const all = faultsOf(layout)
  const feared = all.filter(({ kind }) => HEALTH.fears.includes(kind))
  const busyMs = draw.pick([60_000, 60_000, 110_000])
  const steps = Array.from({ length: draw.between(2, 3) }, () => {
    const afterMs = draw.between(0, 30_000)
    const forMs = draw.chance(0.6) ? busyMs - afterMs : draw.between(10, 30) * 1000
    return faultStep(draw.pick(draw.chance(0.6) ? feared : all), WARM_MS + afterMs, forMs)
  })
  const history = healthHistory(seed, layout, steps, busyMs)
  // The wait for the last notice takes as long as all the rest.
  return draw.chance(0.3) ? history : { ...history, endMs: WARM_MS + busyMs + SETTLE_ALL_MS }
}
