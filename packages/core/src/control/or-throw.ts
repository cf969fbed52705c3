import type { WhatIfRefusal } from '@windrose/what-if'
import { ApiError } from '../api-error.ts'
import { flattenProblem } from '../format-values.ts'

/** Returns the result of a what-if task, or throws an ApiError with the reason why there is none. */
export function orThrow<Body extends object>(result: Body | WhatIfRefusal | { readonly unavailable: string }): Body {
  if ('unavailable' in result) throw new ApiError(503, result.unavailable)
  if ('problem' in result) throw new ApiError(400, result.problem)
  if ('refusal' in result) throw new ApiError(422, result.refusal, result.problems.map(flattenProblem))
  return result
}
