import { dirname, isAbsolute, join } from 'node:path'
import { EntryReader, equalNames, formatName, isWithin, nameKey } from '@windrose/dns'
import { formatPrefix, readPrefix } from '@windrose/ip'
import { answerWith, type SteeredZone } from '../../answer-with.ts'
import { splitString } from '../../character-strings.ts'
import type { Draft } from '../../draft.ts'
import { listFolder, readInput } from '../../input-files.ts'
import type { AnswerPlan } from '../../plan.ts'
import { planByArea } from '../../plan-by-area.ts'
import { createComments, recordPieces } from '../../record-lines.ts'
import { readSource, type SourceValue } from '../../source-value.ts'
import type { SiteOf } from '../locate-sites.ts'
import { type GeoipQuestion, isSteered, planOfRecords } from './geoip-answers.ts'
import { contentKey, type RecordsByArea, recordsByArea } from './geoip-areas.ts'
import { type GeoipDomain, type GeoipRecord, readDomain } from './geoip-records.ts'
import { findUnsteered } from './placeholders.ts'

/** Whether a file has a root key of the geoip backend. A master file has no colon behind an owner. */
export function isGeoipFile(path: string): boolean {
  const input = readInput(path)
  return 'text' in input && /^[ \t{]*["']?(domains|zone|zones_dir)["']?[ \t]*:(?![^\s[{])/m.test(input.text)
}

interface GeoipContext {
  readonly siteOf: SiteOf
  /** The file of each zone, by the key of its apex. */
  readonly read: Map<string, string>
}

/** Reads the `geoip-zones-file` of PowerDNS, and the files in its `zones_dir`. */
export function readGeoipFile(draft: Draft, path: string, { siteOf, read }: GeoipContext): void {
  const root = readYaml(draft, path)
  if (root === undefined) return
  const views = [...domainsOf(root), ...filesOfFolder(draft, root).flatMap(domainsOf)]
  if (views.length === 0) draft.leaveOut(root.position, `${path}: there are no domains`)
  for (const view of views) {
    const domain = readDomain(draft, view, root)
    if (domain === undefined) continue
    const other = read.get(nameKey(domain.apex))
    if (other === undefined) addDomain(draft, domain, siteOf)
    else draft.leaveOut(view.position, `${formatName(domain.apex)}: ${other} has the same zone`, 'keep one of them')
    read.set(nameKey(domain.apex), other ?? view.position.file)
  }
}

/** Reads a YAML file. For PowerDNS each scalar is the text that the file has. */
function readYaml(draft: Draft, path: string): SourceValue | undefined {
  return readSource(draft, path, { numeral: (written) => written })
}

function domainsOf(root: SourceValue): readonly SourceValue[] {
  return (root.at('domains') ?? root.at('zone'))?.items ?? []
}

function filesOfFolder(draft: Draft, root: SourceValue): SourceValue[] {
  const { text, position } = root.at('zones_dir') ?? {}
  if (text === undefined || position === undefined) return []
  const folder = isAbsolute(text) ? text : join(dirname(position.file), text)
  const names = listFolder(draft, folder, position)
  if (names === undefined) draft.leaveOut(position, `cannot read ${folder}: no such folder`, 'correct "zones_dir"')
  return (names ?? [])
    .filter((name) => /\.ya?ml$/.test(name))
    .flatMap((name) => readYaml(draft, join(folder, name)) ?? [])
}

function addDomain(draft: Draft, domain: GeoipDomain, siteOf: SiteOf): void {
  const zone: SteeredZone = { draft, apex: domain.apex, steer: new Map(), lines: [] }
  for (const own of domain.names.values()) {
    const position = own.origin.position!
    const name = formatName(own.owner).slice(0, -1)
    if (isWithin(own.owner, domain.apex))
      addName(zone, { draft, position, name, domain, own, siteOf, plans: new Map() })
    else if (own.records?.length !== 0) {
      draft.leaveOut(position, `${name}: the name is outside the zone, and only services answer with its records`)
    }
  }
  draft.zone(formatName(domain.apex), { ...recordPieces(zone.lines, domain.apex), steer: zone.steer })
}

function addName(zone: SteeredZone, question: GeoipQuestion): void {
  const { owner, origin } = question.own
  const networks = new Map([...formatsOf(question)].map(([area, formats]) => [area, recordsByArea(question, formats)]))
  const answers = [...networks.values()].flatMap((areas) => [...areas.values()])
  addFixedRecords(zone, question, answers)
  const ttls = answers.flat().filter(isSteered)
  if (ttls.length === 0) {
    const isEmpty = question.own.service !== undefined && answers.flat().length === 0
    if (isEmpty) question.draft.leaveOut(question.position, `${question.name}: the service leads to no records`)
    return
  }
  const plansOf = (areas: RecordsByArea): Map<string, AnswerPlan | undefined> =>
    new Map(areas.entries().map(([area, records]) => [area, planOfRecords(question, records)]))
  const plans = plansOf(networks.get('default')!)
  for (const [area, areas] of networks) if (area !== 'default') plans.set(area, planByArea(question, plansOf(areas)))
  // Code that is left out, or only included by other records, gives no plan.
  if (plans.values().every((plan) => plan === undefined)) return
  answerWith(zone, { owner, plan: planByArea(question, plans), ttls, origin })
}

/** The formats of a service by network, `default` first. A service is a format, a list of them, or a mapping of networks to either. */
function formatsOf({ draft, name, domain, own: { service } }: GeoipQuestion): Map<string, readonly string[]> {
  const networks = new Map<string, readonly string[]>([['default', []]])
  if (service === undefined) return networks
  for (const [key, { items, position }] of service.entries.length > 0
    ? service.entries
    : [['default', service] as const]) {
    const prefix = readPrefix(key)?.prefix
    const formats = items.map(({ text = '' }) => text)
    const mapped = formats.some((format) => format.includes('%mp')) ? domain.mapping.formats : []
    const unsteered = findUnsteered([...formats, ...mapped].join(' '))
    const area = prefix === undefined || prefix.length === 0 ? 'default' : formatPrefix(prefix)
    const before = networks.get(area) ?? []
    if (unsteered !== undefined) {
      draft.leaveOut(position, `${name}: windrose cannot steer by ${unsteered}`, 'steer the name by hand')
    } else if (prefix === undefined && key !== 'default') {
      draft.leaveOut(position, `${name}: "${key}" is not a network`, 'correct it in the source')
    } else if (before.length > 0 && before.join() !== formats.join()) {
      draft.leaveOut(
        position,
        `${name}: ${key}: windrose has one default for IPv4 and IPv6`,
        'list the networks instead',
      )
    } else networks.set(area, formats)
  }
  return networks
}

/** Adds the records of the types that are not steered. All clients get those of the first area that has any. */
function addFixedRecords(
  { lines }: SteeredZone,
  { draft, position, name, domain, own }: GeoipQuestion,
  answers: readonly (readonly GeoipRecord[])[],
): void {
  const fixed = answers.map((records) => {
    // The names that a service at the apex leads to repeat its SOA and NS records.
    const isCopy = !equalNames(own.owner, domain.apex) && records.some(({ type }) => type === 'SOA')
    return records.filter((record) => !isSteered(record) && !(isCopy && /^(SOA|NS)$/.test(record.type)))
  })
  const served = fixed.filter((_, i) => answers[i]!.length > 0)
  const records = fixed.find(({ length }) => length > 0) ?? []
  const isWeighted = answers.some((all) => all.some(({ weight }) => weight !== undefined))
  const isDrawn = isWeighted && new Set(records.map(({ type }) => type)).size < records.length
  if (isDrawn || served.some((other) => contentKey(other) !== contentKey(records))) {
    const types = [...new Set(served.flat().map(({ type }) => type))].join(', ')
    draft.change(position, `${name} ${types}: only A, AAAA and CNAME records are steered; all clients get the same`)
  }
  const commentsOf = createComments(own.origin)
  for (const record of records) {
    const { type, ttl } = record
    lines.push({
      ...commentsOf(record),
      owner: own.owner,
      type,
      ttl,
      rdata: rdataOf(record),
      position: record.position,
    })
  }
}

/** The rdata of a record in presentation format. A text without quotes is one string, and strings may have any length. */
function rdataOf({ type, content }: GeoipRecord): string {
  if (type !== 'TXT' && type !== 'SPF') return content
  const quoted = content.startsWith('"') ? content : `"${content}"`
  const entry = new EntryReader(quoted).next()
  if (entry === undefined || entry.fault !== undefined) return quoted
  return entry.words.map(({ text }) => splitString(text).replace(/^(?!")[\s\S]*/, '"$&"')).join(' ')
}
