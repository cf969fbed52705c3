import type { ProberMemory, ProberStats, Sight } from '@windrose/agent'
import type { ProbeTarget } from '@windrose/health'

/** The data that a prober thread starts with. */
export interface ProberThreadData {
  readonly name: string
  /** `ADDRESS:PORT` of the resolvers for host names; if empty, those of the machine. */
  readonly resolvers?: readonly string[] | undefined
  readonly localDir: string | undefined
  readonly maxRunning: number | undefined
  readonly memory: ProberMemory | undefined
}

/** Messages to the thread. */
export type ProberOrder =
  | { readonly kind: 'probe'; readonly targets: readonly ProbeTarget[]; readonly control: readonly string[] }
  | { readonly kind: 'clock'; readonly isDoubted: boolean }
  | { readonly kind: 'stop' }

/** Messages from the thread. */
export type ProberNews =
  | { readonly kind: 'sights'; readonly isCut: boolean; readonly sights: readonly (readonly [string, Sight])[] }
  /** Sent at intervals, as a heartbeat. `memory` is JSON that is parsed only when needed. */
  | { readonly kind: 'state'; readonly stats: ProberStats; readonly memory: string | undefined }

export const STATE_MS = 2000
