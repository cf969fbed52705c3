import { type Name, type Rr, Rtype, signatureHead, signedOctets } from '@windrose/dns'
import type { RrsetHash } from '@windrose/zone'
import { Counter } from '../counters.ts'
import type { Protection } from '../protection/protection.ts'
import { KnownDenials } from './known-denials.ts'
import { piecesOf, SignatureTable, validity } from './signature-table.ts'
import type { Sign, SigningKey, ZoneSigner } from './signing.ts'

/** Gives a thread its signatures: from the shared table, or new ones. */
export class Signer {
  /** Holds the signature that was requested last. */
  readonly table: SignatureTable
  readonly denials: KnownDenials = new KnownDenials()
  /** Whether this query needed a signature for one client alone, and the limit on those was reached. */
  isSpent = false
  readonly #sign: Sign
  readonly #counters: Float64Array
  readonly #clock: Pick<Protection, 'seconds'>
  #isOverTcp = false
  #budget = 0
  #budgetAt = 0

  constructor(sign: Sign, table: Int32Array, counters: Float64Array, clock: Pick<Protection, 'seconds'>) {
    this.#clock = clock
    this.#sign = sign
    this.table = new SignatureTable(table)
    this.#counters = counters
  }

  /** The time in epoch seconds. */
  get #now(): number {
    return this.#clock.seconds >>> 0
  }

  /** Starts a new query. */
  begin(isOverTcp: boolean): void {
    this.#isOverTcp = isOverTcp
    this.isSpent = false
  }

  /** Whether the signature with this hash is known. The table then holds it. */
  recall(key: SigningKey, { a, b }: RrsetHash): boolean {
    return this.table.find(a ^ key.hashA, b ^ key.hashB, this.#now, piecesOf(key.signatureOctets))
  }

  /**
   * Signs an RRset. Its owner must be the wildcard if it was synthesised from one. The signature is stored under `hash`, or not
   * at all without one.
   */
  sign(key: SigningKey, rrset: readonly Rr[], originalTtl: number, signer: Name, hash?: RrsetHash): void {
    const { table } = this
    const { algorithm, tag, handle } = key
    const { inception, expiration } = validity(this.#now)
    const head = signatureHead(rrset, { algorithm, keyTag: tag, signer, originalTtl, inception, expiration })
    const octets = this.#sign(handle, signedOctets(head, rrset), algorithm)
    this.#counters[Counter.signatures]!++
    const signature = table.signature.subarray(0, 16 * piecesOf(octets.length)).fill(0)
    for (const [i, octet] of octets.entries()) signature[i >> 2]! |= octet << (8 * (i & 3))
    table.inception = inception
    table.expiration = expiration
    if (hash !== undefined) table.keep(hash.a ^ key.hashA, hash.b ^ key.hashB, signature, inception, expiration)
  }

  /**
   * Whether another answer for a single client may be signed. Over UDP anyone can request one per address, so their number per
   * second is limited.
   */
  maySignForOne(): boolean {
    if (this.#isOverTcp) return true
    if (this.#budgetAt !== this.#now) {
      this.#budgetAt = this.#now
      this.#budget = SIGNED_FOR_ONE_MAX
    }
    this.isSpent = this.#budget-- <= 0
    return !this.isSpent
  }
}

/** The most signatures a second for single clients. That takes about half a percent of a core. */
const SIGNED_FOR_ONE_MAX = 100

/** The keys that sign RRsets of a type. */
export function keysFor({ zoneKeys, entryKeys }: ZoneSigner, rtype: number): readonly SigningKey[] {
  return rtype === Rtype.DNSKEY || rtype === Rtype.CDS || rtype === Rtype.CDNSKEY ? entryKeys : zoneKeys
}
