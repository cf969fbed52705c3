import { bucketSeed, type Cohort, type Decision, type Variant as SteeredVariant } from '@windrose/steering'
import { viewOf } from '../exchange.ts'
import { isServed } from '../is-served.ts'
import type { Snapshot } from '../snapshot.ts'
import { hasCname, mayShorten, shorten } from './answer-shape.ts'
import { BUCKET_WORDS, bucketVariant, equalBuckets, writeBuckets } from './bucket-words.ts'
import { COHORT_WORDS, linkCohort } from './cohort-words.ts'
import { composeVariant, variantLength } from './compose-variant.ts'
import { cellsByEndpoint } from './load-cells.ts'

/**
 * The cache of steered answers: the variants of the decision for each (service, family, client class), composed once.
 *
 * An entry is valid until the epoch of its service changes. Owner names are pointers to the question, so all names of a service
 * share its entries, and clients cannot fill the cache by asking for many names. Each thread has its own cache, so there are no
 * locks.
 *
 *   slot[service, family, class] -> entry
 *   entry -> epoch, flags, TTL, variants (upper bound of the draw, body, octets, records, kind, load cell), a bucket table if
 *            variants are picked by client, and a load cell per record for variants with records from several pools
 *
 * Entries with equal bucket tables share one table: many client classes are served by the same endpoints, and a table takes a
 * thousand words.
 *
 * Entries, tables and bodies are only appended. When a store is full, the whole cache is cleared and fills again on demand.
 */
export class AnswerCache {
  readonly #slots: Int32Array
  readonly #slotBase: Int32Array
  #snapshot: Snapshot
  /** By service. */
  readonly #seeds: Int32Array
  /** By service: whether it may answer with a CNAME. */
  readonly #cnames: Uint8Array
  /** By service: the load cell of its first pool. */
  readonly #firstCells: Int32Array
  /** By endpoint: the load cell of its pool. */
  #cells: Int32Array
  /** By endpoint: its site. */
  #sites: Int32Array
  /** The first load cell for pairs of sites, and the number of sites. */
  readonly #pairs: { readonly first: number; readonly sites: number }
  /** Positions of bucket tables, by their hash. */
  readonly #tables = new Map<number, number>()
  #entries: Int32Array = new Int32Array(ENTRY_WORDS * 64)
  #entryEnd: number = FIRST_ENTRY
  #bodies: Uint8Array = new Uint8Array(BODY_OCTETS >> 7)
  #view: DataView = viewOf(this.#bodies)
  #bodyEnd = 0

  constructor(snapshot: Snapshot) {
    this.#snapshot = snapshot
    this.#slotBase = new Int32Array(snapshot.services.length)
    this.#seeds = new Int32Array(snapshot.services.length)
    this.#cnames = Uint8Array.from(snapshot.services, (service) => (hasCname(service) ? 1 : 0))
    this.#firstCells = new Int32Array(snapshot.services.length)
    let slots = 0
    let pools = 0
    for (const service of snapshot.services) {
      this.#firstCells[service.index] = pools
      pools += service.pools.length
      this.#seeds[service.index] = bucketSeed(service.name)
      this.#slotBase[service.index] = slots
      const classes = service.clientMap < 0 ? 1 : snapshot.maps[service.clientMap]!.classes.length
      slots += classes * 2
    }
    this.#slots = new Int32Array(slots)
    const { cells, sites } = cellsByEndpoint(snapshot.services, snapshot.health.endpoints)
    this.#cells = cells
    this.#sites = sites
    this.#pairs = { first: pools, sites: snapshot.shares.keeps.length }
  }

  /**
   * Switches to a snapshot of the same configuration in which endpoints or zones changed. Clears only the answers that depend on
   * them. Returns false and does nothing if the answers of all services may differ.
   */
  follow(snapshot: Snapshot): boolean {
    const { services, epochs, zones, maps } = this.#snapshot
    if (snapshot.epochs !== epochs || snapshot.maps !== maps) return false
    this.#snapshot = snapshot
    if (snapshot.health.endpoints > this.#cells.length) {
      this.#cells = lengthen(this.#cells, snapshot.health.endpoints)
      this.#sites = lengthen(this.#sites, snapshot.health.endpoints)
    }
    for (let i = 0; i < services.length; i++) {
      const service = snapshot.services[i]!
      // A CNAME may lead into another zone now.
      if (service === services[i] && (snapshot.zones === zones || !this.mayBeCname(i))) continue
      this.#slots.fill(0, this.#slotBase[i], this.#slotBase[i + 1])
      for (const [position, { endpoints, site }] of service.pools.entries()) {
        for (const { index } of endpoints) {
          this.#cells[index] = this.#firstCells[i]! + position
          this.#sites[index] = site
        }
      }
    }
    return true
  }

