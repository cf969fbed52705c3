/** Repeats a request, but never runs two at the same time. */
export interface Poller {
  /**
   * Sends the request now, or after the running one. Several calls during a request are merged into one. The running request is not
   * cancelled: during an outage, calls may come faster than responses.
   */
  readonly poll: () => void
  /** Also cancels the running request. */
  readonly stop: () => void
}

/** Creates a poller for one request. After an error for which `mayRetry` returns true, the poller tries again after five seconds. */
export function createPoller<Body>(
  request: (signal: AbortSignal) => Promise<Body>,
  onResponse: (body: Body) => void,
  mayRetry: (error: Error) => boolean,
): Poller {
  const abort = new AbortController()
  const { signal } = abort
  let state: 'idle' | 'running' | 'again' = 'idle'
  let timer: ReturnType<typeof setTimeout>
  const poll = (): void => {
    if (signal.aborted) return
    if (state !== 'idle') {
      state = 'again'
      return
    }
    state = 'running'
    clearTimeout(timer)
    request(signal)
      .then(
        (body) => signal.aborted || onResponse(body),
        (error: Error) => {
          if (!signal.aborted && mayRetry(error)) timer = setTimeout(poll, RETRY_MS)
        },
      )
      .then(() => {
        const isWanted = state === 'again'
        state = 'idle'
        if (isWanted) poll()
      })
  }
  return {
    poll,
    stop: () => {
      abort.abort()
      clearTimeout(timer)
    },
  }
}

const RETRY_MS = 5000
