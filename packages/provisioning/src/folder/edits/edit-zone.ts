import { type FileRr, formatName, formatRr, type Name, Rtype, readMasterFile, readName } from '@windrose/dns'
import { formatAddress } from '@windrose/ip'
import type { DesignedServer } from '../member.ts'

/** A name server that joins or leaves, and one that stays. Host names have no final dot. */
export interface ServerChange {
  readonly host: string
  /** Undefined if it leaves. */
  readonly addresses: DesignedServer['addresses'] | undefined
  readonly model: string
}

/**
 * Gives a new server NS and address records wherever a zone file has those of the model, or removes those of a server that leaves.
 * Undefined if the file needs a person: it has errors or `$INCLUDE`, or those records do not have lines of their own. In a
 * file that several zones share, the new records get relative names, so that each zone has them.
 */
export function editZone(apex: string, text: string, change: ServerChange, isShared = false): string | undefined {
  const before = readRecords(apex, text)
  if (before === undefined) return undefined
  const [edited, expected] =
    change.addresses === undefined
      ? removeServer(text, before, change)
      : addServer(text, before, change, (line) => (isShared ? withRelativeOwner(line, apex) : line))
  const after = readRecords(apex, edited)?.map(format)
  return after?.sort().join() === [...new Set(expected)].sort().join() ? edited : undefined
}

/** Whether a zone file has an NS record or an address for a host. */
export function hasServer(apex: string, text: string, host: string): boolean {
  return readRecords(apex, text)?.some((record) => isDelegation(record, host) || isAddress(record, host)) ?? false
}

/** The addresses that a zone file has for a host. */
export function findAddresses(apex: string, text: string, host: string): readonly string[] {
  return (readRecords(apex, text) ?? []).flatMap((record) =>
    isAddress(record, host) ? formatAddress(record.rdata) : [],
  )
}

type Edited = readonly [text: string, records: readonly string[]]

function addServer(
  text: string,
  records: readonly FileRr[],
  { host, addresses = [], model }: ServerChange,
  write: (line: string) => string,
): Edited {
  const known = new Set(records.map(format))
  const lines = records.flatMap((record) => {
    if (isDelegation(record, model)) return `${formatName(record.owner).toLowerCase()} ${record.ttl} IN NS ${host}.`
    if (!isAddress(record, model)) return []
    return addresses.map(({ address, family }) => `${host}. ${record.ttl} IN ${family === 4 ? 'A' : 'AAAA'} ${address}`)
  })
  const added = [...new Set(lines)].filter((line) => !known.has(line.toLowerCase()))
  return [
    added.length === 0 ? text : `${text.trimEnd()}\n${added.map(write).join('\n')}\n`,
    [...known, ...added.map((line) => line.toLowerCase())],
  ]
}

function withRelativeOwner(line: string, apex: string): string {
  return line.replace(/^\S+/, (owner) => {
    if (owner === `${apex}.`) return '@'
    return owner.endsWith(`.${apex}.`) ? owner.slice(0, -apex.length - 2) : owner
  })
}

function removeServer(text: string, records: readonly FileRr[], { host, model }: ServerChange): Edited {
  const lines = text.split(/(?<=\n)/)
  const label = host.split('.')[0]
  const modelLabel = model.split('.')[0]
  const kept = records.flatMap((record) => {
    const line = record.position.line - 1
    if (isDelegation(record, host) || isAddress(record, host)) {
      lines[line] = ''
      return []
    }
    if (record.rtype !== Rtype.SOA || !format(record).includes(` soa ${host}. `)) return format(record)
    // Clients of DNS UPDATE send to the server that the SOA record names.
    lines[line] = lines[line]!.replace(new RegExp(`(SOA\\s+)${label}`, 'i'), `$1${modelLabel}`)
    return format(record).replace(` soa ${host}. `, ` soa ${model}. `)
  })
  return [lines.join(''), kept]
}

function isDelegation(record: FileRr, host: string): boolean {
  return record.rtype === Rtype.NS && format(record).endsWith(` ${host}.`)
}

function isAddress(record: FileRr, host: string): boolean {
  return (record.rtype === Rtype.A || record.rtype === Rtype.AAAA) && format(record).startsWith(`${host}. `)
}

function format(record: FileRr): string {
  return formatRr(record).replaceAll(/\s+/g, ' ').toLowerCase()
}

function readRecords(apex: string, text: string): readonly FileRr[] | undefined {
  const origin = readName(apex.replace(/\.?$/, '.'))
  if ('problem' in origin) return undefined
  const { records, problems } = readMasterFile({ file: apex, text, origin: origin as Name })
  return problems.some(({ severity }) => severity === 'error') ? undefined : records
}