  /** The words of all entries, see `Entry`. */
  get entries(): Int32Array {
    return this.#entries
  }

  /** The composed bodies of all variants. */
  get bodies(): Uint8Array {
    return this.#bodies
  }

  /** The same octets as a view, for copying. */
  get bodyOctets(): DataView {
    return this.#view
  }

  /** Whether a service may answer with a CNAME. If so, it also answers types other than A and AAAA. */
  mayBeCname(service: number): boolean {
    return this.#cnames[service] === 1
  }

  /** The entry of a service, family and class, or 0 if there is none for this epoch. */
  find(service: number, isIpv6: boolean, clientClass: number, epoch: number): number {
    const entry = this.#slots[this.#slot(service, isIpv6, clientClass)]!
    return entry !== 0 && this.#entries[entry + Entry.epoch] === epoch ? entry : 0
  }

  /**
   * Composes a decision and stores it under the epoch that was read before the decision was made. If the epoch has changed since,
   * `find` never returns the entry. Returns the entry. With `cohort`, the entry joins those of the key's other cohorts.
   */
  put(key: CacheKey, decision: Decision, cohort?: Cohort): number {
    const { buckets } = decision
    const isShortened = mayShorten(this.#snapshot.services[key.service]!)
    const variants = decision.variants.map(shorten)
    const fixed = ENTRY_WORDS + variants.length * VARIANT_WORDS
    const records = variants.reduce((sum, { endpoints }) => sum + endpoints.length, 0)
    const words = COHORT_WORDS + fixed + (buckets === undefined ? 0 : PICK_WORDS + BUCKET_WORDS) + records
    const octets = variants.reduce((sum, variant) => sum + variantLength(variant), 0)
    if (this.#entryEnd + words > ENTRIES_MAX || this.#bodyEnd + octets > BODY_OCTETS) this.#forget()
    this.#makeRoom(this.#entryEnd + words, this.#bodyEnd + octets)
    if (cohort !== undefined) this.#entryEnd += COHORT_WORDS
    const entry = this.#entryEnd
    this.#entryEnd += buckets === undefined ? fixed : fixed + PICK_WORDS
    const entries = this.#entries
    entries[entry + Entry.epoch] = key.epoch
    entries[entry + Entry.flags] = flagsOf(decision) | (isShortened ? EntryFlag.mayShorten : 0)
    entries[entry + Entry.ttl] = decision.ttl
    entries[entry + Entry.variants] = variants.length
    let shares = 0
    for (let i = 0; i < variants.length; i++) {
      const variant = variants[i]!
      const at = entry + ENTRY_WORDS + i * VARIANT_WORDS
      shares += variant.share
      entries[at + Variant.bound] = i === variants.length - 1 ? DRAW_MAX : drawBound(shares)
      entries[at + Variant.start] = this.#bodyEnd
      entries[at + Variant.records] = variant.endpoints.length
      entries[at + Variant.kind] = this.#kindOf(variant)
      entries[at + Variant.entry] = entry
      entries[at + Variant.cell] = this.#keepCells(variant)
      entries[at + Variant.move] = this.#moveCell(variant)
      const length = variantLength(variant)
      entries[at + Variant.length] = length
      composeVariant(variant, decision.ttl, this.#bodies, this.#bodyEnd)
      this.#bodyEnd += length
    }
    if (buckets !== undefined) {
      entries[entry + fixed + PickWord.seed] = this.#seeds[key.service]!
      entries[entry + fixed + PickWord.table] = this.#keepBuckets(buckets)
    }
    if (cohort !== undefined) {
      const other = this.find(key.service, key.isIpv6, key.clientClass, key.epoch)
      const isCohort = other !== 0 && (entries[other + Entry.flags]! & EntryFlag.cohort) !== 0
      linkCohort(entries, entry, cohort, isCohort ? other : 0)
      entries[entry + Entry.flags]! |= EntryFlag.cohort
    }
    this.#slots[this.#slot(key.service, key.isIpv6, key.clientClass)] = entry
    return entry
  }

  /** Converts the position of a variant in the cache to its index in the decision's variants. */
  indexOf(entry: number, variant: number): number {
    return (variant - entry - ENTRY_WORDS) / VARIANT_WORDS
  }

  /** Position of the variant that a draw selects. Calls `random` only if there are several. */
  draw(entry: number, random: () => number): number {
    return this.#entries[entry + Entry.variants] === 1 ? entry + ENTRY_WORDS : this.variantAt(entry, random())
  }

  /** Position of the variant for a draw: a 32-bit integer. */
  variantAt(entry: number, draw: number): number {
    let at = entry + ENTRY_WORDS
    const last = at + (this.#entries[entry + Entry.variants]! - 1) * VARIANT_WORDS
    while (at < last && draw >>> 1 >= this.#entries[at + Variant.bound]!) at += VARIANT_WORDS
    return at
  }

  /** The pool of a variant's first address, as the number of its load cell. */
  poolOf(variant: number): number {
    const cell = this.#entries[variant + Variant.cell]!
    return cell < 0 ? this.#entries[~cell]! : cell
  }

  /** The load cell of an endpoint: its pool's number. */
  cellOf(endpoint: number): number {
    return this.#cells[endpoint]!
  }

  /** Positions of an entry's variants whose first address is in this pool. */
  variantsAt(entry: number, pool: number): readonly number[] {
    const positions: number[] = []
    for (let i = 0; i < this.#entries[entry + Entry.variants]!; i++) {
      const at = entry + ENTRY_WORDS + i * VARIANT_WORDS
      if (this.#entries[at + Variant.records]! > 0 && this.poolOf(at) === pool) positions.push(at)
    }
    return positions
  }

  /** Like `draw`, but only among the variants at these positions. */
  drawOf(entry: number, positions: readonly number[], random: () => number): number {
    if (positions.length === 1) return positions[0]!
    const first = entry + ENTRY_WORDS
    const sizes = positions.map((at) => {
      const start = at === first ? 0 : this.#entries[at - VARIANT_WORDS + Variant.bound]!
      return this.#entries[at + Variant.bound]! - start
    })
    let left = ((random() >>> 1) / DRAW_RANGE) * sizes.reduce((sum, size) => sum + size, 0)
    const found = sizes.findIndex((size) => {
      left -= size
      return left < 0
    })
    return positions.at(found)!
  }

  /** The seed of the client hash. Only for an entry whose variants are picked by client. */
  seedOf(entry: number): number {
    return this.#entries[this.#pick(entry) + PickWord.seed]!
  }

  /** Position of the variant for a bucket. Only for an entry whose variants are picked by client. */
  variantOf(entry: number, bucket: number): number {
    const table = this.#entries[this.#pick(entry) + PickWord.table]!
    return entry + ENTRY_WORDS + bucketVariant(this.#entries, table, bucket) * VARIANT_WORDS
  }

  /** The cell that counts clients of one site who are sent to another site, or -1 if this variant sends none elsewhere. */
  #moveCell({ endpoints, from = -1 }: SteeredVariant): number {
    const to = endpoints.length === 0 ? -1 : this.#sites[endpoints[0]!.index]!
    const { first, sites } = this.#pairs
    return from < 0 || to < 0 || from >= sites || to >= sites ? -1 : first + from * sites + to
  }

  #kindOf({ endpoints: [first] }: SteeredVariant): VariantKind {
    if (first?.kind !== 'name') return VariantKind.addresses
    if (first.isAlias === true) return VariantKind.alias
    return isServed(this.#snapshot.zones, first.target) ? VariantKind.chain : VariantKind.cname
  }

  #pick(entry: number): number {
    return entry + ENTRY_WORDS + this.#entries[entry + Entry.variants]! * VARIANT_WORDS
  }

  /** Writes a table at the end, which must have room for it, and keeps it there only if it is new. Returns its position. */
  #keepBuckets(buckets: Uint8Array): number {
    const table = this.#entryEnd
    const hash = writeBuckets(buckets, this.#entries, table)
    const known = this.#tables.get(hash)
    if (known !== undefined && equalBuckets(this.#entries, known, table)) return known
    this.#tables.set(hash, table)
    this.#entryEnd += BUCKET_WORDS
    return table
  }

  /**
   * The load cell of a variant whose endpoints are all in one pool; otherwise ~ the position of a list of cells, written at the
   * end.
   */
  #keepCells({ endpoints }: SteeredVariant): number {
    if (endpoints.length === 0) return 0
    const list = this.#entryEnd
    let isOfOne = true
    for (let i = 0; i < endpoints.length; i++) {
      this.#entries[list + i] = this.#cells[endpoints[i]!.index]!
      isOfOne &&= this.#entries[list + i] === this.#entries[list]
    }
    if (isOfOne) return this.#entries[list]!
    this.#entryEnd += endpoints.length
    return ~list
  }

  #slot(service: number, isIpv6: boolean, clientClass: number): number {
    return this.#slotBase[service]! + clientClass * 2 + (isIpv6 ? 1 : 0)
  }

  #forget(): void {
    this.#slots.fill(0)
    this.#tables.clear()
    this.#entryEnd = FIRST_ENTRY
    this.#bodyEnd = 0
  }

  /** Both stores start small and double up to their limit: most servers have few services. */
  #makeRoom(entryEnd: number, bodyEnd: number): void {
    if (entryEnd > this.#entries.length) {
      const grown = new Int32Array(Math.min(ENTRIES_MAX, Math.max(entryEnd, this.#entries.length * 2)))
      grown.set(this.#entries)
      this.#entries = grown
    }
    if (bodyEnd > this.#bodies.length) {
      const grown = new Uint8Array(Math.min(BODY_OCTETS, Math.max(bodyEnd, this.#bodies.length * 2)))
      grown.set(this.#bodies)
      this.#bodies = grown
      this.#view = viewOf(grown)
    }
  }
}

/** The first draw (31 bits) after the variants that together have this share of the answers. */
function drawBound(shares: number): number {
  return Math.min(DRAW_MAX, Math.floor(shares * DRAW_RANGE))
}

/** The key of a cached answer, and the service's epoch when it was decided. */
export interface CacheKey {
  readonly service: number
  readonly isIpv6: boolean
  readonly clientClass: number
  readonly epoch: number
}

/** Words of an entry. Its variants follow, then `PickWord` if they are picked by client. `ttl` is in seconds. */
export const Entry = { epoch: 0, flags: 1, ttl: 2, variants: 3 } as const

/**
 * Bits of an entry's flags. `dependsOnClient`: the decision depends on the client's class. `byClient`: variants are picked by
 * client. `servfail`: answer SERVFAIL if there are no variants. `mayShorten`: addresses that do not fit may be left out. `moves`:
 * clients of a full site are sent to others. `cohort`: the entry is for one cohort of a partial drain.
 */
export const EntryFlag = { dependsOnClient: 1, byClient: 2, servfail: 4, mayShorten: 8, moves: 16, cohort: 32 } as const

function flagsOf({ dependsOnClient, buckets, empty, variants }: Decision): number {
  return (
    (dependsOnClient ? EntryFlag.dependsOnClient : 0) |
    (buckets === undefined ? 0 : EntryFlag.byClient) |
    (empty === 'servfail' ? EntryFlag.servfail : 0) |
    (variants.some(({ from }) => from !== undefined) ? EntryFlag.moves : 0)
  )
}

function lengthen(numbers: Int32Array, length: number): Int32Array {
  const longer = new Int32Array(length)
  longer.set(numbers)
  return longer
}

/** Words after the variants that are picked by client: the seed of the hash, and the position of the bucket table. */
const PickWord = { seed: 0, table: 1 } as const
const PICK_WORDS = 2

/**
 * What a variant answers with. `addresses`; `cname`: a CNAME to a name outside our zones; `chain`: a CNAME to a name that may be
 * in our zones, which is then looked up; `alias`: the addresses of the name that an `alias` points to.
 */
export const VariantKind = { addresses: 0, cname: 1, chain: 2, alias: 3 } as const
export type VariantKind = (typeof VariantKind)[keyof typeof VariantKind]

/**
 * Words of a variant. `bound`: the first draw (31 bits) that selects the next variant. `cell`: its load cell, or ~ the position
 * of a list with a cell per record. `move`: the cell of a pair of sites, or -1. `entry`: the entry it belongs to.
 */
export const Variant = { bound: 0, start: 1, length: 2, records: 3, cell: 4, move: 5, kind: 6, entry: 7 } as const

const ENTRY_WORDS = 4
const VARIANT_WORDS = 8
/** Entry 0 means "none". */
const FIRST_ENTRY = 1
const DRAW_RANGE = 2 ** 31
const DRAW_MAX = 2 ** 31 - 1
/**
 * Room for any decision: 64 variants (VARIANTS_MAX) of less than 64 kB take 4 MB. 8 MB hold over 100,000 variants of two IPv4
 * addresses.
 */
const BODY_OCTETS = 8 << 20
const ENTRIES_MAX = 4 << 20
