import type { ProblemBody } from '@windrose/api'
import type { Problem } from '@windrose/text'

/** Formats epoch milliseconds in the format of the API. Times that a Date cannot hold become the nearest one that it can. */
export function formatTime(timeMs: number): string {
  return new Date(Math.max(0, Math.min(timeMs, 8.64e15))).toISOString()
}

/** Like `formatTime`, but gives null for a missing time. */
export function formatTimeOrNull(timeMs: number | undefined): string | null {
  return timeMs === undefined ? null : formatTime(timeMs)
}

/** A problem with its position as plain fields. */
export function flattenProblem({ severity, position, message, hint, sourceLine }: Problem): ProblemBody {
  return {
    severity,
    ...position,
    message,
    ...(hint === undefined ? {} : { hint }),
    ...(sourceLine === undefined ? {} : { sourceLine }),
  }
}

/** Like `flattenProblem`, with an empty line of the file. Warnings end up in the logs of pipelines, and a line may have a secret. */
export function flattenWarning(warning: Problem): ProblemBody {
  return flattenProblem({ ...warning, sourceLine: '' })
}

/** The problem without its line of the file, for callers without a token. */
export function publicProblem({ sourceLine: _, ...problem }: Problem): ProblemBody {
  return flattenProblem(problem)
}

/** A rate for the API: whole numbers from 100 on, two decimals below. */
export function roundRate(rate: number): number {
  return rate >= 100 ? Math.round(rate) : Math.round(rate * 100) / 100
}
