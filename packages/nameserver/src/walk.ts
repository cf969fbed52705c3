import { concatNames, equalNames, isWithin, type Name, nameKey, Rclass, Rcode, type Rr, Rtype } from '@windrose/dns'
import {
  Found,
  isSignedZone,
  type Lookup,
  lookup,
  nodeFirstRrset,
  type QnameScan,
  rrsetRecords,
  scanName,
  type ZoneImage,
} from '@windrose/zone'
import type { Answer } from './answer.ts'
import { countService, countZone } from './count-question.ts'
import { Counter } from './counters.ts'
import { dnssecRecordsFor, mergeProofs, signatureAnswer, signedAdditionals } from './dnssec/dnssec-records.ts'
import { measureProof } from './dnssec/write-proof.ts'
import type { Exchange } from './exchange.ts'
import { isInServedZone } from './is-served.ts'
import { challengeRecords } from './records/challenge-records.ts'
import { hintedRecords, isHinted } from './records/hinted-records.ts'
import { hasSteeredHosts, hostsAnswer } from './records/hosts-answer.ts'
import { whoamiRecords } from './records/whoami-records.ts'
import { shortenSigned } from './response/shorten-signed.ts'
import {
  AA,
  hasAdditionals,
  writeAnswer,
  writeBody,
  writeEmpty,
  writeTruncated,
  writeVariant,
} from './response/write-response.ts'
import type { Runtime } from './runtime.ts'
import { poolAliasKey, type Snapshot } from './snapshot.ts'
import { BodyHalf, bodyHalf, negativeBody } from './static/body-image.ts'
import { anyRecord, createAnswer, negativeAnswer } from './static/static-answer.ts'
import { ACME_SERVICE, WHOAMI_SERVICE } from './steered/built-in-services.ts'
import { Entry, EntryFlag, Variant, VariantKind } from './steered/cache-words.ts'
import { countLoad } from './steered/count-load.ts'
import { steer } from './steered/steer.ts'
import { variantRecords } from './steered/variant-records.ts'
import { mayBeKnown } from './unheard.ts'
import { visitedAnswer } from './visited-answer.ts'
import { addExtendedError, InfoCode } from './wire/extended-error.ts'
import { HEADER_LENGTH } from './wire/parse-query.ts'

/**
 * Answers a question: looks up its name and follows the chain of CNAMEs from there (RFC 1034 4.3.2).
 *
 *   find    look the name up in the zones ◀───────────────────────────────┐
 *   visit   choose what it adds to the answer: a composed body, a cached  │ the last record is a CNAME
 *           variant, or records made for this query ──────────────────────┘ to a name in our zones
 *
 * Usually the first name gives the whole answer, which is copied. Explanations, simulations and replays use this same function,
 * with a journal in the runtime.
 */
export function answer(exchange: Exchange, runtime: Runtime): number {
  const { part } = runtime
  find(exchange, runtime, exchange.query.qname)
  countZone(runtime)
  if (runtime.snapshot.keyless?.[runtime.found.zone] === true) {
    addExtendedError(exchange, InfoCode.NOT_READY)
    return writeEmpty(exchange, runtime, Rcode.SERVFAIL, 0)
  }
  visit(exchange, runtime)
  if (runtime.snapshot.expired !== undefined) markExpired(exchange, runtime)
  if (exchange.query.dnssecOk && runtime.signer !== undefined) {
    runtime.signer.begin(exchange.tcp)
    if (!part.leadsOn && runtime.zoneSigner !== undefined) prove(exchange, runtime)
  }
  if (part.leadsOn) {
    runtime.counters[Counter.chains]!++
    return writeWhole(exchange, runtime, followChain(exchange, runtime, qnameOf(exchange)))
  }
  if (part.variant > 0) return writeVariant(exchange, runtime, part)
  if (part.body >= 0) return writeBody(exchange, runtime, part)
  if (part.answer !== undefined) return writeWhole(exchange, runtime, part.answer)
  return writeEmpty(exchange, runtime, part.rcode, 0)
}

