import { equalNames, formatName, type Name, nameKey, readName } from '@windrose/dns'
import { answerWith, type SteeredZone } from '../answer-with.ts'
import type { Draft } from '../draft.ts'
import type { ImportOptions } from '../import-options.ts'
import { steeredName } from '../names.ts'
import { createSiteOf, type SiteOf } from '../powerdns/locate-sites.ts'
import { createComments, recordPieces } from '../record-lines.ts'
import { startOfFile } from '../source-value.ts'
import { findZones } from './find-zones.ts'
import { type OctodnsRecord, octodnsRecordTitle, recordValues } from './plans.ts'
import {
  OCTODNS_STEERED_TYPES,
  octodnsRecordTtl,
  planOfName,
  resolveAlias,
  type ZoneNames,
} from './provider-records.ts'
import { DEFAULT_TTL } from './provider-settings.ts'
import type { OctodnsZone } from './providers.ts'
import { formatOctodnsRdata, hasLoneBackslash } from './record-rdata.ts'
import { YamlFiles } from './yaml-files.ts'
import { ZoneRecords } from './zone-records.ts'

/**
 * Reads zones in octoDNS's YAML format. `input` is its configuration, a file with the name of its zone (`example.com.yaml`), a
 * folder with the name of a zone that has its records in several files, or a folder of all these.
 */
export function readOctodns(draft: Draft, input: string, options: ImportOptions): void {
  const files = new YamlFiles(draft)
  const siteOf = createSiteOf(draft, options)
  for (const zone of findZones(draft, files, input)) {
    reportSources(draft, zone)
    if (zone.files.length > 0) readZone(draft, zone, { files, siteOf })
  }
  if (draft.zones.size > 0 || draft.findings.length > 0) return
  const hint = 'give a file that is named like its zone, such as example.com.yaml, or a folder of such files'
  draft.leaveOut(startOfFile(input), `${input}: there is no YAML file`, hint)
}

/** Reports what the configuration adds to the files of a zone, or does to their records. */
function reportSources(draft: Draft, zone: OctodnsZone): void {
  const { name, entry, files, settings = [], unread = [], processors = [] } = zone
  for (const provider of settings) provider.report(draft)
  const hint = 'write the zone as it is served to YAML with octodns-dump, and import that'
  for (const { text, position } of unread) {
    draft.leaveOut(position, `${name}: the source "${text}" has no YAML files for this zone`, hint)
  }
  if (entry !== undefined && files.length + unread.length === 0)
    draft.leaveOut(entry.position, `${name}: no sources`, hint)
  const filter = entry?.at('glob') ?? entry?.at('regex')
  if (filter !== undefined) {
    draft.change(filter.position, `${name}: imported as if it matched this pattern`, 'remove the zone if it does not')
  }
  for (const { text, position } of processors) {
    draft.change(position, `${name}: the records are imported without the processor "${text}"`, hint)
  }
}

function readZone(draft: Draft, source: OctodnsZone, { files, siteOf }: { files: YamlFiles; siteOf: SiteOf }): void {
  const apex = readName(`${source.name}.`)
  if ('problem' in apex) {
    draft.leaveOut(startOfFile(source.files[0]!.path), `${source.name}: not a zone`, 'name the file like its zone')
    return
  }
  const records = new ZoneRecords(draft, apex, source)
  for (const file of source.files) files.use(file.path, (root) => records.addFile(root, file))
  const read = source.files.filter(({ path }) => files.peek(path) !== undefined)
  if (read.length === 0) return
  if (read.every(({ path }) => files.peek(path)!.items.length === 0)) draft.emptyZone(read[0]!.path)
  const zone: SteeredZone = { draft, apex, steer: new Map(), lines: [] }
  const names: ZoneNames = { draft, apex, siteOf, owners: Map.groupBy(records.all, ({ owner }) => nameKey(owner)) }
  for (const group of names.owners.values()) addName(zone, names, group)
  // Values may come from included files, which have been read only now.
  for (const { path } of read) files.use(path, () => undefined)
  draft.zone(formatName(apex), { ...recordPieces(zone.lines, apex), steer: zone.steer })
}

function addName(zone: SteeredZone, names: ZoneNames, group: readonly OctodnsRecord[]): void {
  const steered = group.filter(({ type, lua }) => OCTODNS_STEERED_TYPES.includes(type) || lua !== undefined)
  for (const record of group)
    if (!steered.includes(record)) addRecords(zone, record.owner, resolveAlias(names, record) ?? record)
  // A script of the type LUA exists only to be included by others.
  const first = steered.find(({ type }) => type !== 'LUA')
  if (first === undefined) return
  const { owner, origin } = first
  const canBeCname = !equalNames(owner, zone.apex) && steered.length === group.length
  const ttls = steered.map((record) => ({ type: record.type, ttl: octodnsRecordTtl(names, record) }))
  const plan = planOfName(names, steered, canBeCname)
  if (plan !== undefined) answerWith(zone, { owner, plan, ttls, origin })
  const assumed = steered.find(({ isTtlAssumed, alias }) => isTtlAssumed && alias === undefined)
  if (assumed === undefined || !zone.steer.has(steeredName(owner, zone.apex))) return
  const what = `records without "ttl" get ${DEFAULT_TTL} s, because no configuration with a default_ttl was found`
  zone.draft.toDo(
    assumed.view.position,
    `${octodnsRecordTitle(assumed)}: ${what}`,
    'give the configuration of octoDNS as the input',
  )
}

function addRecords({ draft, lines }: SteeredZone, owner: Name, record: OctodnsRecord): void {
  const { type, ttl, view, origin, alias } = record
  const commentsOf = createComments(origin)
  const values = alias === undefined ? recordValues(view) : []
  const what = alias === undefined ? 'no values' : 'the alias leads to nothing in this zone'
  if (values.length === 0)
    draft.leaveOut(view.position, `${octodnsRecordTitle(record)}: ${what}`, 'correct it in the source')
  for (const value of values) {
    const { position } = value
    const rdata = formatOctodnsRdata(type, value)
    if (hasLoneBackslash(value)) {
      const why =
        'a single backslash in "regexp" is read as an escape of the master file, but a provider may have served it'
      draft.change(position, `${octodnsRecordTitle(record)}: ${why}`, 'double it if it belongs to the expression')
    }
    if (typeof rdata === 'string') lines.push({ ...commentsOf(value.origin), owner, type, ttl, rdata, position })
    else
      draft.leaveOut(position, `${octodnsRecordTitle(record)}: ${rdata.problem}`, 'write it to the master file by hand')
  }
}
