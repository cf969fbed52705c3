import { type Name, Writer } from '@windrose/dns'
import { BlockViews, createLookup, type Lookup, openZones, QnameScan, type Zones } from '@windrose/zone'
import { countQuestionCells } from './count-question.ts'
import { COUNTER_CELLS } from './counters.ts'
import { Proof } from './dnssec/proof.ts'
import { RrsetToSign } from './dnssec/rrset-to-sign.ts'
import { Signer } from './dnssec/signer.ts'
import type { Sign, ZoneSigner } from './dnssec/signing.ts'
import type { Journal } from './explain/journal.ts'
import { outgrowsCaches, PrefetchState } from './prefetch-state.ts'
import { Protection, type ProtectionMemory } from './protection/protection.ts'
import type { CheckTsig } from './protection/tsig.ts'
import type { Snapshot } from './snapshot.ts'
import type { BodyImage } from './static/body-image.ts'
import { AnswerCache } from './steered/answer-cache.ts'
import { SteeredClient } from './steered/identify-client.ts'
import { countLoadCells } from './steered/load-cells.ts'
import { AnswerPart } from './wire/answer-part.ts'
import { Slice } from './wire/slice.ts'

/** What the answer path gets passed in, because it must not access it itself. Made once per thread. */
export interface Ambient {
  /** A random 32-bit integer that clients cannot predict well enough to influence steering. Signed, so that V8 never boxes it. */
  readonly random: () => number
  /** COUNTER_CELLS cells, written only by this thread. */
  readonly counters: Float64Array
  /** The memory of the rate limit and of cookies. Without it, there is no rate limit, and cookies are ignored. */
  readonly protection?: ProtectionMemory
  /** Records how answers are made, for `explain`. Usually undefined. */
  readonly journal?: Journal
  /** Makes a signature. Without it, nothing is signed. Signatures need the clock of `protection`. */
  readonly sign?: Sign
  /** Checks a TSIG record. Without it, such records are ignored. It needs the clock of `protection`. */
  readonly checkTsig?: CheckTsig
  /** The way to the main thread. Without it, NOTIFY has no effect and UPDATE fails. */
  readonly relay?: Relay
}

/** The working memory of a thread: its Ambient, its scratch values and its answer cache. */
export class Runtime {
  readonly random: () => number
  readonly counters: Float64Array
  readonly journal: Journal | undefined
  readonly protection: Protection | undefined
  readonly checkTsig: CheckTsig | undefined
  readonly relay: Relay | undefined
  readonly found: Lookup = createLookup()
  readonly client: SteeredClient = new SteeredClient()
  readonly part: AnswerPart = new AnswerPart()
  /** The octets to copy next. */
  readonly slice: Slice = new Slice()
  /** Composes answers that are not cached. */
  readonly writer: Writer = new Writer(new Uint8Array(0))
  /** For names after the question's: the targets of CNAME and DNAME. */
  readonly chainName: QnameScan = new QnameScan()
  /** Number of nested aliases being followed. */
  aliasDepth = 0
  readonly prefetchState: PrefetchState = new PrefetchState()
  readonly proof: Proof = new Proof()
  readonly covered: RrsetToSign = new RrsetToSign()
  readonly #sign: Sign | undefined
  #signer: Signer | undefined
  #zones: Zones
  #snapshot: Snapshot
  #bodies: BlockViews
  #cache: AnswerCache
  #load: Float64Array
  #questions: Float64Array

  /** `load` has countLoadCells() cells, `questions` has countQuestionCells(). If omitted, the thread has its own. */
  constructor(ambient: Ambient, snapshot: Snapshot, load?: Float64Array, questions?: Float64Array) {
    this.random = ambient.random
    this.counters = ambient.counters
    this.journal = ambient.journal
    this.protection = ambient.protection && new Protection(ambient.protection)
    this.checkTsig = ambient.checkTsig
    this.relay = ambient.relay
    this.#snapshot = snapshot
    this.#bodies = new BlockViews(snapshot.bodies)
    this.#cache = new AnswerCache(snapshot)
    this.#load = load ?? loadOf(snapshot)
    this.#questions = questions ?? new Float64Array(countQuestionCells(snapshot))
    this.#sign = ambient.sign
    this.#zones = openZones(snapshot.zones)
    this.#signer = this.#signerFor(snapshot)
    this.prefetchState.isNeeded = outgrowsCaches(snapshot)
  }

  get snapshot(): Snapshot {
    return this.#snapshot
  }

  get zones(): Zones {
    return this.#zones
  }

  /** The bodies of all zones. */
  get zoneBodies(): BlockViews {
    return this.#bodies
  }

  /** The bodies of the zone that was found last. */
  get bodies(): BodyImage {
    return this.#bodies.at(this.found.zone)
  }

  /** The source of signatures; undefined if no zone is signed. */
  get signer(): Signer | undefined {
    return this.#signer
  }

  /** The keys of the zone that was found last; undefined if it is not signed. */
  get zoneSigner(): ZoneSigner | undefined {
    return this.#snapshot.signing?.signers[this.found.zone]
  }

  get cache(): AnswerCache {
    return this.#cache
  }

  /** Answers by pool, then by pair of sites: see `countLoadCells`. */
  get load(): Float64Array {
    return this.#load
  }

  /** Queries by service, then by zone: see `countQuestionCells`. */
  get questions(): Float64Array {
    return this.#questions
  }

  /** Takes a new snapshot and its cells. The answer cache keeps what the changes do not affect. */
  take(snapshot: Snapshot, load?: Float64Array, questions?: Float64Array): void {
    if (snapshot.signing !== this.#snapshot.signing) this.#signer = this.#signerFor(snapshot)
    this.#signer?.denials.clear()
    if (snapshot.bodies !== this.#snapshot.bodies) this.#bodies = new BlockViews(snapshot.bodies)
    this.#snapshot = snapshot
    this.#zones = openZones(snapshot.zones)
    this.prefetchState.isNeeded = outgrowsCaches(snapshot)
    const isFollowed = this.#cache.follow(snapshot)
    this.#load = load ?? (isFollowed ? this.#load : loadOf(snapshot))
    this.#questions = questions ?? new Float64Array(countQuestionCells(snapshot))
    if (!isFollowed) this.#cache = new AnswerCache(snapshot)
    // What the last query has left here would keep a replaced zone in memory until the next one.
    this.found.image = createLookup().image
    this.slice.octets = this.#cache.bodyOctets
  }

  #signerFor({ signing }: Snapshot): Signer | undefined {
    if (signing === undefined || this.#sign === undefined || this.protection === undefined) return undefined
    return new Signer(this.#sign, signing.table, this.counters, this.protection)
  }
}

function loadOf({ services, shares }: Snapshot): Float64Array {
  return new Float64Array(countLoadCells(services, shares.keeps.length))
}

/** An Ambient for a thread with its own counters. */
export function ambientFrom(random: () => number): Ambient {
  return { random, counters: new Float64Array(COUNTER_CELLS) }
}

/** The way to the main thread, for messages that a snapshot cannot answer. It is passed in because the answer path has no I/O. */
export interface Relay {
  /** Reports that a primary has announced a change of this zone. */
  notify(zone: Name): void
  /** Whether the main thread takes another UPDATE. */
  readonly hasRoom: boolean
}
