import { setTimeout as pause } from 'node:timers/promises'
import { median } from '../measure/statistics.ts'
import type { Step } from './steps.ts'
import type { TimedFleet } from './timed-fleet.ts'

/** The processor time of a command and of the asked server together. */
export interface Cost {
  readonly seconds: number
  /** Set if the step failed. It then took at least `seconds`. */
  readonly failure?: string | undefined
}

/** The threads of a change collect their garbage two seconds after their task. */
const AFTER_LONG_MS = 3000
const RUNS_MAX = 7
const ENOUGH_S = 3
/** The kernel counts the time of a process in steps of 10 ms. */
const REQUESTS = 20

/** Runs a step in all fleets, in turn. A quick step is repeated if it can be. Each run has a cost for each fleet. */
export async function timeStep(step: Step, fleets: readonly TimedFleet[]): Promise<readonly (readonly Cost[])[]> {
  const runs: Cost[][] = []
  const from = performance.now()
  do {
    const costs: Cost[] = []
    for (const fleet of fleets) costs.push(await runOnce(step, fleet))
    runs.push(costs)
  } while (!step.isOnce && runs.length < RUNS_MAX && performance.now() - from < ENOUGH_S * 1000)
  return runs
}

/** The median of each fleet. */
export function medianCosts(runs: readonly (readonly Cost[])[]): readonly Cost[] {
  return runs[0]!.map((_, fleet) => ({
    seconds: median(runs.map((costs) => costs[fleet]!.seconds)),
    failure: runs.map((costs) => costs[fleet]!.failure).find((failure) => failure !== undefined),
  }))
}

/** Starts to count what the first server uses beyond its time at rest. */
export function watchServer(fleet: TimedFleet): () => number {
  if (fleet.servers.length === 0) return () => 0
  const from = performance.now()
  const before = fleet.serverSeconds()
  return () => Math.max(0, fleet.serverSeconds() - before - (fleet.idleRate * (performance.now() - from)) / 1000)
}

async function runOnce({ name, line = name, before, isLong, maySayNo }: Step, fleet: TimedFleet): Promise<Cost> {
  before?.(fleet)
  const text = typeof line === 'string' ? line : await line(fleet)
  const used = watchServer(fleet)
  if (text.startsWith('/')) {
    for (let i = 0; i < REQUESTS; i++) {
      const response = await fleet.get(text)
      const body = await response.text()
      if (!response.ok) return { seconds: used(), failure: body }
    }
    return { seconds: used() / REQUESTS }
  }
  const { seconds, status, stdout, stderr } = fleet.run(text)
  if (isLong) await pause(AFTER_LONG_MS)
  const isDone = status === 0 || (status === 1 && maySayNo && stdout !== '')
  return { seconds: seconds + used(), failure: isDone ? undefined : (stdout + stderr).trim().slice(-500) }
}
