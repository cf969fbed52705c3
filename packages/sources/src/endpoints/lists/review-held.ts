import { stepGrace } from './grace.ts'
import type { HealthView } from './health-view.ts'
import { stepLastResort } from './last-resort.ts'
import { isGrace, type ListState } from './list-state.ts'

/** Moves each held endpoint of a list to its next state. Returns the same object if nothing changes. */
export function reviewHeld(state: ListState, health: HealthView): ListState {
  const held = state.held.flatMap((one) => {
    if (one.until <= health.now) return []
    return (isGrace(one.hold) ? stepGrace(one, state, health) : stepLastResort(one, state, health)) ?? []
  })
  const isSame = held.length === state.held.length && held.every((one, i) => one === state.held[i])
  return isSame ? state : { ...state, held }
}
