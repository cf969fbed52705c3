import { composeOpenApi } from '@windrose/api'
import { VERSION } from '../version.ts'

/** The OpenAPI document. It has a file of its own, so that the schemas of all responses are loaded only when it is asked for. */
export function describeApi(): object {
  return composeOpenApi(VERSION)
}
