import { createHash } from 'node:crypto'

/** A short key for everything that a build is made from. */
export function buildKey(inputs: unknown): string {
  return createHash('sha256').update(JSON.stringify(inputs)).digest('base64url')
}
