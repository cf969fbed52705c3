/**
 * Continues a total from a counter of 32 bits, signed or not, that wraps around. `total` is the last result, or 0 at first. The counter
 * must have grown by less than 2^32 since then.
 */
export function widenCount(total: number, word: number): number {
  return total + ((word - total) >>> 0)
}
