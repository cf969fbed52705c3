import { hash } from 'node:crypto'

/** A short key for everything that a build is made from. */
export function buildKey(inputs: unknown): string {
  return hash('sha256', JSON.stringify(inputs), 'base64url')
}
