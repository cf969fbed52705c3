import { Rclass, Rtype } from '@windrose/dns'
import {
  APEX,
  apexLength,
  Found,
  negativeTtl,
  nodeFolded,
  nodeLength,
  rdataLength,
  rdataStart,
  rrsetNode,
  rrsetType,
  zoneSoa,
} from '@windrose/zone'
import type { Exchange } from '../exchange.ts'
import type { Runtime } from '../runtime.ts'
import { negativeBody } from '../static/body-image.ts'
import { Entry, Variant } from '../steered/cache-words.ts'
import { HEADER_LENGTH } from '../wire/parse-query.ts'
import { copyOctets } from '../wire/slice.ts'
import { clearType } from './proof.ts'
import { keysFor } from './signer.ts'
import type { SigningKey } from './signing.ts'

/**
 * Signs a response on the hot path: after the copied records come their signature and the NSEC records that the answer needs.
 * Allocates nothing if all signatures are cached. An owner is written as its labels below the apex, then a pointer into the
 * question, which ends with the apex.
 */

/** Notes how many octets the DNSSEC records of the answer will take. */
export function measureProof(exchange: Exchange, runtime: Runtime): void {
  const { found, part, proof, protection, signer } = runtime
  const { image } = found
  const { qname, qtype } = exchange.query
  const isDenial = part.body === negativeBody(image)
  if (found.kind === Found.nxdomain) {
    part.proofLength = signer!.denials.find(found.zone, proof.cover(runtime, qname), found.node, protection!.seconds)
    if (part.proofLength > 0) return
    proof.coverWildcard(runtime, qname)
  } else proof.find(runtime, qname, qtype, isDenial)
  const apex = apexLength(image)
  const rtype = part.body < 0 || isDenial ? 0 : rrsetType(image, part.body)
  let length = signaturesLength(keysFor(runtime.zoneSigner!, rtype), apex)
  const { zoneKeys } = runtime.zoneSigner!
  for (let i = 0; i < proof.count; i++) {
    const nsec = proof.nsecs[i]!
    const labels = nodeLength(image, rrsetNode(image, nsec)) - apex
    length += labels + POINTER + RECORD_REST + rdataLength(image, nsec, 0)
    length += labels * zoneKeys.length + signaturesLength(zoneKeys, apex)
  }
  part.proofLength = length
}

/**
 * Writes the DNSSEC records after the answer's records, which end at `end`, and counts them in the header: first the signature of
 * the copied records, then each NSEC record with its signature. Returns the end.
 */
export function writeProof(exchange: Exchange, runtime: Runtime, end: number): number {
  const { found, part, proof, covered, cache, zoneSigner, signer } = runtime
  const { image } = found
  const { denials } = signer!
  const out = exchange.outView
  if (found.kind === Found.nxdomain && denials.isKnown) {
    countRecords(out, AUTHORITIES, denials.records)
    return denials.copy(out, end, apexPointer(exchange, runtime))
  }
  const isDenial = part.body === negativeBody(image)
  const negative = Math.min(part.ttl, negativeTtl(image))
  let at = end
  let signatures = 0
  for (let i = -1; i < proof.count; i++) {
    let ttl = negative
    let owner = -1
    if (i < 0 && part.variant > 0) {
      covered.takeVariant(runtime)
      ttl = cache.entries[cache.entries[part.variant + Variant.entry]! + Entry.ttl]!
    } else {
      const rrset = i >= 0 ? proof.nsecs[i]! : isDenial ? zoneSoa(image) : part.body
      covered.takeRrset(runtime, rrset, i >= 0 ? proof.deniedBy(runtime, rrset) : 0)
      if (i >= 0 || isDenial) owner = covered.node
      else ttl = covered.originalTtl
    }
    if (i >= 0) at = writeNsec(exchange, runtime, at, ttl)
    const keys = keysFor(zoneSigner!, covered.rtype)
    if (i < 0) signatures = keys.length
    for (let k = 0; k < keys.length; k++) {
      at = writeHead(exchange, runtime, at, owner, Rtype.RRSIG, ttl, signatureLength(runtime, keys[k]!))
      at = writeSignatureData(runtime, keys[k]!, out, at)
    }
  }
  const proofs = proof.count * (1 + zoneSigner!.zoneKeys.length)
  if (found.kind === Found.nxdomain) denials.keep(out, end, at, signatures + proofs)
  countRecords(out, isDenial ? AUTHORITIES : ANSWERS, signatures)
  countRecords(out, AUTHORITIES, proofs)
  return at
}

