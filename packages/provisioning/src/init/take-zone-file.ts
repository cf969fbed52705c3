import { readFileSync, statSync } from 'node:fs'
import { isIPv4, isIPv6 } from 'node:net'
import { formatRr, Rtype, settleRrsets } from '@windrose/dns'
import { type ExportedRecord, findProviderService, readExport } from '@windrose/importers'
import { decodeKeepingOctets, describeFileError } from '@windrose/system'
import { CommandFailure } from '@windrose/terminal'
import { formatCount, formatFirst } from '@windrose/text'
import { findDoubts, isAddress, isAlias, isInZone, type LineRefusal, ownerHost, targetOf } from './doubt-records.ts'
import { FormerAnswers, isWwwTheApex } from './former-answers.ts'
import { formatData, keepAddresses } from './keep-addresses.ts'

/** What a new zone keeps of the zone file of its former provider. Each record is one line with absolute names. */
export interface TakenZone {
  /** The names to steer: those that were asked for, and the apex if `www` stood for it. */
  readonly steered: readonly string[]
  readonly kept: readonly string[]
  readonly replaced: readonly string[]
  /** The records that keep the former addresses for what relied on them, and the reasons in sentences. */
  readonly added: readonly string[]
  readonly reasons: readonly string[]
  /** The targets of the aliases that a CNAME record cannot replace, by host name. Neither has a final dot. */
  readonly aliases: ReadonlyMap<string, string>
  readonly warnings: readonly string[]
  /** The warnings about one name or record each, of which there may be thousands. */
  readonly recordWarnings: readonly string[]
}

/** Host names have no final dot. */
interface NewZone {
  readonly zone: string
  readonly steered: readonly string[]
  readonly nameServers: readonly string[]
  /** The addresses of all sites. */
  readonly addresses: readonly string[]
}

const MEGABYTES_MAX = 4

/** Reads the zone file of the former provider. Throws a CommandFailure. */
export function readZoneFile(file: string): string {
  try {
    if (statSync(file).size > MEGABYTES_MAX * 2 ** 20)
      throw new Error(`it has more than ${MEGABYTES_MAX} MiB, so add its records to the new zone file yourself`)
    return decodeKeepingOctets(readFileSync(file))
  } catch (error) {
    throw new CommandFailure(`cannot use the zone file ${file}: ${describeFileError(error)}`)
  }
}

/**
 * Decides which records of the former provider's zone file the new zone keeps. Throws a CommandFailure if the file has errors, is that of
 * another zone, or does not show what the provider served.
 */
