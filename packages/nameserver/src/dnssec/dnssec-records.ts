import { equalNames, type Name, Rclass, type Rr, Rtype } from '@windrose/dns'
import {
  Found,
  lookup,
  negativeTtl,
  nodeName,
  nodeRrset,
  QnameScan,
  rrsetNode,
  rrsetRecords,
  rrsetTtl,
  scanName,
  zoneSoa,
} from '@windrose/zone'
import type { Answer } from '../answer.ts'
import { dataViewOf } from '../exchange.ts'
import type { Runtime } from '../runtime.ts'
import { createAnswer } from '../static/static-answer.ts'
import { clearType } from './proof.ts'
import { keysFor } from './signer.ts'
import { signatureLength, writeSignatureData } from './write-proof.ts'

/** The DNSSEC records to add to two sections of an answer that is made of values. */
export interface DnssecRecords {
  readonly answers: readonly Rr[]
  readonly authorities: readonly Rr[]
}

/**
 * The signatures and NSEC records for the name that was just visited. Not on the hot path: only for chains, referrals and answers
 * made for one query.
 */
export function dnssecRecordsFor(runtime: Runtime, owner: Name, qtype: number, here: Answer): DnssecRecords {
  const { found, covered, proof } = runtime
  const { image } = found
  if (runtime.zoneSigner === undefined) return { answers: [], authorities: [] }
  if (found.kind === Found.referral) return { answers: [], authorities: delegationProof(runtime) }
  const [first] = here.answers
  const [soa] = here.authorities
  const answers: Rr[] = []
  const authorities: Rr[] = []
  if (first !== undefined && first.rtype !== Rtype.RRSIG) {
    if (found.kind !== Found.steered) covered.takeRrset(runtime, found.rrset, 0)
    else covered.takeValues(runtime, here.answers, signedTtl(runtime))
    answers.push(...signatures(runtime, first.owner, first.ttl))
  }
  if (soa !== undefined) {
    covered.takeRrset(runtime, zoneSoa(image), 0)
    authorities.push(...signatures(runtime, soa.owner, soa.ttl))
  }
  const name = new QnameScan()
  scanName(owner, name)
  proof.find(runtime, name, qtype, soa !== undefined)
  const ttl = soa?.ttl ?? negativeTtl(image)
  for (const nsec of proof.nsecs.subarray(0, proof.count)) {
    authorities.push(...signedRrset(runtime, nsec, ttl, proof.deniedBy(runtime, nsec)))
  }
  return { answers, authorities }
}

/**
 * The additional records of an answer, with the signatures of those that are in signed zones (RFC 4035 section 3.1.1). Glue has
 * none.
 */
export function signedAdditionals(runtime: Runtime, additionals: readonly Rr[]): readonly Rr[] {
  if (additionals.length === 0) return additionals
  const { found, covered } = runtime
  const before = { ...found }
  const name = new QnameScan()
  const rrsigs = additionals.flatMap(({ owner, rtype, ttl }, i) => {
    const last = additionals[i - 1]
    if (last?.rtype === rtype && equalNames(last.owner, owner)) return []
    scanName(owner, name)
    lookup(runtime.zones, name, rtype, found)
    if (found.kind !== Found.rrset || runtime.zoneSigner === undefined) return []
    covered.takeRrset(runtime, found.rrset, 0)
    return signatures(runtime, owner, ttl)
  })
  Object.assign(found, before)
  return [...additionals, ...rrsigs]
}

/**
 * Merges the proofs of two links of a chain. A name's NSEC is kept once. If both have it, the later one is kept: the type that
 * the answer denies may be removed from its list.
 */
export function mergeProofs(before: readonly Rr[], added: readonly Rr[]): readonly Rr[] {
  const isReplaced = (record: Rr): boolean =>
    added.some((other) => coveredType(other) === coveredType(record) && equalNames(other.owner, record.owner))
  return [...before.filter((record) => !isReplaced(record)), ...added]
}

/** The type covered: the first two octets of an RRSIG. */
function coveredType({ rtype, rdata }: Rr): number {
  return rtype === Rtype.RRSIG ? (rdata[0]! << 8) | rdata[1]! : rtype
}

/** The answer to a query for RRSIG in a signed zone: only the signature of the name's NSEC. Undefined if there is none. */
export function signatureAnswer(runtime: Runtime, owner: Name): Answer | undefined {
  const { found } = runtime
  const nsec = nodeRrset(found.image, found.node, Rtype.NSEC)
  if (runtime.zoneSigner === undefined || runtime.signer === undefined || nsec < 0) return undefined
  runtime.covered.takeRrset(runtime, nsec, 0)
  return createAnswer({ answers: signatures(runtime, owner, rrsetTtl(found.image, nsec)) })
}

/** The DS RRset of a cut, or the NSEC that proves there is none (RFC 4035 section 3.1.4). */
function delegationProof(runtime: Runtime): readonly Rr[] {
  const { image } = runtime.found
  const { node } = runtime.found
  const ds = nodeRrset(image, node, Rtype.DS)
  const rrset = ds >= 0 ? ds : nodeRrset(image, node, Rtype.NSEC)
  return signedRrset(runtime, rrset, rrsetTtl(image, rrset), 0)
}

function signedRrset(runtime: Runtime, rrset: number, ttl: number, denied: number): readonly Rr[] {
  const { image } = runtime.found
  const records = rrsetRecords(image, rrset).map((record) => ({ ...record, ttl }))
  if (denied !== 0) clearType(dataViewOf(records[0]!.rdata), 0, denied)
  runtime.covered.takeRrset(runtime, rrset, denied)
  return [...records, ...signatures(runtime, nodeName(image, rrsetNode(image, rrset)), ttl)]
}

/** The RRSIG records of the RRset in `covered`. */
function signatures(runtime: Runtime, owner: Name, ttl: number): Rr[] {
  return keysFor(runtime.zoneSigner!, runtime.covered.rtype).map((key) => {
    const rdata = new Uint8Array(signatureLength(runtime, key))
    writeSignatureData(runtime, key, dataViewOf(rdata), 0)
    return { owner, rtype: Rtype.RRSIG, rclass: Rclass.IN, ttl, rdata }
  })
}

/** The largest TTL that the service may give, so that the signature stays valid when the TTL changes. 0 for built-in services. */
function signedTtl({ snapshot, found }: Runtime): number {
  return snapshot.services[found.service]?.ttl.max ?? 0
}
