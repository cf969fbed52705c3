import { createHash } from 'node:crypto'
import type { GrowingSet } from '../growing-set.ts'
import type { Override } from './override.ts'

/**
 * The drain for a pool with `failback: manual` that went down. It keeps the pool out of service until an operator clears it.
 * Every server that notices this makes the same drain: its id depends only on the pool and the number of earlier drains.
 */
export function drainAfterFall(
  { service, site }: { readonly service: string; readonly site: string },
  { made, cleared }: GrowingSet<Override>,
  timeMs: number,
): Override | undefined {
  const idOf = (count: number): string =>
    createHash('sha256').update(`failback ${service}/${site} ${count}`).digest('hex').slice(0, 8)
  let count = 0
  while (cleared.has(idOf(count))) count++
  const id = idOf(count)
  if (made.has(id)) return undefined
  const reason = `the pool failed and has "failback: manual"; to use it again: windrose failback ${service}/${site}`
  return { id, target: { kind: 'pool', service, site }, action: 'drain', reason, author: AUTHOR, createdAt: timeMs }
}

export function isDrainAfterFall({ action, author, target, percent }: Override): boolean {
  return action === 'drain' && author === AUTHOR && target.kind === 'pool' && percent === undefined
}

const AUTHOR = 'windrose'