export function takeZoneFile(
  file: string,
  text: string,
  { zone, steered: asked, nameServers, addresses }: NewZone,
): TakenZone {
  const { records: read, errors } = readExport(file, text, zone)
  refuse(
    file,
    errors.map(({ position, message, hint }) => ({
      line: position.line,
      what: [message, hint ?? []].flat().join(': '),
    })),
  )
  if (read.length === 0) refuse(file, [{ line: 1, what: 'it has no records' }])
  const stray = read.find(
    (record) => !isInZone(ownerHost(record), zone) || (record.rtype === Rtype.SOA && ownerHost(record) !== zone),
  )
  if (stray !== undefined) {
    const what = `${ownerHost(stray)} ${stray.rtype === Rtype.SOA ? 'has the SOA record, but is not' : 'is not in'} the zone ${zone}`
    refuse(file, [{ line: stray.position.line, what }])
  }
  const crowded = new Set([zone, ...read.filter(({ rtype }) => rtype !== Rtype.CNAME).map(ownerHost)])
  const records = read.map((record) => asServed(record, zone, crowded))
  const former = new FormerAnswers(zone, records)
  const hasApex = asked.includes(`www.${zone}`) && isWwwTheApex(former, zone)
  const steered = hasApex ? [...new Set([...asked, zone])] : asked

  const hosts = [...steered, ...nameServers]
  const isReplaced = (record: ExportedRecord): boolean => {
    if (isAddress(record) || record.remarks.standsFor === 'https alias') return hosts.includes(ownerHost(record))
    // A challenge that was left behind would keep the name from getting a certificate.
    if (record.rtype === Rtype.TXT) return steered.some((host) => ownerHost(record) === `_acme-challenge.${host}`)
    return record.rtype === Rtype.SOA || (record.rtype === Rtype.NS && ownerHost(record) === zone)
  }
  const unsigned = records.filter(({ rtype }) => !SIGNER_TYPES.includes(rtype))
  const staying = unsigned.filter((record) => !isReplaced(record))
  const { records: taken, reasons, refusals, pinnedNames } = keepAddresses(staying, { zone, former, steered, hosts })
  refuse(file, [...findDoubts(staying, zone, hosts), ...refusals])
  const unchanged = new Set(staying).intersection(new Set(taken))

  // RFC 2181 section 10.3 and RFC 2782 forbid a CNAME at these targets.
  const targets = taken
    .filter(({ rtype }) => [Rtype.MX, Rtype.NS, Rtype.SRV].some((type) => type === rtype))
    .map(targetOf)
  const occupied = new Set([zone, ...targets, ...taken.filter((record) => !isAlias(record)).map(ownerHost)])
  const mayBeCname = (record: ExportedRecord): boolean => !occupied.has(ownerHost(record))
  const flattened = taken.filter((record) => isAlias(record) && !mayBeCname(record))
  const plain = taken.flatMap((record) => {
    const marked = { ...record, isAdded: !unchanged.has(record) }
    if (!isAlias(record)) return marked
    // Route 53 gives an alias the TTL of its target, so the one in the export means nothing.
    return mayBeCname(record) ? { ...marked, rtype: Rtype.CNAME, ttl: Math.min(record.ttl, ALIAS_TTL_MAX) } : []
  })
  const settled = settleRrsets(plain)
  const dropped = records.length - unsigned.length
  const { kept = [], added = [] } = Object.groupBy(settled.records as typeof plain, ({ isAdded }) =>
    isAdded ? 'added' : 'kept',
  )
  const apex = former.resolve(zone)
  const leavesApex =
    steered.length > 0 && !apex.path.some((host) => steered.includes(host)) && apex.records?.length !== 0
  return {
    steered,
    kept: kept.map(formatRr),
    replaced: unsigned
      .filter((record) => !unchanged.has(record))
      .map((record) => (record.remarks.standsFor ? record.remarks.written : formatRr(record))),
    added: added.map(formatRr),
    reasons,
    aliases: new Map(flattened.map((record) => [ownerHost(record), targetOf(record)!])),
    recordWarnings: [
      ...pinnedNames.map((host) => warnOfPinned(host, zone)),
      ...settled.problems.map(({ position, message }) => `${file}:${position.line}: ${message}`),
    ],
    warnings: [
      ...(dropped > 0 ? [`left out ${formatCount(dropped, 'record')} of DNSSEC, so the zone is no longer signed`] : []),
      ...(leavesApex
        ? [
            `${zone} did not have the addresses of www, so it keeps its own, and does not fail over: to steer it, give its URL to --check`,
          ]
        : []),
      ...warnOfLostFamilies(former, steered, addresses),
      ...warnOfProviderServices(plain),
      ...warnOfChanges(plain, flattened, steered),
      ...warnOfProxy(unsigned),
    ],
  }
}

/** Throws a CommandFailure if there are any. */
function refuse(file: string, refusals: readonly LineRefusal[]): void {
  if (refusals.length === 0) return
  const lines = [...new Set(refusals.map(({ line, what }) => `${file}:${line}: ${what}`))]
  const more = lines.length > SHOWN_MAX ? [`and ${lines.length - SHOWN_MAX} more`] : []
  const end = 'Correct the zone file, and run this again; nothing written'
  throw new CommandFailure([...lines.slice(0, SHOWN_MAX), ...more, end].join('\n'))
}

const SHOWN_MAX = 20
/** Seconds. */
const ALIAS_TTL_MAX = 300

/** Cloudflare accepts a CNAME record at the apex, and a proxied one beside other records. It answers with addresses then. */
function asServed(record: ExportedRecord, zone: string, crowded: ReadonlySet<string>): ExportedRecord {
  const isFlattened = ownerHost(record) === zone || (record.remarks.isProxied && crowded.has(ownerHost(record)))
  if (record.rtype !== Rtype.CNAME || !isFlattened) return record
  return { ...record, rtype: Rtype.PTR, remarks: { ...record.remarks, standsFor: 'alias' } }
}