/** Marks answers of an expired zone as stale, except steered ones, which do not come from the transferred copy. */
function markExpired(exchange: Exchange, { snapshot, found }: Runtime): void {
  if (snapshot.expired![found.zone] === true && found.kind !== Found.steered)
    addExtendedError(exchange, InfoCode.STALE_ANSWER)
}

/** Whether the question is for a zone that has not been transferred yet. */
function isAwaited(exchange: Exchange, { awaited }: Snapshot): boolean {
  return awaited?.some((apex) => isWithin(qnameOf(exchange), apex)) === true
}

/** Adds the DNSSEC records to the answer. */
function prove(exchange: Exchange, runtime: Runtime): void {
  const { found, part } = runtime
  // Signatures come before the additional records, so a body that has some cannot be copied.
  const isCopied = found.kind !== Found.referral && !(part.body >= 0 && hasAdditionals(exchange, runtime, part.body))
  if (part.answer === undefined && isCopied) {
    if (part.variant > 0 || part.body >= 0) measureProof(exchange, runtime)
    return
  }
  const owner = qnameOf(exchange)
  const here = visitedAnswer(runtime, owner)
  const { answers, authorities } = dnssecRecordsFor(runtime, owner, exchange.query.qtype, here)
  part.body = -1
  part.answer = {
    ...here,
    answers: [...here.answers, ...answers],
    authorities: [...here.authorities, ...authorities],
    additionals: signedAdditionals(runtime, here.additionals),
  }
}

/**
 * Writes an answer that is made of values. SERVFAIL is sent without the chain that led to it, so that nobody takes the partial answer for a
 * complete one.
 */
function writeWhole(exchange: Exchange, runtime: Runtime, whole: Answer): number {
  if (exchange.query.dnssecOk && runtime.signer?.isSpent === true) {
    return writeTruncated(exchange, runtime, Rcode.NOERROR, AA)
  }
  if (whole.rcode === Rcode.SERVFAIL) return writeEmpty(exchange, runtime, Rcode.SERVFAIL, 0)
  return writeAnswer(exchange, runtime, whole)
}

function qnameOf({ packet, query }: Exchange): Name {
  return packet.slice(HEADER_LENGTH, HEADER_LENGTH + query.qname.length)
}

/** Looks a name up. A steered name has the types that its service answers, and the other types of the zone file. */
function find(exchange: Exchange, runtime: Runtime, name: QnameScan, owner?: Name): void {
  const { zones, found, journal } = runtime
  const { qtype } = exchange.query
  lookup(zones, name, qtype, found)
  if (found.kind === Found.steered && qtype !== Rtype.A && qtype !== Rtype.AAAA && !isSteeredType(runtime, qtype)) {
    // The HINFO answer to ANY is in no zone and cannot be signed. A signed zone answers with one of the name's own types (RFC
    // 8482 4.1).
    if (qtype === Rtype.ANY && isSignedZone(found.image)) exchange.query.qtype = mainType(runtime)
    else found.kind = qtype === Rtype.ANY ? Found.rrset : Found.nodata
  }
  if (journal !== undefined) journal.visit(owner ?? qnameOf(exchange), runtime)
}

/**
 * Whether steering answers a type other than A and AAAA. A CNAME answers all types (RFC 1034 3.6.2), but not in a signed zone:
 * there an NSEC lists the types of a name, and a name that changes between CNAME and addresses has no fixed list.
 */
function isSteeredType({ cache, found }: Runtime, qtype: number): boolean {
  if (found.service >= ACME_SERVICE) return qtype === Rtype.TXT
  return cache.mayBeCname(found.service) && !isSignedZone(found.image)
}

/** The type that a steered name gives as its answer to ANY in a signed zone. */
function mainType({ snapshot, found }: Runtime): number {
  if (found.service >= ACME_SERVICE) return Rtype.TXT
  const service = snapshot.services[found.service]
  const isIpv6 = service?.pools.every(({ endpoints }) => endpoints.every(({ kind }) => kind === 'ipv6'))
  return isIpv6 === true ? Rtype.AAAA : Rtype.A
}

