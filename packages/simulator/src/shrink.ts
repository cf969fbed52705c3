import { formatTimelineTime, type SimulatedHistory } from './history.ts'
import { formatLayout } from './layout.ts'
import { play } from './play.ts'
import type { Breach } from './world/world.ts'

/** A history that breaks a promise. `kept` are the numbers of the steps that it needs. */
export interface ShrunkFailure {
  readonly kept: readonly number[]
  readonly breach: Breach
}

/** Returns the history with only these steps, by their numbers. */
export function withSteps(history: SimulatedHistory, kept: readonly number[]): SimulatedHistory {
  return { ...history, steps: history.steps.filter((_, i) => kept.includes(i)) }
}

/** Removes every step that the failure does not need. `draw` returns a fresh copy of the whole history. */
export async function shrink(draw: () => SimulatedHistory, breach: Breach): Promise<ShrunkFailure> {
  let failure: ShrunkFailure = { kept: draw().steps.flatMap(({ atMs }, i) => (atMs <= breach.at ? i : [])), breach }
  for (let size = Math.ceil(failure.kept.length / 2); size > 0;) {
    const before = failure.kept.length
    for (let i = 0; i < failure.kept.length;) {
      const kept = failure.kept.toSpliced(i, size)
      const history = withSteps(draw(), kept)
      const found = (await play({ ...history, endMs: Math.min(history.endMs, failure.breach.at + LATER_MS) })).breach
      if (found?.promise === breach.promise) failure = { kept, breach: found }
      else i += size
    }
    size = size > 1 ? Math.ceil(size / 2) : Number(failure.kept.length < before)
  }
  return failure
}

/** Without some steps, the promise may break a little later. */
const LATER_MS = 15_000

/** Describes a broken promise, with the steps that lead to it. */
export function formatFailure(history: SimulatedHistory, { kept, breach }: ShrunkFailure): string {
  const line = (at: number, text: string): string => `${formatTimelineTime(at).padStart(8)}  ${text}`
  return [
    `seed ${history.seed} breaks ${breach.promise}: ${formatLayout(history.layout)}`,
    ...withSteps(history, kept).steps.map(({ atMs, text }) => line(atMs, text)),
    line(breach.at, `${breach.promise}: ${breach.text}`),
  ].join('\n')
}
