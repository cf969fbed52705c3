import { setTimeout as sleep } from 'node:timers/promises'
import { realClock } from '@windrose/system'
import { printNote, surroundings, userName } from '@windrose/terminal'
import type { DeployClient, Pipeline } from './pipeline.ts'

/** The pipeline of a command that runs on this machine. */
export function realPipeline(
  client: DeployClient,
  signal: AbortSignal = surroundings().signal ?? new AbortController().signal,
): Pipeline {
  return {
    client,
    signal,
    user: userName(),
    note: printNote,
    nowMs: realClock.monotonicMs,
    after: realClock.after,
    sleep: (ms) => sleep(ms, undefined, { signal }).catch(() => signal.throwIfAborted()),
  }
}