/** Sets `part` to what the name that was found adds to the answer. `owner` is that name; omitted for the question's name. */
function visit(exchange: Exchange, runtime: Runtime, owner?: Name): void {
  const { snapshot, found, part } = runtime
  part.clear()
  switch (found.kind) {
    case Found.outside:
      part.rcode = Rcode.REFUSED
      addExtendedError(exchange, isAwaited(exchange, snapshot) ? InfoCode.NOT_READY : InfoCode.NOT_AUTHORITATIVE)
      return
    case Found.steered:
      visitSteered(exchange, runtime, owner)
      return
    case Found.rrset:
      visitRrset(exchange, runtime, owner)
      return
    case Found.referral:
      part.body = found.rrset
      return
    case Found.cname:
      part.body = found.rrset
      part.leadsOn = bodyHalf(runtime.bodies, found.rrset, BodyHalf.leadsOn) === 1 || runtime.journal !== undefined
      return
    case Found.dname:
      visitDname(exchange, runtime, owner ?? qnameOf(exchange))
      return
    case Found.nxdomain:
      part.rcode = Rcode.NXDOMAIN
      break
    case Found.nodata:
      if (exchange.query.qtype !== Rtype.RRSIG) break
      part.answer = signatureAnswer(runtime, owner ?? qnameOf(exchange))
      if (part.answer !== undefined) return
  }
  deny(exchange, runtime, part.ttl, owner)
}

/** Records as in the zone, or with the addresses of the steered names that they point to. */
function visitRrset(exchange: Exchange, runtime: Runtime, owner?: Name): void {
  const { found, part } = runtime
  const { qtype } = exchange.query
  if (found.rrset >= 0 && !isHinted(runtime, qtype) && !hasSteeredHosts(exchange, runtime)) part.body = found.rrset
  else if (isSignedZone(found.image)) {
    // In a signed zone, hints would need a signature for each pair of variants, so there are none. ANY gets one of the name's
    // RRsets (RFC 8482 4.1). The signer reads from `found` which one it is.
    if (found.rrset < 0) found.rrset = nodeFirstRrset(found.image, found.node)
    part.body = found.rrset
  } else {
    const name = owner ?? qnameOf(exchange)
    if (found.rrset < 0) part.answer = createAnswer({ answers: [anyRecord(name)] })
    else if (isHinted(runtime, qtype)) part.answer = createAnswer({ answers: hintedRecords(exchange, runtime, name) })
    else part.answer = hostsAnswer(exchange, runtime, name)
  }
}

/**
 * Answers with a DNAME and the CNAME synthesised from it, which has the DNAME's TTL (RFC 6672 3.1). If the new name is too long,
 * the answer is YXDOMAIN (2.2).
 */
function visitDname(exchange: Exchange, { found, part }: Runtime, owner: Name): void {
  const [dname] = rrsetRecords(found.image, found.rrset) as [Rr]
  // The slice includes one octet more, in the position of the root octet: concatNames replaces it with the target.
  const target = concatNames(owner.slice(0, owner.length - found.encloserLength + 1), dname.rdata)
  if (target === undefined) {
    part.answer = createAnswer({ rcode: Rcode.YXDOMAIN, answers: [dname] })
    return
  }
  const cname: Rr = { owner, rtype: Rtype.CNAME, rclass: Rclass.IN, ttl: dname.ttl, rdata: target }
  part.answer = createAnswer({ answers: [dname, cname] })
  part.leadsOn = !isAnsweredByCname(exchange)
}

