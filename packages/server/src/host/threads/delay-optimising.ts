import { setFlagsFromString } from 'node:v8'

/** Octets of bytecode that a function runs before V8 thinks of optimising it. A program cannot read the default. */
const [USUAL, RAISED] = [67_584, 2_000_000]
/** This is the V8 of Node.js 20. Later ones lack the flag, and would print an error. */
const HAS_BUDGET = process.versions.v8.startsWith('11.3.')

let holders = 0

/**
 * Has V8 optimise only the hottest code of the process, until the result is called. A compilation runs thousands of functions for a
 * second, and optimising them takes a quarter of its processor time. Optimised code stays as it is. Call it in the main thread.
 */
export function delayOptimising(): () => void {
  if (HAS_BUDGET && holders++ === 0) setFlagsFromString(`--interrupt-budget=${RAISED}`)
  return () => {
    if (HAS_BUDGET && --holders === 0) setFlagsFromString(`--interrupt-budget=${USUAL}`)
  }
}
