import { readFileSync, statSync } from 'node:fs'
import { type FileRr, type Name, printName, printRr, Rtype, readMasterFile, readName } from '@windrose/dns'
import { decodeKeepingOctets, reasonOf } from '@windrose/system'
import { CommandFailure } from '@windrose/terminal'
import { printCount, printFirst, printList } from '@windrose/text'

/** What a new zone keeps of the zone file of its former provider. Each record is one line with absolute names. */
export interface TakenZone {
  readonly kept: readonly string[]
  readonly replaced: readonly string[]
  readonly warnings: readonly string[]
}

/** Host names have no final dot. */
interface NewZone {
  readonly zone: string
  readonly steered: readonly string[]
  readonly nameServers: readonly string[]
}

const MEGABYTES_MAX = 4

/** Throws a CommandFailure. */
export function readZoneFile(file: string): string {
  try {
    if (statSync(file).size > MEGABYTES_MAX * 2 ** 20)
      throw new Error(`it has more than ${MEGABYTES_MAX} MiB, so add its records to the new zone file yourself`)
    return decodeKeepingOctets(readFileSync(file))
  } catch (error) {
    throw new CommandFailure(`cannot use the zone file ${file}: ${reasonOf(error)}`)
  }
}

/** Throws a CommandFailure if the file has errors, or is that of another zone. */
export function takeZoneFile(file: string, text: string, { zone, steered, nameServers }: NewZone): TakenZone {
  const { records, problems } = readMasterFile({
    file,
    text: text.replaceAll(OCTAL_WILDCARD, '*'),
    origin: readName(`${zone}.`) as Name,
  })
  const refuse = (line: number, what: string): CommandFailure =>
    new CommandFailure(`${file}:${line}: ${what}. Correct the zone file, and run this again; nothing written`)
  const error = problems.find(({ severity }) => severity === 'error')
  if (error !== undefined) throw refuse(error.position.line, [error.message, error.hint ?? []].flat().join(': '))
  if (records.length === 0) throw refuse(1, 'it has no records')
  const stray = records.find((record) => !`.${ownerOf(record)}`.endsWith(`.${zone}`))
  if (stray !== undefined) throw refuse(stray.position.line, `${ownerOf(stray)} is not in the zone ${zone}`)

  const isReplaced = (record: FileRr): boolean => {
    const [owner, { rtype }] = [ownerOf(record), record]
    if (ADDRESS_TYPES.includes(rtype)) return steered.includes(owner) || nameServers.includes(owner)
    return rtype === Rtype.SOA || (rtype === Rtype.NS && owner === zone)
  }
  const unsigned = records.filter(({ rtype }) => !SIGNER_TYPES.includes(rtype))
  const kept = unsigned.filter((record) => !isReplaced(record))
  const naming = (rtype: number, hosts: readonly string[]): FileRr[] =>
    kept.filter((record) => record.rtype === rtype && hosts.some((host) => namesHost(record, host)))
  const mail = naming(Rtype.MX, [...steered, ...nameServers]).map((record) =>
    printRr(record).split(' ').at(-1)!.slice(0, -1),
  )
  const [aliases, dropped] = [naming(Rtype.CNAME, steered).map(ownerOf), records.length - unsigned.length]
  const warnings = [
    dropped > 0 && `left out ${printCount(dropped, 'record')} of DNSSEC, so the zone is no longer signed`,
    mail.length > 0 &&
      `an MX record names ${printList([...new Set(mail)])}, whose addresses change now, so mail may reach another machine: give the mail server a name of its own`,
    aliases.length > 0 &&
      `a CNAME leads ${printFirst(aliases, 10)} to a steered name, and so to any site: if only one machine serves such a name, give it that address`,
    text.includes('cf-proxied:true') &&
      "the records with cf-proxied:true no longer pass Cloudflare's proxy, so their addresses become public",
  ]
  return {
    kept: kept.map((record) => printRr(record.ttl === AUTOMATIC_TTL ? { ...record, ttl: 300 } : record)),
    replaced: unsigned.filter(isReplaced).map(printRr),
    warnings: [
      ...problems.map(({ position, message }) => `${file}:${position.line}: ${message}`),
      ...warnings.filter((one) => one !== false),
    ],
  }
}

/** Route 53 writes the label `*` in octal. A zone file would read it as the digit 4. */
const OCTAL_WILDCARD = /^\\052(?=[.\s])/gm
/** Cloudflare exports its automatic TTL of five minutes as 1. */
const AUTOMATIC_TTL = 1
const ADDRESS_TYPES: readonly number[] = [Rtype.A, Rtype.AAAA, Rtype.CNAME]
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

function ownerOf({ owner }: FileRr): string {
  return printName(owner).toLowerCase().slice(0, -1)
}

function namesHost(record: FileRr, host: string): boolean {
  return printRr(record).toLowerCase().endsWith(` ${host}.`)
}

/** A guess without the list of public suffixes: `example.com` or `example.co.uk`. Nobody has a domain below the names of RFC 2606. */
export function isWholeDomain(zone: string): boolean {
  if (/\.(example|invalid|localhost|test)$/.test(zone)) return false
  return /^[^.]+\.([^.]+|(com?|net|org|ac|edu|gov|ne|or|me|ltd)\.[a-z]{2})$/.test(zone)
}
