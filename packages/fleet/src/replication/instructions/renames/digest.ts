import { hash } from 'node:crypto'

/**
 * A compact set of texts: their sorted hashes, of four characters each. With 10,000 texts, it mistakes one in 1,700 others for one of them.
 */
export type SetDigest = string

/** The digest of a set of texts. */
export function setDigest(texts: readonly string[]): SetDigest {
  return [...new Set(texts.map(hashOf))].sort().join('')
}

/** Whether a digest contains a text. */
export function digestHas(digest: SetDigest, text: string): boolean {
  const wanted = hashOf(text)
  let low = 0
  let high = Math.floor(digest.length / WIDTH)
  while (low < high) {
    const middle = (low + high) >> 1
    const found = digest.slice(middle * WIDTH, (middle + 1) * WIDTH)
    if (found === wanted) return true
    if (found < wanted) low = middle + 1
    else high = middle
  }
  return false
}

function hashOf(text: string): string {
  return hash('sha256', text, 'base64url').slice(0, WIDTH)
}

const WIDTH = 4
