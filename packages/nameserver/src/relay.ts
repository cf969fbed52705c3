import type { Name } from '@windrose/dns'

/** The way to the main thread, for messages that a snapshot cannot answer. It is passed in because the answer path has no I/O. */
export interface Relay {
  /** A primary says that this zone has changed. */
  notify(zone: Name): void
  /** Whether the main thread takes another UPDATE. */
  readonly hasRoom: boolean
}
