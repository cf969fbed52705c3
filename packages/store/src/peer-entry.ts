import type { Writer } from './writer.ts'

/** The newest entry of another process in any store. */
export interface Heard extends Writer {
  /** `server:ams/ns1` */
  readonly key: string
  readonly life: number
  readonly beat: number
  /** Epoch milliseconds at which it started. */
  readonly start: number
  readonly body: unknown
  /** When it was last seen to write, in milliseconds of LivedClock. -Infinity if never: an entry in a store may be old. */
  readonly heardAt: number
  /** When its entry was first seen, in milliseconds of LivedClock. */
  readonly since: number
  readonly parts: ReadonlyMap<string, HeardPart>
}

export interface HeardPart {
  readonly part: number
  readonly body: unknown
}
