import { stepGrace } from './grace.ts'
import type { HealthView } from './health-view.ts'
import { stepLastResort } from './last-resort.ts'
import { isGrace, type ListState } from './list-state.ts'

/** Moves each held endpoint of a list to its next state. Returns the same object if nothing changes. */
export function reviewHeld(state: ListState, health: HealthView): ListState {
  const held = state.held.flatMap((endpoint) => {
    if (endpoint.until <= health.now) return []
    return (isGrace(endpoint.hold) ? stepGrace(endpoint, state, health) : stepLastResort(endpoint, state, health)) ?? []
  })
  const isSame = held.length === state.held.length && held.every((endpoint, i) => endpoint === state.held[i])
  return isSame ? state : { ...state, held }
}
