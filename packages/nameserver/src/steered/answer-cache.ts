import {
  type BucketTable,
  bucketSeed,
  type Circle,
  type Cohort,
  type Decision,
  type Endpoint,
  type Variant as SteeredVariant,
} from '@windrose/steering'
import { dataViewOf } from '../exchange.ts'
import { isInServedZone } from '../is-served.ts'
import type { Snapshot } from '../snapshot.ts'
import { composedFor, countRecords, hasCname, listComposed, mayShorten } from './answer-shape.ts'
import { bucketVariant, bucketWords, countBuckets, equalWords, writeBuckets } from './bucket-words.ts'
import { BASIC_CACHE_SIZE, type CacheSize, cacheSizeFor } from './cache-room.ts'
import { ENTRY_WORDS, Entry, EntryFlag, entryFlagsOf, VARIANT_WORDS, Variant, VariantKind } from './cache-words.ts'
import { COHORT_WORDS, linkCohort } from './cohort-words.ts'
import { composeRecords, RECORD_FIXED, recordsLength } from './compose-variant.ts'
import { KnownVariants } from './known-variants.ts'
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
 * Many client classes are served by the same endpoints, so entries share equal bucket tables, and the variants of a large pool. The
 * records of a circle are written twice in a row, and each of its variants is a slice of them.
 *
 * Entries, tables and bodies are only appended. When a store is full, the whole cache is cleared and fills again on demand.
 */
export class AnswerCache {
  readonly #slots: Int32Array
  readonly #slotBase: Int32Array
  #snapshot: Snapshot
  /** By service: the seed of its client hash. */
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
  readonly #known = new KnownVariants()
  #room: CacheSize = BASIC_CACHE_SIZE
  #entries: Int32Array = new Int32Array(ENTRY_WORDS * 64)
  #entryEnd: number = FIRST_ENTRY
  #bodies: Uint8Array = new Uint8Array(BASIC_CACHE_SIZE.octets >> 7)
  #view: DataView = dataViewOf(this.#bodies)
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
    if (snapshot.zones !== zones) this.#known.clear()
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
    const { buckets, variants, ttl } = decision
    const { service } = key
    let words = COHORT_WORDS + ENTRY_WORDS + variants.length * VARIANT_WORDS + (buckets ? bucketWords(buckets) : 0)
    let octets = 0
    for (const endpoints of listComposed(variants)) {
      words += endpoints.length
      octets += recordsLength(endpoints)
    }
    this.#makeRoom(words, octets)
    if (cohort !== undefined) this.#entryEnd += COHORT_WORDS
    const entry = this.#entryEnd
    this.#entryEnd += ENTRY_WORDS
    const entries = this.#entries
    const isShortened = mayShorten(this.#snapshot.services[service]!)
    entries[entry + Entry.epoch] = key.epoch
    entries[entry + Entry.flags] = entryFlagsOf(decision) | (isShortened ? EntryFlag.mayShorten : 0)
    entries[entry + Entry.ttl] = ttl
    entries[entry + Entry.variants] = variants.length
    entries[entry + Entry.first] = this.#known.keep({ service, variants, ttl }, () => this.#compose(entry, decision))
    if (buckets !== undefined) {
      entries[entry + Entry.seed] = this.#seeds[service]!
      entries[entry + Entry.table] = this.#keepBuckets(buckets)
    }
    if (cohort !== undefined) {
      const other = this.find(key.service, key.isIpv6, key.clientClass, key.epoch)
      const isCohort = other !== 0 && (entries[other + Entry.flags]! & EntryFlag.cohort) !== 0
      linkCohort(entries, entry, cohort, isCohort ? other : 0)
      entries[entry + Entry.flags]! |= EntryFlag.cohort
    }
    // This comes last, so that an exception above leaves no half-written entry to be found.
    this.#slots[this.#slot(key.service, key.isIpv6, key.clientClass)] = entry
    return entry
  }

