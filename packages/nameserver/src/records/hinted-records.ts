import { type Name, nameKey, type Rr, SvcParamKey } from '@windrose/dns'
import { rrsetRecords } from '@windrose/zone'
import type { Exchange } from '../exchange.ts'
import type { Runtime } from '../runtime.ts'
import { BodyHalf, bodyHalf } from '../static/body-image.ts'
import type { AnswerCache } from '../steered/answer-cache.ts'
import { Entry, EntryFlag, Variant, VariantKind } from '../steered/cache-words.ts'
import { isServiceBinding, serviceTarget, steeredTargets } from '../steered/service-binding.ts'
import { steer } from '../steered/steer.ts'
import { variantRecords } from '../steered/variant-records.ts'

/** Whether the RRset that was found gets address hints. This was determined when its body was composed. */
export function isHinted({ bodies, found }: Runtime, qtype: number): boolean {
  return isServiceBinding(qtype) && bodyHalf(bodies, found.rrset, BodyHalf.leadsOn) === 1
}

/**
 * SVCB and HTTPS records of steered names (RFC 9460), such as `www HTTPS 1 . alpn=h2,h3` in the zone file. They get address hints
 * with the addresses that the same client would get for A and AAAA (7.3), so a client that uses the hints also connects to the
 * site that steering chose. The TTL of all records (RFC 2181 5.2) is at most that of the addresses, and the scope at least as
 * narrow. Hints of both families are for the same site, because the client uses whichever connects first.
 *
 * Hints are added to records in ServiceMode whose target is a steered name: the owner itself (`.`) or another name in our zones.
 * Hints in the zone file are left out at load.
 */
export function hintedRecords(exchange: Exchange, runtime: Runtime, owner: Name): Rr[] {
  const { snapshot, found, journal } = runtime
  const hints = new Map<string, Hints>()
  let ttl = Number.POSITIVE_INFINITY
  for (const { target, service: index } of steeredTargets(snapshot.zones, found.image, found.rrset, owner)) {
    const service = snapshot.services[index]
    if (service === undefined) continue
    const hint: Hints = new Map()
    if (journal !== undefined) journal.hinted = target
    let pool = -1
    for (const { isIpv6, key } of FAMILIES) {
      const variant = steer(exchange, runtime, service, isIpv6, pool)
      const records = variantAddressRecords(runtime, variant, owner)
      if (records.length === 0) continue
      pool = runtime.cache.poolOf(variant)
      const shown = mayShorten(runtime.cache, variant) ? records.slice(0, HINTS_MAX) : records
      hint.set(key, concat(shown.map(({ rdata }) => rdata)))
      ttl = Math.min(ttl, records[0]!.ttl)
    }
    hints.set(nameKey(target), hint)
  }
  return rrsetRecords(found.image, found.rrset, owner).map((record) => {
    const target = serviceTarget(record.rdata)
    const hint = target && hints.get(nameKey(target.length === 1 ? owner : target))
    const rdata = target && hint ? withParams(record.rdata, target.length, hint) : record.rdata
    return { ...record, ttl: Math.min(record.ttl, ttl), rdata }
  })
}

/** Whether addresses may be left out of the answer. Each variant has another first address, so all are hinted equally often. */
function mayShorten({ entries }: AnswerCache, variant: number): boolean {
  return (entries[entries[variant + Variant.entry]! + Entry.flags]! & EntryFlag.mayShorten) !== 0
}

/** The most address hints of one family: enough for clients, and few enough for responses over UDP. */
const HINTS_MAX = 8

/** The hints of one steered name, by key, for the records that point to it. */
type Hints = Map<number, Uint8Array>

const FAMILIES = [
  { isIpv6: false, key: SvcParamKey.IPV4HINT },
  { isIpv6: true, key: SvcParamKey.IPV6HINT },
] as const

/** The address records of a cached variant; empty if the service answers with a CNAME or with nothing. */
export function variantAddressRecords({ cache }: Runtime, variant: number, owner: Name): readonly Rr[] {
  const isAddresses = variant > 0 && cache.entries[variant + Variant.kind] === VariantKind.addresses
  return isAddresses ? variantRecords(cache, variant, owner) : []
}

/** The rdata with these parameters inserted. Keys are in ascending order (RFC 9460 2.2). */
function withParams(rdata: Uint8Array, targetLength: number, added: ReadonlyMap<number, Uint8Array>): Uint8Array {
  const start = 2 + targetLength
  const params = new Map(added)
  for (let at = start; at < rdata.length;) {
    const key = (rdata[at]! << 8) | rdata[at + 1]!
    const length = (rdata[at + 2]! << 8) | rdata[at + 3]!
    if (!added.has(key)) params.set(key, rdata.slice(at + 4, at + 4 + length))
    at += 4 + length
  }
  const parts: Uint8Array[] = [rdata.slice(0, start)]
  for (const [key, value] of [...params].sort(([a], [b]) => a - b)) {
    parts.push(Uint8Array.of(key >> 8, key & 255, value.length >> 8, value.length & 255), value)
  }
  return concat(parts)
}

function concat(parts: readonly Uint8Array[]): Uint8Array {
  const whole = new Uint8Array(parts.reduce((length, part) => length + part.length, 0))
  let at = 0
  for (const part of parts) {
    whole.set(part, at)
    at += part.length
  }
  return whole
}
