/** Repeats a request, but never runs two at the same time. */
export interface Poller {
  /** Sends the request now, or after the running one. Several calls during a request are merged into one. */
  readonly ask: () => void
  readonly stop: () => void
}

/** After an error for which `mayRetry` returns true, it tries again after five seconds. */
export function askInTurn<Body>(
  question: () => Promise<Body>,
  onAnswer: (body: Body) => void,
  mayRetry: (error: Error) => boolean,
): Poller {
  let state: 'idle' | 'asking' | 'again' | 'stopped' = 'idle'
  let timer: ReturnType<typeof setTimeout>
  const isStopped = (): boolean => state === 'stopped'
  const ask = (): void => {
    if (isStopped()) return
    if (state !== 'idle') {
      state = 'again'
      return
    }
    state = 'asking'
    clearTimeout(timer)
    question()
      .then(
        (body) => isStopped() || onAnswer(body),
        (error: Error) => {
          if (!isStopped() && mayRetry(error)) timer = setTimeout(ask, RETRY_MS)
        },
      )
      .then(() => {
        if (isStopped()) return
        const isWanted = state === 'again'
        state = 'idle'
        if (isWanted) ask()
      })
  }
  return {
    ask,
    stop: () => {
      state = 'stopped'
      clearTimeout(timer)
    },
  }
}

const RETRY_MS = 5000
