import type { FleetLayout } from './layout.ts'
import type { RandomStream } from './random-stream.ts'
import { baseSettings, type Settings } from './world/configuration.ts'
import { type Fault, type FaultKind, formatFault } from './world/faults.ts'
import type { World } from './world/world.ts'

/** A fleet, all that happens to it, and its judges. They remember what they have seen, so a history is played only once. */
export interface SimulatedHistory {
  readonly seed: number
  readonly layout: FleetLayout
  readonly settings: Settings
  /** The addresses of all endpoints that there may be. */
  readonly addresses: string[]
  readonly steps: HistoryStep[]
  /** Called before the machines start. */
  readonly preparations: ((world: World) => void)[]
  /** Called twice a second. A judge asks the servers as a user would, compares with the truth, and gives each ruling to `world.rule`. */
  readonly judges: ((world: World) => void | Promise<void>)[]
  /** Steps begin in the first `busyMs` after WARM_MS. Then there is calm, in which all promises must hold again. */
  readonly busyMs: number
  endMs: number
}

/** One thing that happens. A history must still make sense without any of its steps. */
export interface HistoryStep {
  readonly atMs: number
  /** For people: `ams burns for 40s`. */
  readonly text: string
  readonly run: (world: World) => unknown
}

/** A group of features. It adds its settings, callers and judges to a history, and may use what earlier subjects have added. */
export interface Subject {
  readonly name: string
  /** In so many of all histories. */
  readonly share: number
  /** Its histories have no other subjects, but for those that are in all. */
  readonly isAlone?: boolean
  /** Its fleets sign their entries. */
  readonly isSigned?: boolean
  /** The faults that are most likely to break its promises. They are drawn more often than the others. */
  readonly fears: readonly FaultKind[]
  readonly add: (history: SimulatedHistory, draw: RandomStream) => void
}

/** The warm-up of a history: the time in which the fleet starts and sees all its endpoints. */
export const WARM_MS = 15_000
const CALM_MS = 60_000

/** A history in which nothing happens yet. */
export function beginHistory(seed: number, layout: FleetLayout, busyMs: number): SimulatedHistory {
  const empty = { addresses: [], steps: [], preparations: [], judges: [] }
  return { seed, layout, settings: baseSettings(layout), ...empty, busyMs, endMs: WARM_MS + busyMs + CALM_MS }
}

/** Returns the step that begins a fault. Without `forMs` the fault lasts until the end. */
export function faultStep(fault: Fault, atMs: number, forMs?: number): HistoryStep {
  return {
    atMs,
    text: `${formatFault(fault)}, ${forMs === undefined ? 'for good' : `until ${formatTimelineTime(atMs + forMs)}`}`,
    run: (world) => {
      const end = world.begin(fault)
      if (forMs !== undefined) world.timeline.after(forMs, end)
    },
  }
}

/** A time on the timeline: `73.4s`. */
export function formatTimelineTime(ms: number): string {
  return `${(ms / 1000).toFixed(1)}s`
}

interface Observer {
  observe(world: World): void
}

/** The one observer of a class that all judges of a history share. It observes before the judges that are added later. */
export function observerOf<Own extends Observer>({ judges }: SimulatedHistory, Kind: new () => Own): Own {
  const known = OBSERVERS.get(judges) ?? []
  const found = known.find((observer): observer is Own => observer instanceof Kind)
  if (found !== undefined) return found
  const observer = new Kind()
  OBSERVERS.set(judges, [...known, observer])
  judges.push((world) => observer.observe(world))
  return observer
}

const OBSERVERS = new WeakMap<SimulatedHistory['judges'], readonly Observer[]>()
