import type { Address, Prefix } from '@windrose/ip'

/** A prefix, and an address for which it is the longest match. */
export interface SampledPrefix {
  readonly prefix: Prefix
  readonly sample: Address
}

/**
 * Finds the lowest address of each prefix that is in no longer one. The prefixes are of one family. Leaves out repeats, and those
 * that longer ones cover entirely.
 */
export function samplePrefixes(prefixes: readonly Prefix[]): SampledPrefix[] {
  const ranges = prefixes
    .map((prefix) => {
      const first = BigInt(`0x${prefix.address.toHex()}`)
      return { prefix, first, free: first, end: first + (1n << BigInt(8 * prefix.address.length - prefix.length)) }
    })
    .sort((a, b) => Number(a.first - b.first) || a.prefix.length - b.prefix.length)
  // The ranges around the present one, the innermost last.
  const around: typeof ranges = []
  for (const range of ranges) {
    while (around.length > 0 && around.at(-1)!.end <= range.first) around.pop()
    const outer = around.at(-1)
    if (outer?.free === range.first) outer.free = range.end
    around.push(range)
  }
  return ranges
    .filter(({ free, end }) => free < end)
    .map(({ prefix, free }) => ({
      prefix,
      sample: Buffer.from(free.toString(16).padStart(2 * prefix.address.length, '0'), 'hex'),
    }))
}
