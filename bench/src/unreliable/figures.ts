import { mean } from '../measure/statistics.ts'
import { type Answers, hasLeft, type Outcome, type Seen } from './play-trials.ts'
import type { Trial } from './scenes.ts'

/** The share of the requests that reach the faulty machine, from 0 to 1. Users choose evenly among the addresses of an answer. */
export function exposedShare({ trial }: Outcome, { visits }: Seen): number {
  return mean(visits.flatMap((answer) => (answer ? Number(!hasLeft(trial, answer)) / answer.addresses.length : [])))
}

/** The middle between the first look without the faulty machine and the look before it. Undefined if it was never left. */
export function secondsUntilLeft({ trial, lookMs }: Outcome, { looks }: Seen): number | undefined {
  const first = looks.findIndex((answer) => hasLeft(trial, answer))
  return first < 0 ? undefined : ((first + 0.5) * lookMs) / 1000
}

/** How often the answers lose the faulty machine, and how often they get it back. */
export function countMoves(trial: Trial, answers: Answers): { readonly away: number; readonly back: number } {
  const isAway = answers.flatMap((answer) => (answer ? hasLeft(trial, answer) : []))
  const moves = isAway.filter((away, i) => away !== (isAway[i - 1] ?? false))
  return { away: moves.filter((away) => away).length, back: moves.filter((away) => !away).length }
}
