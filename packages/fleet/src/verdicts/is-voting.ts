import type { Peer } from './peers.ts'

/** A process votes while it is heard and is not cut off. */
export function isVoting({ isAlive, body }: Peer): boolean {
  return isAlive && !body.cut
}
