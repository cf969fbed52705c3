/** Random numbers in [0, 1) that are the same in every run (mulberry32). */
export function seededRandom(seed: number): () => number {
  let state = seed
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let t = Math.imul(state ^ (state >>> 15), 1 | state)
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t
    return ((t ^ (t >>> 14)) >>> 0) / 4294967296
  }
}

/** Returns random octets, or (half of the time) a valid packet that is truncated, extended or changed in a few octets. */
export function hostilePacket(good: Uint8Array, random: () => number): Uint8Array {
  const draw = (limit: number): number => below(random, limit)
  if (random() < 0.5) return Uint8Array.from({ length: draw(600) }, () => draw(256))
  const changed = Uint8Array.from(good)
  for (let i = draw(4); i >= 0; i--) changed[draw(changed.length)] = draw(256)
  const kind = draw(3)
  if (kind === 0) return changed.subarray(0, draw(changed.length + 1))
  return kind === 1 ? Uint8Array.from([...changed, ...Array.from({ length: draw(40) }, () => draw(256))]) : changed
}

/**
 * Changes a text at random: removes, repeats or replaces pieces with others of the text, or with characters that are special
 * somewhere.
 */
export function mutated(text: string, random: () => number): string {
  const special = ['(', ')', '"', '\\', ';', '\0', '\n', '\t', ':', '{', '}', '*', '&a', '$INCLUDE ', '$GENERATE 1-3 ']
  let changed = text
  for (let i = below(random, 4); i >= 0; i--) {
    const at = below(random, changed.length + 1)
    const from = below(random, changed.length + 1)
    const length = below(random, 20)
    const piece = random() < 0.5 ? changed.slice(from, from + length) : special[below(random, special.length)]!
    changed = changed.slice(0, at) + piece + changed.slice(at + below(random, 2) * length)
  }
  return changed
}

/** A random integer from 0 to `limit` - 1. */
export function below(random: () => number, limit: number): number {
  return Math.floor(random() * limit)
}
