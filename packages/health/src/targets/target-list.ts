import { createHash } from 'node:crypto'

/**
 * The targets that a server wants to have probed, in an order that all servers share: verdicts and details refer to positions in
 * it.
 */
export interface TargetList {
  /** 16 hexadecimal digits of the SHA-256 over the ids. */
  readonly hash: string
  /** Ids of probe targets, ascending, without duplicates. */
  readonly ids: readonly string[]
}

export function listTargets(ids: Iterable<string>): TargetList {
  const sorted = [...new Set(ids)].sort()
  return { hash: createHash('sha256').update(sorted.join()).digest('hex').slice(0, 16), ids: sorted }
}
