import { formatName, type Name, nameKey, parentName, readName, readPeriod } from '@windrose/dns'
import type { Position } from '@windrose/text'
import type { Draft, SourceOrigin } from '../../draft.ts'
import type { SourceValue } from '../../source-value.ts'
import type { CustomMapping } from './placeholders.ts'

/** A record of PowerDNS's geoip backend. */
export interface GeoipRecord extends SourceOrigin {
  /** The type, in capitals. */
  readonly type: string
  /** The content, which may have placeholders. */
  readonly content: string
  /** The TTL in seconds. */
  readonly ttl: number
  readonly weight: number | undefined
  readonly position: Position
}

/** A name that has records, is a service, or both. */
export interface GeoipName {
  readonly owner: Name
  readonly origin: SourceOrigin
  /** Its records; undefined if the name is only a service. Empty if it exists only because of the names below it. */
  readonly records?: readonly GeoipRecord[]
  readonly service?: SourceValue
}

/** An item of `domains`. */
export interface GeoipDomain {
  readonly apex: Name
  /** The default TTL in seconds. */
  readonly ttl: number
  /** Its names, by the key of the owner. */
  readonly names: ReadonlyMap<string, GeoipName>
  readonly mapping: CustomMapping
}

/** Reads a domain. `root` has the settings for all domains. */
export function readDomain(draft: Draft, view: SourceValue, root: SourceValue): GeoipDomain | undefined {
  const apex = readAbsolute(view.textAt('domain') ?? '')
  const ttl = view.at('ttl')?.number
  if ('problem' in apex || ttl === undefined) {
    return draft.leaveOut(view.position, 'a domain needs a name in "domain" and a number in "ttl"', CORRECT)
  }
  const names = new Map<string, GeoipName>()
  const add = (key: string, read: (entry: SourceValue) => Partial<GeoipName>): void => {
    for (const [text, entry] of view.at(key)?.entries ?? []) {
      const owner = readAbsolute(text)
      if ('problem' in owner) draft.leaveOut(entry.position, `${text}: not a name: ${owner.problem}`, CORRECT)
      else names.set(nameKey(owner), { ...names.get(nameKey(owner)), owner, origin: entry.origin, ...read(entry) })
    }
  }
  add('records', ({ items }) => ({ records: items.flatMap((item) => readRecord(draft, item, ttl) ?? []) }))
  add('services', (service) => ({ service }))
  for (const { owner, origin } of [...names.values()]) {
    for (let name = parentName(owner); name !== undefined && name.length > apex.length; name = parentName(name)) {
      names.getOrInsert(nameKey(name), { owner: name, origin, records: [] })
    }
  }
  const setting = (key: string): SourceValue | undefined => view.at(key) ?? root.at(key)
  const mapping = {
    formats: (setting('mapping_lookup_formats')?.items ?? []).map(({ text = '' }) => text),
    values: new Map((setting('custom_mapping')?.entries ?? []).map(([key, { text = '' }]) => [key, text])),
  }
  return { apex, ttl, names, mapping }
}

const CORRECT = 'correct it in the source'

/** Reads a record: `a: 192.0.2.1`, or `a: { content: 192.0.2.1, weight: 50, ttl: 60 }`. PowerDNS reads only the first key. */
function readRecord(draft: Draft, item: SourceValue, usualTtl: number): GeoipRecord | undefined {
  const [[type, value] = [], ...ignored] = item.entries
  for (const [key, { position }] of ignored) {
    draft.leaveOut(position, `${key}: PowerDNS reads only the first key of a record`, 'begin each record with a "-"')
  }
  const content = value?.textAt('content') ?? value?.text
  if (type === undefined || value === undefined || content === undefined) {
    return draft.leaveOut(item.position, 'expected a record such as "a: 192.0.2.1"', CORRECT)
  }
  const ttl = readPeriod(value.textAt('ttl') ?? '') ?? value.numberAt('ttl') ?? usualTtl
  const weight = value.numberAt('weight')
  return { ...value.origin, type: type.toUpperCase(), content, ttl, weight, position: value.position }
}

/** Reads a name as an absolute one, with or without the final dot. */
export function readAbsolute(text: string): Name | { readonly problem: string } {
  return text === '' ? { problem: 'it is empty' } : readName(text.endsWith('.') ? text : `${text}.`)
}

/** The wildcard that answers for a name that does not exist (RFC 4592). */
export function wildcardFor({ names, apex }: GeoipDomain, name: Name): GeoipName | undefined {
  let encloser = parentName(name)
  while (encloser !== undefined && encloser.length > apex.length && !names.has(nameKey(encloser))) {
    encloser = parentName(encloser)
  }
  const wildcard = encloser && readName(`*.${formatName(encloser)}`)
  return wildcard === undefined || 'problem' in wildcard ? undefined : names.get(nameKey(wildcard))
}
