import { MESSAGE_OCTETS_MAX } from '@windrose/dns'
import {
  ANSWERS_MAX,
  allSteps,
  answerLength,
  type Circle,
  type Endpoint,
  type Service,
  type Variant,
} from '@windrose/steering'
import { RECORD_FIXED } from './compose-variant.ts'

/** Whether neither `answers` nor an `all` step sets how many addresses an answer has. */
export function mayShorten({ answers, steps }: Service): boolean {
  return answers === Number.POSITIVE_INFINITY && !allSteps(steps).some(({ kind }) => kind === 'all')
}

/**
 * The records of an answer, but only as many as fill the largest message. With the question added, that response is too long and is
 * truncated. All records of an answer have one length.
 */
export function countRecords(variant: Variant): number {
  const size = RECORD_FIXED + (variant.endpoints[0]?.target.length ?? 0)
  return Math.min(answerLength(variant), Math.floor(MESSAGE_OCTETS_MAX / size))
}

/** The endpoints whose records a variant is a slice of. */
export function composedFor({ endpoints, turn }: Variant): readonly Endpoint[] {
  return turn === undefined ? endpoints : turn.circle.endpoints.concat(turn.circle.endpoints)
}

/** `composedFor` of all variants, with each circle once. */
export function listComposed(variants: readonly Variant[]): readonly (readonly Endpoint[])[] {
  const circles = new Set<Circle | undefined>()
  return variants
    .filter(({ turn }) => turn === undefined || (!circles.has(turn.circle) && circles.add(turn.circle)))
    .map(composedFor)
}

/**
 * How many of an answer's `records` are sent if only `fitting` of them fit. Each count of each variant needs a signature of its own,
 * and clients choose the size of the response, so a large pool uses few counts.
 */
export function countSigned(fitting: number, records: number): number {
  return records > ANSWERS_MAX && fitting > SIGNED_STEP ? fitting - (fitting % SIGNED_STEP) : fitting
}

const SIGNED_STEP = 8

/** Whether a service, or one nested in it, may answer with a CNAME. */
export function hasCname({ pools }: Service): boolean {
  return pools.some(
    ({ endpoints, nested }) =>
      endpoints.some(({ kind, isAlias }) => kind === 'name' && isAlias !== true) ||
      (nested !== undefined && hasCname(nested.service)),
  )
}
