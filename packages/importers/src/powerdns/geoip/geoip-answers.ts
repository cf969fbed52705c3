import { EntryReader, equalNames, formatName, isWithin, nameKey, readName, type Word } from '@windrose/dns'
import { readEndpointTarget } from '../../names.ts'
import type { AnswerPlan, PlannedEndpoint } from '../../plan.ts'
import type { FindingSubject } from '../../plan-by-area.ts'
import { joinRecords, type TypedPlan } from '../join-records.ts'
import type { SiteOf } from '../locate-sites.ts'
import { LuaFault } from '../lua/values.ts'
import type { RecordLookup } from '../lua-functions.ts'
import { codeOf, planOfCode, unlessFault } from '../plan-of-code.ts'
import { type GeoipDomain, type GeoipName, type GeoipRecord, readAbsolute, wildcardFor } from './geoip-records.ts'
import { fillPlaceholders, findOpen, findUnsteered, type GeoipClient } from './placeholders.ts'

/** A name of a domain that is being converted. */
export interface GeoipQuestion extends FindingSubject {
  readonly domain: GeoipDomain
  readonly own: GeoipName
  readonly siteOf: SiteOf
  /** The plans of the LUA records that have run. */
  readonly plans: Map<GeoipRecord, AnswerPlan | undefined>
}

/** The types that become endpoints. */
const STEERED: readonly string[] = ['A', 'AAAA', 'CNAME', 'ALIAS', 'LUA']

/** Whether a record has a type that becomes an endpoint. */
export function isSteered({ type }: GeoipRecord): boolean {
  return STEERED.includes(type)
}

/** The records that PowerDNS gives a client: those of the name, and those that the formats of its service lead to. */
export function recordsFor(question: GeoipQuestion, formats: readonly string[], client: GeoipClient): GeoipRecord[] {
  const { draft, name, domain, own } = question
  return [...(own.records ?? []), ...serviceRecords(question, formats, client)].flatMap((record) => {
    const { type, content, position } = record
    const placeholder = findUnsteered(content) ?? findOpen(content)
    if (placeholder === undefined) {
      const filled = fillPlaceholders(content, client, domain.mapping)
      return filled === content ? record : { ...record, content: filled }
    }
    const what = `windrose cannot put ${placeholder} into an answer`
    return (
      draft.leaveOut(position, `${name} ${type}: ${what}`, 'steer a name to "whoami" to see where a client is') ?? []
    )
  })
}

/**
 * The records that the service of a name gives a client. The first format that gives a name with records decides. Otherwise the answer is a
 * CNAME to the last name. Where that leads to a wildcard of the zone, its records stand for it: else each country would need a CNAME of its
 * own.
 */
function serviceRecords(
  question: GeoipQuestion,
  formats: readonly string[],
  client: GeoipClient,
): readonly GeoipRecord[] {
  const { domain, position } = question
  const names = formats.map((format) => readAbsolute(fillPlaceholders(format, client, domain.mapping)))
  const known = names.map((name) => ('problem' in name ? undefined : domain.names.get(nameKey(name))))
  const found = known.find((candidate) => candidate?.records !== undefined)
  const last = names.at(-1)
  if (found !== undefined || last === undefined || 'problem' in last) return found?.records ?? []
  if (known.at(-1) === undefined && isWithin(last, domain.apex) && !isDelegated(domain, formatName(last))) {
    const wildcard = wildcardFor(domain, last)
    if (wildcard?.service === undefined) return wildcard?.records ?? []
  }
  // The caller reports a placeholder that is left in the content.
  const format = formats.at(-1)!
  const content = findOpen(format) === undefined ? formatName(last) : format
  return [{ type: 'CNAME', content, ttl: domain.ttl, weight: undefined, position }]
}

function isDelegated({ names, apex }: GeoipDomain, name: string): boolean {
  return name.split('.').some((_, i, labels) => {
    const outer = readAbsolute(labels.slice(i).join('.'))
    const records = 'problem' in outer || outer.length <= apex.length ? [] : (names.get(nameKey(outer))?.records ?? [])
    return records.some(({ type }) => type === 'NS') && !records.some(({ type }) => type === 'SOA')
  })
}

/** Converts the records that a client gets. If one of them has a weight, one of each type is drawn. */
export function planOfRecords(question: GeoipQuestion, records: readonly GeoipRecord[]): AnswerPlan | undefined {
  const { draft, name, domain, own } = question
  const isWeighted = records.some(({ weight }) => weight !== undefined)
  const as = !equalNames(own.owner, domain.apex) && (own.records ?? []).every(isSteered) ? 'cname' : 'alias'
  const plans = [...Map.groupBy(records.filter(isSteered), ({ type }) => type)].flatMap(([type, same]): TypedPlan[] => {
    if (type === 'LUA') return same.flatMap((record) => planOfLua(question, record, as) ?? [])
    const isName = type === 'CNAME' || type === 'ALIAS'
    const endpoints = same.flatMap(({ content, weight = WEIGHT, position, beside }): PlannedEndpoint[] => {
      const target = readEndpointTarget(isName && !content.endsWith('.') ? `${content}.` : content)
      const isOfType = isName ? target?.as !== undefined : target?.target.includes(':') === (type === 'AAAA')
      if (target === undefined || !isOfType) {
        return (
          draft.leaveOut(position, `${name}: "${content}" is not of the type ${type}`, 'correct it in the source') ?? []
        )
      }
      const served = isName ? { as: type === 'ALIAS' ? ('alias' as const) : as } : {}
      return [{ ...target, ...served, weight: isWeighted ? weight : undefined, comment: beside } as PlannedEndpoint]
    })
    return endpoints.length === 0
      ? []
      : [{ type, plan: { draw: isWeighted ? 'weighted' : 'all', endpoints, panic: 0 } }]
  })
  return joinRecords(question, plans)
}

/** The weight of a record that has none. */
const WEIGHT = 100

function planOfLua(question: GeoipQuestion, record: GeoipRecord, as: 'cname' | 'alias'): TypedPlan | undefined {
  const { draft, domain, siteOf, plans } = question
  const words = wordsOf(record)
  const type = words[0]?.text.toUpperCase() ?? ''
  const included = (name: string): string[] => {
    const owner = readName(name, domain.apex)
    const found = 'problem' in owner ? [] : (domain.names.get(nameKey(owner))?.records ?? [])
    return found.flatMap((record) =>
      record.type === 'LUA' && /^lua\s/i.test(record.content) ? codeOf(wordsOf(record)) : [],
    )
  }
  const lookUp: RecordLookup = (name, wanted) => {
    const owner = readAbsolute(name)
    if ('problem' in owner || !isWithin(owner, domain.apex)) return undefined
    const { records = [], service } = domain.names.get(nameKey(owner)) ?? {}
    if (service !== undefined || records.some(({ weight }) => weight !== undefined))
      throw new LuaFault(`dblookup() asks for ${name}, whose records differ from query to query`)
    return records.filter((record) => record.type === wanted).map(({ content }) => content)
  }
  if (type !== 'LUA' && !plans.has(record)) {
    const subject = { draft, position: record.position, name: `${question.name} ${type}` }
    const convert = (): AnswerPlan | undefined =>
      planOfCode({ ...subject, type, as, siteOf, code: codeOf(words), included, lookUp })
    plans.set(record, unlessFault(subject, convert))
  }
  const plan = plans.get(record)
  return plan && { type, plan }
}

function wordsOf({ content }: GeoipRecord): readonly Word[] {
  return new EntryReader(content.replaceAll('\n', ' ')).next()?.words ?? []
}