function countRecords(out: DataView, section: number, count: number): void {
  out.setUint16(section, out.getUint16(section) + count)
}

/** Positions of the record counts of two sections in the header. */
const ANSWERS = 6
const AUTHORITIES = 8

const POINTER = 2
/** The octets of a record's type, class, TTL and length. */
const RECORD_REST = 10
/** Octets of an RRSIG's rdata before the signer's name. */
const SIGNATURE_HEAD = 18

/** Octets of the RRSIG records of these keys, with a pointer as their owner. `apex` is the length of the zone's name. */
export function signaturesLength(keys: readonly SigningKey[], apex: number): number {
  let length = keys.length * (POINTER + RECORD_REST + SIGNATURE_HEAD + apex)
  for (let i = 0; i < keys.length; i++) length += keys[i]!.signatureOctets
  return length
}

/** Writes the rdata of the RRSIG for the RRset in `covered`: `signatureLength` octets. Returns the end. */
export function writeSignatureData(runtime: Runtime, key: SigningKey, out: DataView, start: number): number {
  const { found, covered } = runtime
  const { image } = found
  covered.sign(runtime, key)
  const { inception, expiration, signature } = runtime.signer!.table
  out.setUint16(start, covered.rtype)
  out.setUint8(start + 2, key.algorithm)
  out.setUint8(start + 3, covered.labels)
  out.setInt32(start + 4, covered.originalTtl)
  out.setInt32(start + 8, expiration)
  out.setInt32(start + 12, inception)
  out.setUint16(start + 16, key.tag)
  let at = start + SIGNATURE_HEAD
  at = copyOctets(image.view, nodeFolded(image, APEX), nodeLength(image, APEX), out, at)
  const length = key.signatureOctets
  for (let i = 0; i < length >> 2; i++) out.setInt32(at + i * 4, signature[i]!, true)
  for (let i = length & ~3; i < length; i++) out.setUint8(at + i, signature[i >> 2]! >> (8 * (i & 3)))
  return at + length
}

/** Octets of the rdata of an RRSIG in the zone that was found. */
export function signatureLength({ found }: Runtime, key: SigningKey): number {
  return SIGNATURE_HEAD + apexLength(found.image) + key.signatureOctets
}

/** Writes the NSEC record in `covered`, without the type that the answer denies. */
function writeNsec(exchange: Exchange, runtime: Runtime, start: number, ttl: number): number {
  const { found, covered } = runtime
  const { image } = found
  const { rrset, node, denied } = covered
  const length = rdataLength(image, rrset, 0)
  const at = writeHead(exchange, runtime, start, node, Rtype.NSEC, ttl, length)
  copyOctets(image.view, rdataStart(image, rrset, 0), length, exchange.outView, at)
  if (denied !== 0) clearType(exchange.outView, at, denied)
  return at + length
}

/** A compression pointer to the zone's name at the end of the question. */
function apexPointer({ query }: Exchange, { found }: Runtime): number {
  return 0xc000 | (HEADER_LENGTH + query.qname.length - apexLength(found.image))
}

/** Writes everything of a record except its rdata. The owner is a node of the zone, or the question's name if -1. */
function writeHead(
  exchange: Exchange,
  runtime: Runtime,
  start: number,
  owner: number,
  rtype: number,
  ttl: number,
  length: number,
): number {
  const { found } = runtime
  const out = exchange.outView
  let at = start
  let pointer = 0xc000 | HEADER_LENGTH
  if (owner >= 0) {
    const { image } = found
    const below = nodeLength(image, owner) - apexLength(image)
    at = copyOctets(image.view, nodeFolded(image, owner), below, out, at)
    pointer = apexPointer(exchange, runtime)
  }
  out.setUint16(at, pointer)
  out.setInt32(at + 2, (rtype << 16) | Rclass.IN)
  out.setInt32(at + 6, ttl)
  out.setUint16(at + 10, length)
  return at + POINTER + RECORD_REST
}
