import type { Cancel } from '@windrose/system'
import { Unauthorized } from '../client/request-failures.ts'
import type { DrainHandle, Pipeline } from '../pipeline/pipeline.ts'

/** Tells the servers that the deploy still runs, until the result is called (T11). A failure does not stop the deploy. */
export function keepRenewing({ after, note }: Pipeline, { id, client }: DrainHandle): Cancel {
  // An interrupted deploy still waits for its command, so the signal of the pipeline does not end this.
  const ended = new AbortController()
  let cancel: Cancel | undefined
  let failures = 0

  async function renew(): Promise<void> {
    try {
      const isLast = client.tokenEndsInMs() < TOKEN_MARGIN_MS
      await client.call(
        'POST /api/v1/deploys/{id}/renew',
        { id, isLast },
        { signal: ended.signal, timeoutMs: RENEW_MS },
      )
      failures = 0
    } catch (error) {
      if (ended.signal.aborted) return
      if (!(error instanceof Unauthorized)) client.forgetServer()
      // One failure may be a change of server.
      if (++failures === 2)
        note(`warning: cannot renew the drain ${id}, but the deploy goes on: ${(error as Error).message}`)
    }
    if (!ended.signal.aborted) cancel = after(RENEW_MS, renew)
  }

  void renew()
  return () => {
    ended.abort()
    cancel?.()
  }
}

const RENEW_MS = 5000
/** The clocks of this machine and of the proxy may differ. */
const TOKEN_MARGIN_MS = 60_000
