import type { Position } from '@windrose/text'
import type { Name } from './name.ts'

/**
 * A resource record. Its rdata is always in uncompressed wire format, the same for files, messages and compiled zones. `ttl` is
 * in seconds.
 */
export interface Rr {
  readonly owner: Name
  readonly rtype: number
  readonly rclass: number
  readonly ttl: number
  readonly rdata: Uint8Array
}

/** A record and its position in a file: that of its owner, or of its first word if the owner is left blank. */
export interface FileRr extends Rr {
  readonly position: Position
}
