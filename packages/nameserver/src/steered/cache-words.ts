import type { Decision } from '@windrose/steering'

/**
 * Words of an entry of the answer cache. `ttl` is in seconds. `variants`: their number. `first`: the position of the first one. If
 * they are picked by client, `seed` is that of the hash, and `table` the position of the bucket table.
 */
export const Entry = { epoch: 0, flags: 1, ttl: 2, variants: 3, first: 4, seed: 5, table: 6 } as const

/**
 * Bits of an entry's flags. `dependsOnClient`: the decision depends on the client's class. `byClient`: variants are picked by
 * client. `servfail`: answer SERVFAIL if there are no variants. `mayShorten`: addresses that do not fit may be left out. `moves`:
 * clients of a full site are sent to others. `cohort`: the entry is for one cohort of a partial drain.
 */
export const EntryFlag = { dependsOnClient: 1, byClient: 2, servfail: 4, mayShorten: 8, moves: 16, cohort: 32 } as const

/** The flags that follow from a decision alone. */
export function entryFlagsOf({ dependsOnClient, buckets, empty, variants }: Decision): number {
  return (
    (dependsOnClient ? EntryFlag.dependsOnClient : 0) |
    (buckets === undefined ? 0 : EntryFlag.byClient) |
    (empty === 'servfail' ? EntryFlag.servfail : 0) |
    (variants.some(({ from }) => from !== undefined) ? EntryFlag.moves : 0)
  )
}

/**
 * What a variant answers with. `addresses`; `cname`: a CNAME to a name outside our zones; `chain`: a CNAME to a name that may be
 * in our zones, which is then looked up; `alias`: the addresses of the name that an `alias` points to.
 */
export const VariantKind = { addresses: 0, cname: 1, chain: 2, alias: 3 } as const
export type VariantKind = (typeof VariantKind)[keyof typeof VariantKind]

/**
 * Words of a variant. `bound`: the first draw (31 bits) that selects the next variant. `cell`: its load cell, or ~ the position
 * of a list with a cell per record. `move`: the cell of a pair of sites, or -1. `entry`: an entry that has it. All
 * of these have the same service and TTL.
 */
export const Variant = { bound: 0, start: 1, length: 2, records: 3, cell: 4, move: 5, kind: 6, entry: 7 } as const

/** The size of an entry of the answer cache, in 32-bit words. */
export const ENTRY_WORDS = 7
/** The size of a variant in the answer cache, in 32-bit words. */
export const VARIANT_WORDS = 8
