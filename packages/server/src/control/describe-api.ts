import { composeOpenApi } from '@windrose/api'
import { VERSION } from '../version.ts'

/** The OpenAPI document. It has a file of its own, so that its code is loaded only when it is asked for. */
export function describeApi(): object {
  return composeOpenApi(VERSION)
}
