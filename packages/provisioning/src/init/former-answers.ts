import { Rtype } from '@windrose/dns'
import type { ExportedRecord } from '@windrose/importers'
import { isAddress, isAlias, isInZone, ownerHost, parentsOf, targetOf } from './doubt-records.ts'
import { readSpf } from './spf.ts'

/** What the former provider answered when it was asked for the addresses of a name. */
export interface FormerAnswer {
  /** The name, and the names of the zone that its CNAMEs and aliases lead through. */
  readonly path: readonly string[]
  /** A and AAAA records, or a CNAME or alias that leaves the zone. Undefined if the file does not show what all clients got. */
  readonly records: readonly ExportedRecord[] | undefined
}

/** Resolves host names in the zone file of the former provider. Host names are in lower case, without a final dot. */
export class FormerAnswers {
  readonly #zone: string
  readonly #nodes: ReadonlyMap<string, FormerName>
  /** The owners, and the names above them. */
  readonly #names: ReadonlySet<string>

  constructor(zone: string, records: readonly ExportedRecord[]) {
    this.#zone = zone
    this.#nodes = new Map([...Map.groupBy(records, ownerHost)].map(([owner, group]) => [owner, sortRecords(group)]))
    this.#names = new Set([...this.#nodes.keys()].flatMap((owner) => [owner, ...parentsOf(owner)]))
  }

  /** Whether the name, or a name below it, has records. */
  exists(host: string): boolean {
    return this.#names.has(host)
  }

  /** The MX and SPF records of a name. */
  findMailRecords(host: string): readonly ExportedRecord[] {
    return this.#find(host).mail
  }

  /** The CNAME or alias that answers for a name, which may be that of a wildcard. */
  findPointer(host: string): ExportedRecord | undefined {
    return this.#find(host).pointer
  }

  resolve(host: string): FormerAnswer {
    const path = [host]
    while (path.length <= PATH_MAX) {
      const { addresses, pointer } = this.#find(path.at(-1)!)
      if (addresses === undefined || pointer === undefined) return { path, records: addresses }
      const target = targetOf(pointer)!
      const isDelegated = [target, ...parentsOf(target)].some(
        (name) => name !== this.#zone && this.#nodes.get(name)?.hasNs,
      )
      if (isDelegated || !isInZone(target, this.#zone)) return { path, records: [pointer] }
      path.push(target)
    }
    return { path, records: undefined }
  }

  /** The name, or else the wildcard that matches it: RFC 4592. */
  #find(host: string): FormerName {
    const owner = this.exists(host) ? host : `*.${parentsOf(host).find((above) => this.exists(above))}`
    return this.#nodes.get(owner) ?? sortRecords([])
  }
}

/** The records of one owner, by what they are for. */
interface FormerName {
  readonly addresses: FormerAnswer['records']
  readonly pointer: ExportedRecord | undefined
  readonly mail: readonly ExportedRecord[]
  readonly hasNs: boolean
}

function sortRecords(records: readonly ExportedRecord[]): FormerName {
  const addresses = records.filter(isAddress)
  const isHidden = addresses.some(({ remarks }) => remarks.standsFor === 'service' || remarks.routing !== undefined)
  return {
    addresses: isHidden ? undefined : addresses,
    pointer: addresses.find(isPointer),
    mail: records.filter((record) => record.rtype === Rtype.MX || readSpf(record) !== undefined),
    hasNs: records.some(({ rtype }) => rtype === Rtype.NS),
  }
}

/** A longer chain of CNAMEs is taken for a loop. */
const PATH_MAX = 16

/** Whether the record gives its name the addresses of another. */
export function isPointer(record: ExportedRecord): boolean {
  return record.rtype === Rtype.CNAME || isAlias(record)
}

/** Whether `www` stood for the apex: one led to the other, or both had the same addresses in the families that both had. */
export function isWwwTheApex(former: FormerAnswers, zone: string): boolean {
  const apex = former.resolve(zone)
  const www = former.resolve(`www.${zone}`)
  if (apex.path.some((host) => www.path.includes(host))) return true
  const apexValues = groupValues(apex)
  const wwwValues = groupValues(www)
  const shared = apexValues
    .keys()
    .filter((rtype) => wwwValues.has(rtype))
    .toArray()
  return shared.length > 0 && shared.every((rtype) => apexValues.get(rtype) === wwwValues.get(rtype))
}

/** The values of an answer by type, as keys. An alias counts as a CNAME. */
function groupValues({ records = [] }: FormerAnswer): Map<number, string> {
  const groups = Map.groupBy(records, (record) => (isPointer(record) ? Rtype.CNAME : record.rtype))
  const formatValues = (group: readonly ExportedRecord[]): string =>
    [...new Set(group.map((record) => targetOf(record) ?? record.rdata.toHex()))].sort().join(' ')
  return new Map(groups.entries().map(([rtype, group]) => [rtype, formatValues(group)]))
}
