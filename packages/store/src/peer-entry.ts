import type { EntryWriter } from '@windrose/system'

/** The newest entry of another process in any store. */
export interface PeerEntry extends EntryWriter {
  /** The key of the writer, such as `server:ams/ns1`. */
  readonly key: string
  readonly incarnation: number
  readonly beat: number
  /** Epoch milliseconds at which it started. */
  readonly start: number
  readonly body: unknown
  /** When it was last seen to write, in milliseconds of LivedClock. -Infinity if never: an entry in a store may be old. */
  readonly receivedAt: number
  /** When its entry was first seen, in milliseconds of LivedClock. */
  readonly since: number
  readonly parts: ReadonlyMap<string, PeerPart>
  /** The versions of the parts that its beat names. Those in `parts` may be older for a moment. */
  readonly versions: ReadonlyMap<string, number>
}

/** A part of another process's entry, with its version. */
export interface PeerPart {
  readonly incarnation: number
  readonly part: number
  readonly body: unknown
}
