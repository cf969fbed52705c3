import { composeOpenApi } from '@windrose/api'

/** The OpenAPI document. It has a file of its own, so that its code is loaded only when it is asked for. */
export function describeApi(version: string): object {
  return composeOpenApi(version)
}
