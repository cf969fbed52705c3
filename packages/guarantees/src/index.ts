/**
 * Proves the guarantees of a configuration for every client and every loss of sites, or finds the smallest counterexample.
 *
 * Read `prove.ts` first. `clients.ts` finds the classes of an area, `trial.ts` asks `decide()`, and `search.ts` chooses the losses.
 */

export { shapeOf } from './pools.ts'
export { type GuaranteeProof, problemsOf, type Room, underLoad } from './proof.ts'
export { proveGuarantees } from './prove.ts'
