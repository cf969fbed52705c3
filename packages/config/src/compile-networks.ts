import type { Problem } from '@windrose/dns'
import type { Database, MapRule, NetworkRow } from '@windrose/geo'
import { printPrefix, readPrefix } from '@windrose/ip'
import { type Compilation, isKnown, report, reportError } from './compilation.ts'
import type { Site } from './configuration.ts'
import { didYouMean } from './did-you-mean.ts'
import type { DocumentPath } from './document-path.ts'
import { embeddingProblem } from './embedding-prefix.ts'
import type { Vantage } from './health-configuration.ts'
import { readAlikeEntries } from './read-alike-entries.ts'
import { readDocument } from './read-document.ts'
import { listsSites, networksOfTable, readTable, reportLines } from './read-network-csv.ts'
import { relativeFile } from './relative-file.ts'
import { type NetworkSettings, networkFileSchema } from './schema/geo.ts'
import { issueMessage, schemaFindings } from './schema-findings.ts'
import { type Finding, problemAt, type SourceDocument } from './source-document.ts'

/** The networks of the configuration, then those of the files that it names, then the private ones of geofeeds. */
export function compileNetworks(
  compilation: Compilation,
  sites: readonly Site[],
  vantages: readonly Vantage[],
  databases: readonly Database[] = [],
): MapRule[] {
  const { services, geo } = compilation.settings
  const longestTtl = Math.max(0, ...Object.values(services).map(({ ttl }) => ttl.max))
  const known: Known = { sites, vantages, longestTtlMs: longestTtl * 1000, rules: [], seen: new Map() }
  const here = geo.networks.filter((entry) => typeof entry !== 'string').length
  if (here >= MANY) {
    const message = `${here} networks in this file make every check and reload slow`
    const hint = 'move them to a file of their own: networks: [networks.yaml]'
    const path = ['geo', 'networks']
    report(compilation, { severity: 'warning', path, message, hint })
  }
  geo.networks.forEach((entry, i) => {
    const path = ['geo', 'networks', i]
    if (typeof entry === 'string') addFile(compilation, known, entry, path)
    else
      addRule(
        compilation,
        known,
        inDocument(() => compilation.document, path, entry),
      )
  })
  geo.databases?.forEach((name, i) => {
    if (listsSites(compilation, name)) addFile(compilation, known, name, ['geo', 'databases', i])
  })
  for (const { path, privateRows = [] } of databases) {
    const rows = privateRows.filter(({ prefix }) => !known.seen.has(printPrefix(readPrefix(prefix)!.prefix)))
    if (rows.length > 0) addRows(compilation, known, path, rows)
  }
  return known.rules
}

/** This many networks take about a second as YAML. In a file of their own, `readAlikeEntries` is much faster. */
const MANY = 10_000

interface Known {
  readonly sites: readonly Site[]
  readonly vantages: readonly Vantage[]
  /** Over all services. */
  readonly longestTtlMs: number
  readonly rules: MapRule[]
  /** The first entry of each prefix. */
  readonly seen: Map<string, FoundNetwork>
}

interface FoundNetwork {
  readonly entry: NetworkSettings
  /** Gives a finding in the entry its position. */
  readonly problem: (finding: Finding) => Problem
}

/** `document` is called only to report a problem: parsing a long list with all its positions takes seconds. */
function inDocument(document: () => SourceDocument, path: DocumentPath, entry: NetworkSettings): FoundNetwork {
  return { entry, problem: (finding) => problemAt(document(), { ...finding, path: [...path, ...finding.path] }) }
}

function addFile(compilation: Compilation, known: Known, name: string, path: DocumentPath): void {
  const rows = readTable(compilation, name)
  if (rows === undefined) {
    const list = readNetworkFile(compilation, name, path)
    for (const [i, entry] of list?.entries.entries() ?? [])
      addRule(compilation, known, inDocument(list!.document, [i], entry))
    return
  }
  const file = relativeFile(compilation.document.source.file, name)
  if (Array.isArray(rows)) addRows(compilation, known, file, rows)
  else reportLines(compilation, 'error', file, [rows])
}

