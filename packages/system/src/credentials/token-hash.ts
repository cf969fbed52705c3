import { hash, timingSafeEqual } from 'node:crypto'

/** The hash under which a token is stored. */
export function hashToken(token: string): string {
  return hash('sha256', token, 'hex')
}

/** The stored token with the hash of the given one. It takes the same time wherever the hashes differ. */
export function findToken<Token extends { readonly sha256: string }>(
  tokens: readonly Token[],
  given: string,
): Token | undefined {
  const hash = Buffer.from(hashToken(given), 'hex')
  return tokens.find(({ sha256 }) => timingSafeEqual(hash, Buffer.from(sha256, 'hex')))
}