  /** Converts the position of a variant in the cache to its index in the decision's variants. */
  indexOf(entry: number, variant: number): number {
    return (variant - this.#entries[entry + Entry.first]!) / VARIANT_WORDS
  }

  /** Position of the variant that a draw selects. Calls `random` only if there are several. */
  draw(entry: number, random: () => number): number {
    const entries = this.#entries
    return entries[entry + Entry.variants] === 1 ? entries[entry + Entry.first]! : this.variantAt(entry, random())
  }

  /** Position of the variant for a draw: a 32-bit integer. */
  variantAt(entry: number, draw: number): number {
    const entries = this.#entries
    const point = draw >>> 1
    let at = entries[entry + Entry.first]!
    // A binary search with a mask in place of a branch, which the processor could not predict.
    for (let count = entries[entry + Entry.variants]!; count > 1; count -= count >> 1) {
      const step = (count >> 1) * VARIANT_WORDS
      at += step & ~((point - entries[at + step - VARIANT_WORDS + Variant.bound]!) >> 31)
    }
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
      const at = this.#entries[entry + Entry.first]! + i * VARIANT_WORDS
      if (this.#entries[at + Variant.records]! > 0 && this.poolOf(at) === pool) positions.push(at)
    }
    return positions
  }

  /** Like `draw`, but only among the variants at these positions. */
  drawOf(entry: number, positions: readonly number[], random: () => number): number {
    if (positions.length === 1) return positions[0]!
    const first = this.#entries[entry + Entry.first]!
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
    return this.#entries[entry + Entry.seed]!
  }

  /** The number of buckets. Only for an entry whose variants are picked by client. */
  bucketsOf(entry: number): number {
    return countBuckets(this.#entries, this.#entries[entry + Entry.table]!)
  }

  /** Position of the variant for a bucket. Only for an entry whose variants are picked by client. */
  variantOf(entry: number, bucket: number): number {
    const entries = this.#entries
    return entries[entry + Entry.first]! + bucketVariant(entries, entries[entry + Entry.table]!, bucket) * VARIANT_WORDS
  }

  /** Writes the variants of a decision at the end, which must have room for them. Returns the position of the first. */
  #compose(entry: number, { variants, ttl }: Decision): number {
    const entries = this.#entries
    const first = this.#entryEnd
    this.#entryEnd += variants.length * VARIANT_WORDS
    let circles: Map<Circle, Written> | undefined
    let shares = 0
    for (const [i, variant] of variants.entries()) {
      const { endpoints, turn } = variant
      const at = first + i * VARIANT_WORDS
      const written = (turn && circles?.get(turn.circle)) ?? this.#write(composedFor(variant), ttl)
      if (turn !== undefined) circles = (circles ?? new Map<Circle, Written>()).set(turn.circle, written)
      const skipped = turn?.first ?? 0
      const records = countRecords(variant)
      const size = RECORD_FIXED + (endpoints[0]?.target.length ?? 0)
      shares += variant.share
      entries[at + Variant.bound] = i === variants.length - 1 ? DRAW_MAX : drawBound(shares)
      entries[at + Variant.start] = written.start + skipped * size
      entries[at + Variant.length] = records * size
      entries[at + Variant.records] = records
      entries[at + Variant.kind] = this.#kindOf(variant)
      entries[at + Variant.entry] = entry
      entries[at + Variant.cell] = written.cell < 0 ? written.cell - skipped : written.cell
      entries[at + Variant.move] = this.#moveCell(variant)
    }
    return first
  }

  #write(endpoints: readonly Endpoint[], ttl: number): Written {
    const start = this.#bodyEnd
    this.#bodyEnd = composeRecords(endpoints, ttl, this.#bodies, start)
    return { start, cell: this.#keepCells(endpoints) }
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
    return isInServedZone(this.#snapshot.zones, first.target) ? VariantKind.chain : VariantKind.cname
  }

  /** Writes a table at the end, which must have room for it, and keeps it there only if it is new. Returns its position. */
  #keepBuckets(buckets: BucketTable): number {
    const table = this.#entryEnd
    const hash = writeBuckets(buckets, this.#entries, table)
    const known = this.#tables.get(hash)
    if (known !== undefined && equalWords(this.#entries, known, table, bucketWords(buckets))) return known
    this.#tables.set(hash, table)
    this.#entryEnd += bucketWords(buckets)
    return table
  }

  /**
   * The load cell of a variant whose endpoints are all in one pool; otherwise ~ the position of a list of cells, written at the
   * end.
   */
  #keepCells(endpoints: readonly Endpoint[]): number {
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
    this.#known.clear()
    this.#entryEnd = FIRST_ENTRY
    this.#bodyEnd = 0
  }

  /**
   * Makes room for one more decision. Both stores start small and double up to their limit: most servers have few services. A single
   * decision always fits.
   */
  #makeRoom(words: number, octets: number): void {
    const isFull = (): boolean =>
      this.#entryEnd + words > this.#room.words || this.#bodyEnd + octets > this.#room.octets
    if (isFull()) this.#room = cacheSizeFor(this.#snapshot.services)
    if (isFull()) this.#forget()
    const entryEnd = this.#entryEnd + words
    const bodyEnd = this.#bodyEnd + octets
    if (entryEnd > this.#entries.length) {
      this.#entries = lengthen(this.#entries, Math.max(entryEnd, Math.min(this.#room.words, this.#entries.length * 2)))
    }
    if (bodyEnd > this.#bodies.length) {
      const grown = new Uint8Array(Math.max(bodyEnd, Math.min(this.#room.octets, this.#bodies.length * 2)))
      grown.set(this.#bodies)
      this.#bodies = grown
      this.#view = dataViewOf(grown)
    }
  }
}

/** Composed records: the position of the first, and their `Variant.cell`. */
interface Written {
  readonly start: number
  readonly cell: number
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

function lengthen(numbers: Int32Array, length: number): Int32Array {
  const longer = new Int32Array(length)
  longer.set(numbers)
  return longer
}

/** The position of the first entry, because 0 means "none". */
const FIRST_ENTRY = 1
const DRAW_RANGE = 2 ** 31
const DRAW_MAX = 2 ** 31 - 1
