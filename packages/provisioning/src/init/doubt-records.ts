import { formatName, type Name, nameInRdata, Rtype } from '@windrose/dns'
import type { ExportedRecord } from '@windrose/importers'

/** Why a line of a zone file is refused, and what to do. */
export interface LineRefusal {
  readonly line: number
  readonly what: string
}

/**
 * Finds the records that may not be what the provider served, or that a zone file cannot hold. `records` are those that the new zone
 * would keep, and `hosts` the names that it gives new addresses.
 */
export function findDoubts(records: readonly ExportedRecord[], zone: string, hosts: readonly string[]): LineRefusal[] {
  const owners = Map.groupBy(records, ownerHost)
  const answersOf = (group: readonly ExportedRecord[]): number =>
    new Set(group.filter(isAddress).map((record) => isAlias(record) && targetOf(record))).size
  const answers = new Map(owners.entries().map(([owner, group]) => [owner, answersOf(group)]))
  // A wildcard of the apex matches every slip too, so it proves nothing.
  const answersAt = (host: string): boolean =>
    owners.has(host) ||
    hosts.includes(host) ||
    parentsOf(host).some(
      (above) =>
        (owners.has(`*.${above}`) && above !== zone) || owners.get(above)?.some(({ rtype }) => rtype === Rtype.NS),
    )
  const doubtOf = (record: ExportedRecord): string | undefined => {
    const { doubt, routing, standsFor, undotted } = record.remarks
    const target = targetOf(record)
    if (doubt !== undefined) return doubt
    if (routing !== undefined)
      return `a zone file cannot hold the ${routing} routing of Route 53: convert the zone with "windrose import route53", or keep only the records that all clients should get, without their comments`
    if (standsFor === 'service')
      return 'this is a service of the provider, and the file lacks its addresses: write an A record, delete the line, or steer the name to your sites by giving its URL to --check'
    // The reader takes a name for a slip, or a TTL for invalid. A missing TTL gets a warning later.
    const slip = record.warnings.find(({ message }) => !message.includes('no $TTL'))
    if (slip !== undefined) return [slip.message, slip.hint ?? []].flat().join(': ')
    if (undotted !== undefined && target?.startsWith(`${undotted.toLowerCase()}.`))
      if (isInZone(target, zone) && !answersAt(target))
        return `"${undotted}" has no final dot, so it means ${target}, which has no records: write the whole name with a final dot`
    if (isAlias(record) && answers.get(ownerHost(record))! > 1)
      return 'the name has an alias, and also another alias or addresses: keep one of them'
    if (record.rtype === Rtype.CNAME && owners.get(ownerHost(record))!.some(({ rtype }) => rtype !== Rtype.CNAME))
      return 'a CNAME record cannot stand beside other records: write ALIAS in place of CNAME, or delete the others'
    if (record.rtype === Rtype.CNAME && owners.get(ownerHost(record))!.some((other) => targetOf(other) !== target))
      return 'a name can have only one CNAME record: keep one of them'
    return undefined
  }
  return records.flatMap((record) => {
    const doubt = doubtOf(record)
    return doubt === undefined ? [] : { line: record.position.line, what: `${ownerHost(record)}: ${doubt}` }
  })
}

/** The names above a host name, nearest first. */
export function parentsOf(host: string): string[] {
  return host
    .matchAll(/\./g)
    .map(({ index }) => host.slice(index + 1))
    .toArray()
}

/** Whether the record decides which addresses its name has. */
export function isAddress({ rtype, remarks }: ExportedRecord): boolean {
  return (
    rtype === Rtype.A ||
    rtype === Rtype.AAAA ||
    rtype === Rtype.CNAME ||
    remarks.standsFor === 'alias' ||
    remarks.standsFor === 'service'
  )
}

/** Whether the record stands for a provider's alias. */
export function isAlias({ remarks }: ExportedRecord): boolean {
  return remarks.standsFor === 'alias'
}

/** Whether a host name is the apex of a zone, or below it. */
export function isInZone(host: string, zone: string): boolean {
  return `.${host}`.endsWith(`.${zone}`)
}

/** Returns the owner name of a record in lower case, without a final dot. */
export function ownerHost({ owner }: ExportedRecord): string {
  return hostOf(owner)
}

/** The name that the record points to, in the same form. */
export function targetOf({ rtype, rdata }: ExportedRecord): string | undefined {
  const name = nameInRdata(rtype, rdata)
  return name && hostOf(name)
}

function hostOf(name: Name): string {
  return formatName(name).toLowerCase().slice(0, -1)
}
