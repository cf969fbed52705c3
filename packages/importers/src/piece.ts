import type { Name, Word } from '@windrose/dns'
import type { Position } from '@windrose/text'

/** A record of a master file, or the text between records, for the new file. */
export interface Piece {
  readonly text: string
  /** The comment lines directly above a record. They stay with it. */
  readonly above?: string
  readonly position: Position
  readonly record?: MasterRecord
}

/** A parsed record of a master file. */
export interface MasterRecord {
  readonly owner: Name
  /** Whether the line begins with a blank, so that it has the owner of the line above. */
  readonly isIndented: boolean
  /** The type, in capitals. */
  readonly type: string
  /** The TTL as written, or the one of $TTL; undefined if there is neither. */
  readonly ttl: string | undefined
  readonly rdata: readonly Word[]
  /** The origin for relative names in the rdata. */
  readonly origin: Name
  /** The comment at the end of the line. */
  readonly comment: string | undefined
}
