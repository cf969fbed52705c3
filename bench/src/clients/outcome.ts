import type { Scene } from './scenes.ts'

export const CLIENTS = ['Chromium', 'Firefox', 'Go', 'Java', 'Node.js', 'Python', 'curl'] as const
export type Client = (typeof CLIENTS)[number]

/** One request, with the pause that fills its second. Times are milliseconds since the epoch. */
export interface Request {
  readonly client: Client
  readonly url: string
  readonly beganAt: number
  readonly endedAt: number
  /** Undefined if it failed. */
  readonly site: string | undefined
}

/** What the clients of one service got. */
export interface Outcome {
  readonly scene: Scene
  readonly hasHttp2: boolean
  /** When the event began, in milliseconds since the epoch. */
  readonly at: number
  readonly requests: readonly Request[]
}

export interface Played {
  readonly outcomes: readonly Outcome[]
  readonly busyShare: number
}