/** Answers a steered name with addresses or a CNAME. */
function visitSteered(exchange: Exchange, runtime: Runtime, owner?: Name): void {
  const { snapshot, found, cache, part } = runtime
  const { qtype } = exchange.query
  const { image, service } = found
  if (service >= ACME_SERVICE) {
    const recordsOf = service === WHOAMI_SERVICE ? whoamiRecords : challengeRecords
    const answers = recordsOf(exchange, runtime, owner ?? qnameOf(exchange))
    if (answers.length > 0) part.answer = createAnswer({ answers })
    else deny(exchange, runtime, 0)
    return
  }
  const variant = steer(exchange, runtime, snapshot.services[service]!, qtype === Rtype.AAAA)
  countService(exchange, runtime, service)
  const { entries } = cache
  const entry = variant < 0 ? ~variant : entries[variant + Variant.entry]!
  const flags = entries[entry + Entry.flags]!
  if (variant < 0) {
    if ((flags & EntryFlag.servfail) === 0) deny(exchange, runtime, entries[entry + Entry.ttl]!)
    else part.rcode = Rcode.SERVFAIL
    return
  }
  const kind = entries[variant + Variant.kind]!
  const isForAddresses = qtype === Rtype.A || qtype === Rtype.AAAA
  if (kind === VariantKind.alias && isForAddresses) {
    const here = { ...found }
    const addresses = followAlias(exchange, runtime, variant, owner ?? qnameOf(exchange), image)
    Object.assign(found, here)
    part.clear()
    part.answer = addresses
  } else if (kind === VariantKind.cname || kind === VariantKind.chain) {
    part.variant = variant
    part.leadsOn = (kind === VariantKind.chain || runtime.journal !== undefined) && !isAnsweredByCname(exchange)
  } else if (isForAddresses) {
    part.variant = variant
    part.mayShorten = (flags & EntryFlag.mayShorten) !== 0
  } else if (qtype === Rtype.ANY) {
    part.answer = createAnswer({ answers: [anyRecord(owner ?? qnameOf(exchange), entries[entry + Entry.ttl]!)] })
  } else deny(exchange, runtime, entries[entry + Entry.ttl]!)
}

/** Whether a CNAME itself is the answer, so that it is not followed. For ANY: RFC 8482 4.2. */
function isAnsweredByCname({ query }: Exchange): boolean {
  return query.qtype === Rtype.CNAME || query.qtype === Rtype.ANY
}

/** A negative answer, with at most the TTL of the decision: an endpoint that recovers may bring addresses. */
function deny(exchange: Exchange, { snapshot, found, part }: Runtime, ttl: number, owner?: Name): void {
  if (snapshot.unheard !== undefined && mayBeKnown(exchange, found, snapshot.unheard, owner)) {
    part.rcode = Rcode.SERVFAIL
    addExtendedError(exchange, InfoCode.NOT_READY)
    return
  }
  part.body = negativeBody(found.image)
  part.ttl = ttl
}

/** Follows the chain of CNAMEs from `qname`, which was just visited. The rcode is that of the last name (RFC 6604 3). */
function followChain(exchange: Exchange, runtime: Runtime, qname: Name): Answer {
  const { part, found, chainName } = runtime
  const isSigned = exchange.query.dnssecOk && runtime.signer !== undefined && runtime.aliasDepth === 0
  const chain: Rr[] = []
  const signatures: Rr[] = []
  let proofs: readonly Rr[] = []
  const seen = new Set<string>()
  /** The DNAMEs used since the last CNAME, each with the length of the name that it was applied to. */
  const dnames = new Map<string, number>()
  for (let owner = qname; ;) {
    const here = visitedAnswer(runtime, owner)
    // A record may be in an answer only once (RFC 2181 5), but a DNAME may apply to several names of the chain.
    const added = here.answers.filter((record) => !chain.some((known) => isSameDname(known, record)))
    chain.push(...added)
    if (isSigned) {
      const dnssecRecords = dnssecRecordsFor(runtime, owner, exchange.query.qtype, here)
      if (added.length === here.answers.length) signatures.push(...dnssecRecords.answers)
      proofs = mergeProofs(proofs, dnssecRecords.authorities)
    }
    if (!part.leadsOn) {
      const whole = { ...here, authoritative: true, answers: [...chain, ...signatures] }
      if (!isSigned) return whole
      const additionals = signedAdditionals(runtime, here.additionals)
      const signed = { ...whole, spareAnswers: 0, authorities: [...here.authorities, ...proofs], additionals }
      return shortenSigned(exchange, runtime, signed, owner, here)
    }
    seen.add(nameKey(owner))
    if (found.kind === Found.dname) dnames.set(dnameKey(found), owner.length)
    else dnames.clear()
    owner = chain.at(-1)!.rdata
    // A loop is answered with the records found so far, as other name servers do. The resolver detects the loop.
    const partly = createAnswer({ answers: [...chain, ...signatures], authorities: proofs })
    if (seen.size === CHAIN_MAX || seen.has(nameKey(owner))) return partly
    scanName(owner, chainName)
    find(exchange, runtime, chainName, owner)
    // Outside our zones the resolver continues by itself. DNAMEs that point to each other would make longer and longer names.
    const isCircle =
      found.kind === Found.dname && owner.length >= (dnames.get(dnameKey(found)) ?? Number.POSITIVE_INFINITY)
    if (found.kind === Found.outside || isCircle) return partly
    visit(exchange, runtime, owner)
  }
}

