/**
 * Says what a loss does, and proves the guarantees of a configuration for every client and every loss of sites.
 *
 * Read `loss/loss-predictor.ts` first, then `proof/prove.ts`. `model/` says what proofs make of every setting.
 */

export {
  clientClassesOf,
  type Dependants,
  FAMILIES,
  listDependants,
  representativeClasses,
  representativesAt,
} from './loss/dependants.ts'
export { fillSites, type LoadDemand } from './loss/fill-sites.ts'
export { formatOverload, formatPossibleOverload, formatUse } from './loss/format-overload.ts'
export { listUnserved, type UnservedGroup } from './loss/list-unserved.ts'
export { type Loss, NO_LOSS } from './loss/loss.ts'
export { LossPredictor, type PredictedState, type UnservedClients } from './loss/loss-predictor.ts'
export type { MeasuredLoads } from './loss/measured-load.ts'
export { leafPools, serviceShapeKey, serviceTree } from './pools.ts'
export { underPresentLoad } from './proof/present-load.ts'
export { type GuaranteeProof, proofProblems } from './proof/proof.ts'
export { proveGuarantees } from './proof/prove.ts'
export { type ProvenFiles, proveChange } from './proof/prove-change.ts'
