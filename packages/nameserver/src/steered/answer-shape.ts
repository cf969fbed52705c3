import { MESSAGE_OCTETS_MAX } from '@windrose/dns'
import { allSteps, type Service, type Variant } from '@windrose/steering'
import { RECORD_FIXED } from './compose-variant.ts'

/** True if neither `answers` nor an `all` step sets how many addresses an answer has. */
export function mayShorten({ answers, steps }: Service): boolean {
  return answers === Number.POSITIVE_INFINITY && !allSteps(steps).some(({ kind }) => kind === 'all')
}

/**
 * Keeps only as many endpoints as fill the largest message. With the question added, that response is too long and is truncated.
 */
export function shorten(variant: Variant): Variant {
  const { endpoints } = variant
  if (endpoints.length === 0) return variant
  const max = Math.floor(MESSAGE_OCTETS_MAX / (RECORD_FIXED + endpoints[0]!.target.length))
  return endpoints.length <= max ? variant : { ...variant, endpoints: endpoints.slice(0, max) }
}

/** Whether a service, or one nested in it, may answer with a CNAME. */
export function hasCname({ pools }: Service): boolean {
  return pools.some(
    ({ endpoints, nested }) =>
      endpoints.some(({ kind, isAlias }) => kind === 'name' && isAlias !== true) ||
      (nested !== undefined && hasCname(nested.service)),
  )
}
