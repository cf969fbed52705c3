import { type Context, createContext } from 'preact'
import { useContext, useEffect, useRef, useState } from 'preact/hooks'
import { ask, Refused } from './ask.ts'
import { askInTurn, type Poller } from './ask-in-turn.ts'

/** The last answer to a request, and the error of the present one. */
export interface Fetched<Body> {
  readonly body: Body | undefined
  readonly error: string | undefined
  /** The body is from before the last change: its replacement is loading, or has failed. */
  readonly isOld: boolean
}

/** The number of gaps in the events: see `Live`. */
export const GapsContext: Context<number> = createContext(0)

/**
 * Sends a request when the path changes, and again when `mark` changes or events were missed. The old answer stays until the new
 * one arrives, unless it belongs to another path. Without a path nothing is requested.
 */
export function useAnswer<Body>(path: string | undefined, mark = ''): Fetched<Body> {
  const [answer, setAnswer] = useState<Kept<Body>>(NONE)
  const gaps = useContext(GapsContext)
  const asker = useRef<Poller | undefined>(undefined)
  const wanted = useRef('')
  wanted.current = `${gaps} ${mark}`
  useEffect(() => {
    if (path === undefined) return undefined
    asker.current = askInTurn(
      async () => ({ askedFor: wanted.current, body: await ask<Body>(path) }),
      (answered) => setAnswer({ path, ...answered, error: undefined }),
      (error) => {
        setAnswer((old) => ({ path, body: old.path === path ? old.body : undefined, error: error.message }))
        // Retry only if the server is busy or unreachable; other errors are permanent.
        return error instanceof Refused && (error.status === 0 || error.status === 503)
      },
    )
    return asker.current.stop
  }, [path])
  useEffect(() => asker.current?.ask(), [path, mark, gaps])
  const { body, error, askedFor } = answer.path === path ? answer : NONE
  return { body, error, isOld: body !== undefined && askedFor !== wanted.current }
}

/** The answer with its path. */
interface Kept<Body> extends Omit<Fetched<Body>, 'isOld'> {
  /** The mark at the time of the request; absent after an error. */
  readonly askedFor?: string
  readonly path?: string | undefined
}

const NONE: Kept<never> = { body: undefined, error: undefined }
