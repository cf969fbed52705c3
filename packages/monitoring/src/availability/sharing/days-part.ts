import { fieldsOf } from '@windrose/fleet'
import { DAYS_KEPT } from '../day-files.ts'
import { type DayCoverage, readCoverages } from './coverage.ts'

/** The data that a server publishes about its history of availability. Days are the epoch milliseconds of their start. */
export interface DaysPart {
  readonly has: ReadonlyMap<number, DayCoverage>
  /** A server has at most one request at a time. */
  readonly request: DayRequest | undefined
  readonly responses: readonly DayResponse[]
}

/** A request for some days of another server's history. */
export interface DayRequest {
  readonly id: string
  /** The key of the server that shall respond. */
  readonly to: string
  readonly days: readonly number[]
}

/** The days that a server sends for a request. */
export interface DayResponse {
  /** That of the request. */
  readonly id: string
  /** The first days of the request, each as its file in base64. A day that cannot be sent is empty. */
  readonly files: readonly string[]
}

/** The most days in one request. */
export const REQUESTED_DAYS_MAX = 64
/** The size limit of one file in base64. */
export const FILE_LENGTH_MAX: number = 8 * 1024 * 1024
/** The most responses that a server publishes at a time. */
export const RESPONSES_MAX = 16
const ID_LENGTH_MAX = 1000

/** Reads the part of another server, and drops what is malformed or beyond the limits. */
export function readDaysPart(body: unknown): DaysPart {
  const { has, request, responses } = fieldsOf(body)
  return {
    has: readCoverages(has, DAYS_KEPT),
    request: readRequest(request),
    responses: firstOf(responses, RESPONSES_MAX).flatMap((response) => {
      const { id, files } = fieldsOf(response)
      return typeof id === 'string' ? { id, files: firstOf(files, REQUESTED_DAYS_MAX).map(readFile) } : []
    }),
  }
}

function readRequest(value: unknown): DayRequest | undefined {
  const { id, to, days } = fieldsOf(value)
  if (typeof id !== 'string' || id.length > ID_LENGTH_MAX || typeof to !== 'string') return undefined
  const numbers = firstOf(days, REQUESTED_DAYS_MAX)
  return numbers.every((day) => typeof day === 'number') ? { id, to, days: numbers } : undefined
}

function readFile(value: unknown): string {
  return typeof value === 'string' && value.length <= FILE_LENGTH_MAX ? value : ''
}

function firstOf(list: unknown, max: number): readonly unknown[] {
  return Array.isArray(list) ? list.slice(0, max) : []
}
