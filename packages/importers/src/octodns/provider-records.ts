import { asciiName } from '@windrose/config'
import { formatName, type Name, nameKey, readName } from '@windrose/dns'
import type { Draft } from '../draft.ts'
import { joinFamilies } from '../join-families.ts'
import type { AnswerPlan } from '../plan.ts'
import { joinRecords } from '../powerdns/join-records.ts'
import type { SiteOf } from '../powerdns/locate-sites.ts'
import { planOfCode, unlessFault } from '../powerdns/plan-of-code.ts'
import { ALIAS_TTL, outsideAlias, planWithAliases, type ServedAs } from '../route53/aliases.ts'
import type { SourceValue } from '../source-value.ts'
import { type OctodnsRecord, octodnsRecordTitle, planOfOctodnsRecord } from './plans.ts'

/** The records of a zone, by the key of their owner. */
export interface ZoneNames {
  readonly draft: Draft
  readonly apex: Name
  readonly owners: ReadonlyMap<string, readonly OctodnsRecord[]>
  readonly siteOf: SiteOf
}

/** The types of octoDNS records that can become steered names. */
export const OCTODNS_STEERED_TYPES: readonly string[] = ['A', 'AAAA', 'CNAME', 'ALIAS']

/** The plan of a name's steered records. Aliases of Route 53 and LUA records are converted as by the importers of their programs. */
export function planOfName(
  zone: ZoneNames,
  records: readonly OctodnsRecord[],
  canBeCname: boolean,
): AnswerPlan | undefined {
  const { draft } = zone
  const { owner, view } = records.find(({ type }) => type === 'AAAA') ?? records[0]!
  const subject = { draft, position: view.position, name: formatName(owner).slice(0, -1) }
  const plansOf = (as: ServedAs): AnswerPlan[] =>
    [...Map.groupBy(records, ({ type }) => type)]
      .sort(([a], [b]) => a.localeCompare(b))
      .flatMap(([type, same]) => {
        const plans = same.flatMap((record) => planOfRecord(zone, record, as) ?? [])
        return (
          joinRecords(
            subject,
            plans.map((plan) => ({ type, plan })),
          ) ?? []
        )
      })
  if (records.some(({ alias }) => alias !== undefined)) return planWithAliases({ ...subject, canBeCname, plansOf })
  const plans = plansOf(canBeCname ? 'cname' : 'alias')
  return plans.length === 0 ? undefined : plans.reduce(joinFamilies)
}

function planOfRecord(zone: ZoneNames, written: OctodnsRecord, as: ServedAs): AnswerPlan | undefined {
  const { draft } = zone
  const record = resolveAlias(zone, written)
  const subject = { draft, position: written.view.position, name: octodnsRecordTitle(written) }
  if (record?.lua !== undefined) return planOfScript(zone, record, as)
  if (record !== undefined && record.alias === undefined) return planOfOctodnsRecord(draft, record, as)
  const target = record?.alias && targetOf(zone, record.alias)
  if (target !== undefined && isOutside(zone, record!.alias!)) return outsideAlias(subject, target, as)
  return draft.leaveOut(
    subject.position,
    `${subject.name}: the alias leads to nothing in this zone`,
    'correct it in the source',
  )
}

function planOfScript(
  { draft, apex, owners, siteOf }: ZoneNames,
  record: OctodnsRecord,
  as: ServedAs,
): AnswerPlan | undefined {
  const { type } = record
  if (type === 'LUA') return undefined
  const codeOf = ({ lua }: OctodnsRecord): string => lua?.textAt('script')?.replaceAll('\\;', ';') ?? ''
  const included = (name: string): string[] => {
    const owner = readName(name, apex)
    return ('problem' in owner ? [] : (owners.get(nameKey(owner)) ?? []))
      .filter((record) => record.type === 'LUA')
      .map(codeOf)
  }
  const subject = { draft, position: record.lua!.position, name: octodnsRecordTitle(record) }
  return unlessFault(subject, () => planOfCode({ ...subject, type, as, siteOf, code: codeOf(record), included }))
}

/** The target of an alias. Its name is relative to the zone, unless it is that of a service of Amazon. */
function targetOf({ apex }: ZoneNames, alias: SourceValue): Name | undefined {
  const text = asciiName(alias.textAt('name') ?? '')
  const name = readName(isAbsolute(alias) ? text.replace(/\.?$/, '.') : text || '@', apex)
  return 'problem' in name ? undefined : name
}

function isAbsolute(alias: SourceValue): boolean {
  const name = alias.textAt('name') ?? ''
  return name.endsWith('.') || (name !== '' && alias.textAt('hosted-zone-id') !== undefined)
}

function isOutside(zone: ZoneNames, alias: SourceValue): boolean {
  const target = targetOf(zone, alias)
  return target !== undefined && isAbsolute(alias) && !zone.owners.has(nameKey(target))
}

/** Follows aliases within the zone, to a record with values or to an alias of a name outside. Undefined if they lead to neither. */
export function resolveAlias(zone: ZoneNames, first: OctodnsRecord): OctodnsRecord | undefined {
  const seen = new Set<OctodnsRecord>()
  let record: OctodnsRecord | undefined = first
  while (record?.alias !== undefined && !isOutside(zone, record.alias)) {
    if (seen.has(record)) return undefined
    seen.add(record)
    const target = targetOf(zone, record.alias)
    record = target && zone.owners.get(nameKey(target))?.find(({ type }) => type === first.type)
  }
  return record
}

/** The TTL of a record, in seconds. An alias has the TTL of its target. */
export function octodnsRecordTtl(zone: ZoneNames, written: OctodnsRecord): number {
  const record = resolveAlias(zone, written)
  return record === undefined || record.alias !== undefined ? ALIAS_TTL : record.ttl
}
