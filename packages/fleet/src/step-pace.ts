import { Throttle, type Timing } from '@windrose/system'

/**
 * Returns a function that runs `step`: at once, or at a limited rate while there are many targets. When a site with thousands of endpoints
 * fails, its results arrive one after the other, and a step reads all of them.
 */
export function paceSteps(timing: Timing, countTargets: () => number, step: () => void): () => void {
  const throttle = new Throttle(timing, STEP_MS, step)
  return () => (countTargets() < MANY_TARGETS ? step() : throttle.ask())
}

const STEP_MS = 50
const MANY_TARGETS = 500
