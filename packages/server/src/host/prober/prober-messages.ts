import type { Observation, ProberMemory, ProberStats, Turn } from '@windrose/agent'
import type { ProbeTarget } from '@windrose/health'

/** The data that a prober thread starts with. */
export interface ProberThreadData {
  readonly name: string
  readonly vantage: string
  /** `ADDRESS:PORT` of the resolvers for host names; if empty, those of the machine. */
  readonly resolvers?: readonly string[] | undefined
  readonly localDir: string | undefined
  readonly descriptors: number
  readonly maxRunning: number | undefined
  readonly memory: ProberMemory | undefined
}

/** Messages to the thread. */
export type ProberOrder =
  | { readonly kind: 'probe'; readonly targets: readonly ProbeTarget[]; readonly control: readonly string[] }
  | { readonly kind: 'change'; readonly added: readonly ProbeTarget[]; readonly gone: readonly string[] }
  | { readonly kind: 'clock'; readonly isDoubted: boolean }
  | { readonly kind: 'turn'; readonly turn: Turn }
  | { readonly kind: 'doubts'; readonly ids: readonly string[] }
  | { readonly kind: 'sample'; readonly ids: readonly string[]; readonly hasListener: boolean }
  | { readonly kind: 'stop' }

/** Messages from the thread. */
export type ProberMessage =
  | {
      readonly kind: 'observations'
      readonly isCut: boolean
      readonly updates: readonly (readonly [string, Observation])[]
      readonly doubts: readonly string[]
    }
  | { readonly kind: 'sample'; readonly id: string; readonly hasFailed: boolean }
  /** Sent at intervals, as a heartbeat. `memory` is JSON that is parsed only when needed. */
  | { readonly kind: 'state'; readonly stats: ProberStats; readonly memory: string | undefined }

/** The time between two reports of the prober thread's state. */
export const STATE_MS = 2000
