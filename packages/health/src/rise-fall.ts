import type { Check } from './checks/check.ts'
import { Word } from './target-state.ts'
import type { ProbeResult } from './targets/probe-result.ts'

/** The state of one target as seen by one witness. */
export interface Eye {
  readonly word: Word
  /** Successes in a row: counted against `rise` while down, and against `tolerant` while failing. */
  readonly successes: number
  /** Failures, counted against `fall`. */
  readonly failures: number
  /** Inconclusive results in a row. */
  readonly blind: number
}

/** Before the first result. */
export const UNSEEN: Eye = { word: Word.none, successes: 0, failures: 0, blind: 0 }

/** The part of a check that the state machine needs. */
export type RiseFallRule = Pick<Check, 'rise' | 'fall' | 'tolerant'>

/**
 * The state after one more result.
 *
 *   none   the first success brings it up; `fall` failures take it down, but only if the endpoint was ever seen up: otherwise
 *          this witness may simply be unable to reach it
 *   up     `fall` failures take it down; they add up until there are `tolerant` successes in a row (1 by default)
 *   down   `rise` successes in a row bring it up
 *
 * An inconclusive result counts as neither. After `fall` of them in a row the state is unknown: otherwise a witness without free
 * file descriptors would report a dead endpoint as up forever.
 */
export function see(eye: Eye, outcome: ProbeResult['outcome'], rule: RiseFallRule, wasSeenUp: boolean): Eye {
  const { word, successes, failures, blind } = eye
  if (outcome === 'inconclusive') return blind + 1 >= rule.fall ? UNSEEN : { ...eye, blind: blind + 1 }
  if (outcome === 'success') {
    const needed = word === Word.down ? rule.rise : word === Word.failing ? (rule.tolerant ?? 1) : 1
    return successes + 1 >= needed ? UP : { word, successes: successes + 1, failures, blind: 0 }
  }
  if (word === Word.down || (failures + 1 >= rule.fall && wasSeenUp)) return DOWN
  return { word: word === Word.none ? Word.none : Word.failing, successes: 0, failures: failures + 1, blind: 0 }
}

/** Whether the latest results contradict the verdict, so that the next ones may change it. */
export function isInTransition({ word, successes }: Eye): boolean {
  return word === Word.failing || (word === Word.down && successes > 0)
}

const UP: Eye = { ...UNSEEN, word: Word.up }
const DOWN: Eye = { ...UNSEEN, word: Word.down }