/** Maximum number of names followed for one question. Longer chains are mistakes, and resolvers give up at about this length. */
const CHAIN_MAX = 16

function dnameKey({ zone, rrset }: Lookup): string {
  return `${zone} ${rrset}`
}

function isSameDname(a: Rr, b: Rr): boolean {
  return a.rtype === Rtype.DNAME && b.rtype === Rtype.DNAME && equalNames(a.owner, b.owner)
}

/**
 * The addresses of an alias, under the owner's own name. This works where a CNAME cannot be: at an apex, or beside other records.
 * A target in our zones is looked up as the client would look it up. Names outside are resolved in advance; if that has not
 * succeeded yet, the answer is SERVFAIL. `image` is the owner's zone.
 */
function followAlias(exchange: Exchange, runtime: Runtime, variant: number, owner: Name, image: ZoneImage): Answer {
  const { snapshot, cache, chainName } = runtime
  const { zones, aliases } = snapshot
  const { qtype } = exchange.query
  countLoad(cache, variant, 1, runtime.load)
  const [alias] = variantRecords(cache, variant, owner) as [Rr]
  const cell = cache.entries[variant + Variant.cell]!
  let { ttl } = alias
  let addresses: readonly Uint8Array[] = []
  /** The last name of the chain through our zones. */
  let end = alias.rdata
  if (isInServedZone(zones, alias.rdata)) {
    if (runtime.aliasDepth === ALIAS_DEPTH_MAX) return FAILED
    runtime.aliasDepth++
    scanName(alias.rdata, chainName)
    find(exchange, runtime, chainName, alias.rdata)
    visit(exchange, runtime, alias.rdata)
    const { rcode, answers } = followChain(exchange, runtime, alias.rdata)
    runtime.aliasDepth--
    if (rcode === Rcode.SERVFAIL) return FAILED
    ttl = Math.min(ttl, ...answers.map((record) => record.ttl))
    addresses = answers.filter(({ rtype }) => rtype === qtype).map(({ rdata }) => rdata)
    end = answers.findLast(({ rtype }) => rtype === Rtype.CNAME)?.rdata ?? end
  }
  if (addresses.length === 0) {
    const key = nameKey(end)
    const known = aliases.get(poolAliasKey(cell, key)) ?? aliases.get(key)
    if (known === undefined && !isInServedZone(zones, end)) return FAILED
    ttl = Math.min(ttl, known?.ttl ?? ttl)
    addresses = (qtype === Rtype.AAAA ? known?.ipv6 : known?.ipv4) ?? []
  }
  if (addresses.length === 0) return negativeAnswer(image, ttl)
  return createAnswer({ answers: addresses.map((rdata) => ({ owner, rtype: qtype, rclass: Rclass.IN, ttl, rdata })) })
}

/** Maximum depth of aliases that point to aliases. Stops loops. */
const ALIAS_DEPTH_MAX = 4

const FAILED: Answer = createAnswer({ rcode: Rcode.SERVFAIL })
