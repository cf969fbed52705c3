import type { CallableKey, Input, Output, StatusBody } from '@windrose/api'
import { type Context, createContext } from 'preact'
import { useContext, useEffect, useRef, useState } from 'preact/hooks'
import { ApiRefusal, api } from './api.ts'
import { createPoller, type Poller } from './poller.ts'

/** The last response to a request, and the error of the present one. */
export interface Fetched<Body> {
  readonly body: Body | undefined
  readonly error: string | undefined
  /** The body is from before the last change: its replacement is loading, or has failed. */
  readonly isOld: boolean
}

/** The number of gaps in the events: see `LiveStatus`. */
export const GapsContext: Context<number> = createContext(0)

/**
 * Sends a request when its input changes, and again when `mark` changes or events were missed. The old response stays until the new
 * one arrives, unless it belongs to another input. Without an input nothing is requested. A request is cancelled when its input
 * changes or its component is removed. Missed events cancel it too, because its connection may be as dead as their stream.
 */
export function useResponse<Key extends CallableKey & `GET ${string}`>(
  key: Key,
  input: Input<Key> | undefined,
  mark = '',
): Fetched<Output<Key>> {
  const [kept, setKept] = useState<Kept<Output<Key>>>(NONE)
  const gaps = useContext(GapsContext)
  const poller = useRef<Poller | undefined>(undefined)
  const wanted = useRef('')
  wanted.current = `${gaps} ${mark}`
  // Each render makes a new input, so inputs are compared as text.
  const request = JSON.stringify([key, input])
  useEffect(() => {
    if (input === undefined) return undefined
    poller.current = createPoller(
      async (signal) => ({ mark: wanted.current, body: await api.call(key, input, { signal }) }),
      (response) => setKept({ request, ...response, error: undefined }),
      (error) => {
        setKept((old) => ({ request, body: old.request === request ? old.body : undefined, error: error.message }))
        // Retry only if the server is busy or unreachable; other errors are permanent.
        return error instanceof ApiRefusal && (error.status === 0 || error.status === 503)
      },
    )
    return poller.current.stop
  }, [request, gaps])
  useEffect(() => poller.current?.poll(), [request, mark, gaps])
  const { body, error, mark: keptMark } = kept.request === request ? kept : NONE
  return { body, error, isOld: body !== undefined && keptMark !== wanted.current }
}

/** The state of responses that are shown together. `missing` is the text to show instead while one has no body. */
export function progressOf(...all: readonly Fetched<unknown>[]): {
  readonly missing: string | undefined
  readonly isOld: boolean
} {
  const absent = all.find(({ body }) => body === undefined)
  return { missing: absent && (absent.error ?? 'Loading …'), isOld: all.some(({ isOld }) => isOld) }
}

/** A response with its request. */
interface Kept<Body> extends Omit<Fetched<Body>, 'isOld'> {
  /** The mark at the time of the request; absent after an error. */
  readonly mark?: string
  readonly request?: string
}

const NONE: Kept<never> = { body: undefined, error: undefined }

/** A mark that changes when clients may get other sites, and when the history has a new entry. */
export function changeMarkOf({ config, services, sites, overrides, planned, incidents, problems }: StatusBody): string {
  const shares = sites.map(({ load }) => [load?.keeps.toFixed(1), load?.takes.toFixed(1)])
  const counts = services.map(({ endpoints }) => endpoints)
  const since = problems.map((problem) => problem.since)
  return JSON.stringify([config.revision, counts, shares, overrides, planned, incidents, since])
}