/** Says that a name stays at its former addresses, and how to steer it. */
function warnOfPinned(host: string, zone: string): string {
  const name = host === zone ? '@' : host.slice(0, -zone.length - 1)
  const key = /^[a-z]/.test(name) ? name : `'${name}'`
  return `${host} keeps its former addresses, and does not fail over: if every site serves it, delete its added records, and write "${key}: web" under "steer"`
}

const FAMILIES = [
  { family: 'IPv4', rtype: Rtype.A, isOfFamily: isIPv4 },
  { family: 'IPv6', rtype: Rtype.AAAA, isOfFamily: isIPv6 },
]

/** Names the steered names that had addresses of a family which no site has. */
function warnOfLostFamilies(former: FormerAnswers, steered: readonly string[], addresses: readonly string[]): string[] {
  return FAMILIES.flatMap(({ family, rtype, isOfFamily }) => {
    const losing = steered.filter((host) => former.resolve(host).records?.some((record) => record.rtype === rtype))
    if (losing.length === 0 || addresses.some(isOfFamily)) return []
    return `${losing.join(', ')} will lose ${family}, because no site has such an address: to keep it, add the address to --site, after a comma`
  })
}

/** Names all that was behind Cloudflare's proxy, also the steered names. */
function warnOfProxy(records: readonly ExportedRecord[]): string[] {
  const hosts = new Set(records.filter(({ remarks }) => remarks.isProxied).map(ownerHost))
  if (hosts.size === 0) return []
  const names = formatFirst([...hosts], SHOWN_MAX)
  return [`requests for ${names} no longer pass Cloudflare's proxy, so the addresses behind it become public`]
}

/** Names the records that lead to a service which the former provider offers only with its DNS. */
function warnOfProviderServices(records: readonly ExportedRecord[]): string[] {
  const byService = Map.groupBy(records, (record) => findProviderService(formatData(record)))
  return [...byService].flatMap(([service, group]) => {
    if (service === undefined) return []
    return `${formatFirst([...new Set(group.map(ownerHost))], SHOWN_MAX)}: ${service.what}: ${service.hint}`
  })
}

/** Names the records that the new zone has, but that no longer do the same. */
function warnOfChanges(
  plain: readonly ExportedRecord[],
  flattened: readonly ExportedRecord[],
  steered: readonly string[],
): string[] {
  const warn = (records: readonly ExportedRecord[], text: (names: string) => string): string[] =>
    records.length === 0 ? [] : [text(formatFirst([...new Set(records.map(ownerHost))], SHOWN_MAX))]
  const naming = (rtype: number, hosts: readonly string[]): ExportedRecord[] =>
    plain.filter((record) => record.rtype === rtype && hosts.includes(targetOf(record)!))
  // An alias of a steered name gets the service of that name.
  const following = flattened.filter((record) => steered.includes(targetOf(record)!))
  return [
    ...warn(
      plain.filter(({ remarks }) => remarks.lacksTtl),
      (names) =>
        `the file has no TTL for ${names}, so the one before it counts; to choose another, put $TTL at the top`,
    ),
    ...warn(
      naming(Rtype.CNAME, steered),
      (names) =>
        `a CNAME leads ${names} to a steered name, and so to any site: if only one machine serves such a name, give it that address`,
    ),
    ...warn(plain.filter(isAlias), (names) => `a CNAME record replaces the alias of ${names}`),
    ...warn(following, (names) => `the alias of ${names} leads to a steered name, so it is steered too`),
    ...warn(
      flattened.filter((record) => !following.includes(record)),
      (names) =>
        `a service replaces the alias of ${names}: each server looks the target up, and answers with its addresses, unchecked until you give the service a check`,
    ),
  ]
}

/** The former provider has made these with its own keys, or for the former content. */
const SIGNER_TYPES: readonly number[] = [
  Rtype.RRSIG,
  Rtype.NSEC,
  Rtype.NSEC3,
  Rtype.NSEC3PARAM,
  Rtype.DNSKEY,
  Rtype.CDS,
  Rtype.CDNSKEY,
  Rtype.ZONEMD,
]

/** A guess without the list of public suffixes: `example.com` or `example.co.uk`. Nobody has a domain below the names of RFC 2606. */
export function isWholeDomain(zone: string): boolean {
  if (/\.(example|invalid|localhost|test)$/.test(zone)) return false
  return /^[^.]+\.([^.]+|(com?|net|org|ac|edu|gov|ne|or|me|ltd)\.[a-z]{2})$/.test(zone)
}