function addRows(compilation: Compilation, known: Known, file: string, rows: readonly NetworkRow[]): void {
  for (const { line, entry } of networksOfTable(compilation, { file, rows, sites: known.sites })) {
    const position = { file, line, column: 1 }
    const problem = ({ severity, message, hint }: Finding): Problem => ({
      severity,
      position,
      message,
      ...(hint && { hint }),
    })
    addRule(compilation, known, { entry, problem })
  }
}

function addRule(compilation: Compilation, known: Known, found: FoundNetwork): void {
  const { sites, vantages, rules, seen } = known
  const { entry } = found
  const note = (severity: 'error' | 'warning', path: DocumentPath, message: string, hint?: string): void => {
    compilation.problems.push(found.problem({ severity, path, message, hint }))
  }
  const indexes = entry.sites.flatMap((name, i) => {
    const index = sites.findIndex((site) => site.name === name)
    if (index !== -1 || isKnown(compilation, 'sites', name)) return [index]
    const hint = didYouMean(
      name,
      sites.map((site) => site.name),
    )
    note('error', ['sites', i], `there is no site "${name}"`, hint)
    return []
  })
  const view = vantages.findIndex(({ name }) => name === entry.vantage) + 1
  if (entry.vantage !== undefined && view === 0 && !compilation.leftOut.has('health')) {
    const names = vantages.map(({ name }) => name)
    const hint = didYouMean(entry.vantage, names) ?? 'give it an entry in "health.vantages"'
    note('error', ['vantage'], `there is no vantage "${entry.vantage}"`, hint)
  }
  if (entry.until !== undefined && entry.until <= Date.now()) {
    note('warning', ['until'], 'expired: the network is not placed by hand any more', 'remove the entry')
  }
  const read = readPrefix(entry.prefix)
  if (read === undefined) {
    note('error', ['prefix'], `"${entry.prefix}" is not a prefix`, 'for example 10.20.0.0/16 or "2001:db8::/32"')
    return
  }
  const text = printPrefix(read.prefix)
  if (read.hostBitsSet) {
    note('warning', ['prefix'], `${entry.prefix} has bits set beyond its length: taken as ${text}`)
  }
  const problem = embeddingProblem(read.prefix)
  if (problem !== undefined) note('error', ['prefix'], problem.message, problem.hint)
  const before = seen.get(text)
  if (before === undefined) seen.set(text, found)
  else {
    const { file, line, column } = before.problem({ severity: 'error', path: ['prefix'], message: '' }).position
    note('error', ['prefix'], `${text} is listed twice`, `first at ${file}:${line}:${column}`)
  }
  rules.push({
    prefix: read.prefix,
    sites: indexes,
    ...(view === 0 ? {} : { view }),
    comment: entry.comment ?? '',
    ...(entry.until === undefined ? {} : { until: entry.until, endsSoonFrom: entry.until - known.longestTtlMs }),
  })
}

function readNetworkFile(
  compilation: Compilation,
  name: string,
  path: DocumentPath,
): { document: () => SourceDocument; entries: readonly NetworkSettings[] } | undefined {
  const read = compilation.reader.read(relativeFile(compilation.document.source.file, name))
  if ('problem' in read) {
    reportError(compilation, path, read.problem, /\/\d+$/.test(name) ? PREFIX_HINT : undefined)
    return undefined
  }
  // The YAML library takes a lone CR for text: a comment in the first line would hide the whole list.
  const text = read.text.replace(/\r(?!\n)/g, '\n')
  const alike = readAlikeEntries(text)
  if (alike !== undefined) {
    let document: SourceDocument | undefined
    return {
      document: () => {
        document ??= readDocument(read.file, text).document!
        return document
      },
      entries: alike,
    }
  }
  const { document, problems } = readDocument(read.file, text)
  compilation.problems.push(...problems)
  if (document === undefined) return undefined
  const entries = networkFileSchema.safeParse(document.value ?? [], { error: issueMessage })
  if (entries.success) return { document: () => document, entries: entries.data }
  for (const finding of schemaFindings(entries.error.issues, networkFileSchema, document)) {
    compilation.problems.push(problemAt(document, finding))
  }
  return undefined
}

const PREFIX_HINT = 'for a prefix write { prefix: PREFIX, sites: [SITE] }'
