/** A position in a file. Lines and columns count from 1. */
export interface Position {
  readonly file: string
  readonly line: number
  readonly column: number
}

/** A problem at a position in a file. With an error the file cannot be used, with a warning it can. */
export interface Problem {
  readonly severity: 'error' | 'warning'
  readonly position: Position
  readonly message: string
  readonly hint?: string
  /** The whole line, to show it with a caret under the column. */
  readonly sourceLine?: string
  /** Marks a slip: a record that is valid, but surely not meant. The value names that record, however its line is written. */
  readonly slip?: string
}
