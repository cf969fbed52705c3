import type { WhatIfRefusal } from '@windrose/what-if'
import { ApiError } from '../../control/api-error.ts'
import { flattenProblem } from '../../control/print-values.ts'
import type { Candidate } from './candidate.ts'

/** Returns the result, or throws an error with the reason why there is none. */
export function orThrow<Body extends object>(
  result: Body | WhatIfRefusal | { readonly unavailable: string },
  conceal: Candidate['conceal'] = (problem) => problem,
): Body {
  if ('unavailable' in result) throw new ApiError(503, result.unavailable)
  if ('problem' in result) throw new ApiError(400, result.problem)
  if ('refusal' in result) throw new ApiError(422, result.refusal, result.problems.map(conceal).map(flattenProblem))
  return result
}
