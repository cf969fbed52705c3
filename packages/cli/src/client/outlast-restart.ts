import { setTimeout as sleep } from 'node:timers/promises'
import { printNote } from '@windrose/terminal'
import { NotConnected, NotReady, ResponseLost } from './request-failures.ts'

/** Repeats a request that meets a restart or an upgrade of its server, as long as that cannot make a change twice. */
export async function outlastRestart(
  send: () => Promise<unknown>,
  isReadOnly: boolean,
  signal: AbortSignal | undefined,
): Promise<unknown> {
  let endsAt: number | undefined
  for (let isFirst = true; ; isFirst = false) {
    try {
      return await send()
    } catch (error) {
      if (error instanceof NotReady && endsAt === undefined) {
        printNote(`the server is starting or stopping: waiting for up to ${RESTART_MS / 1000} s`)
        endsAt = performance.now() + RESTART_MS
      }
      // An upgrade closes the connections of the old process, and the new one listens already.
      const isCutShort = isReadOnly && error instanceof ResponseLost && error.isReset
      if (isCutShort && isFirst) continue
      const isSafe = isCutShort || error instanceof NotReady || error instanceof NotConnected
      if (!isSafe || endsAt === undefined || performance.now() >= endsAt) throw error
      await sleep(RETRY_MS, undefined, { signal }).catch(() => signal?.throwIfAborted())
    }
  }
}

const RESTART_MS = 30_000
const RETRY_MS = 500
