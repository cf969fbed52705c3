import type { Instruction } from './growing-set.ts'

/** A token of the control API was removed on one server, so all servers refuse it. */
export interface Revocation extends Instruction {
  /** The hash of the token. */
  readonly sha256: string
}
