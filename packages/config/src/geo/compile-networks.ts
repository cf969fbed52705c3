import type { Database, MapRule, NetworkRow } from '@windrose/geo'
import { type Address, formatPrefix, readPrefix } from '@windrose/ip'
import type { Position, Problem } from '@windrose/text'
import { type Compilation, isKnownEntry, reportError, reportFinding } from '../compilation.ts'
import type { Site } from '../configuration.ts'
import { type Hint, hintFields, suggest } from '../problems/hint.ts'
import type { Vantage } from '../process/health-configuration.ts'
import { issueMessage, schemaFindings } from '../schema/findings.ts'
import { type NetworkSettings, networkFileSchema } from '../schema/geo.ts'
import { relativeFile } from '../values/relative-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { readList } from '../yaml/read-document.ts'
import { type DocumentFinding, positionOf, problemAt, type SourceDocument } from '../yaml/source-document.ts'
import { embeddingProblem } from './embedding-prefix.ts'
import { listsSites, networksOfTable, readTableFile, reportLines } from './read-network-csv.ts'

/** The networks of the configuration, then those of the files that it names, then the private ones of geofeeds. */
export function compileNetworks(
  compilation: Compilation,
  sites: readonly Site[],
  vantages: readonly Vantage[],
  databases: readonly Database[] = [],
): MapRule[] {
  const { services, geo } = compilation.settings
  const longestTtl = Object.values(services).reduce((max, { ttl }) => Math.max(max, ttl.max), 0)
  const known: Known = {
    sites,
    vantages,
    longestTtlMs: longestTtl * 1000,
    rules: [],
    seen: new Map(),
    orders: new Map(),
    pack: addressPacker(),
  }
  const here = geo.networks.filter((entry) => typeof entry !== 'string').length
  if (here >= MANY) {
    const message = `${here} networks in this file make every check and reload slow`
    const hint = 'move them to a file of their own: networks: [networks.yaml]'
    const path = ['geo', 'networks']
    reportFinding(compilation, { severity: 'warning', path, message, hint })
  }
  geo.networks.forEach((entry, i) => {
    const path = ['geo', 'networks', i]
    if (typeof entry === 'string') addFile(compilation, known, entry, path)
    else addRule(compilation, known, inDocument(compilation.document, path, entry))
  })
  geo.databases?.forEach((name, i) => {
    if (listsSites(compilation, name)) addFile(compilation, known, name, ['geo', 'databases', i])
  })
  for (const { path, privateRows = [] } of databases) {
    const rows = privateRows.filter(({ prefix }) => !known.seen.has(formatPrefix(readPrefix(prefix)!.prefix)))
    if (rows.length > 0) addRows(compilation, known, path, rows)
  }
  return known.rules
}

/** This many networks take about a second as YAML, and stay in memory with all their positions. */
const MANY = 10_000

interface Known {
  readonly sites: readonly Site[]
  readonly vantages: readonly Vantage[]
  /** Over all services. */
  readonly longestTtlMs: number
  readonly rules: MapRule[]
  /** Where each prefix is first listed. */
  readonly seen: Map<string, Position>
  /** Rules with the same sites share one list. */
  readonly orders: Map<string, Pick<MapRule, 'sites' | 'at'>>
  readonly pack: (address: Address) => Address
}

/** Copies addresses into common buffers: a buffer each takes more memory than the rest of a rule, in every thread that gets it. */
function addressPacker(): (address: Address) => Address {
  let octets = new Uint8Array(0)
  let end = 0
  return (address) => {
    if (end + address.length > octets.length) {
      octets = new Uint8Array(PACK_OCTETS)
      end = 0
    }
    octets.set(address, end)
    end += address.length
    return octets.subarray(end - address.length, end)
  }
}

const PACK_OCTETS = 4096

interface FoundNetwork {
  readonly entry: NetworkSettings
  /** Of the prefix. */
  readonly position: Position
  /** Gives a finding in the entry its position. */
  readonly problem: (finding: DocumentFinding) => Problem
}

/** `skipped` entries of the list were in earlier slices. */
function inDocument(document: SourceDocument, path: DocumentPath, entry: NetworkSettings, skipped = 0): FoundNetwork {
  return {
    entry,
    position: positionOf(document, [...path, 'prefix'], 'value'),
    problem: (finding) => problemInSlice(document, { ...finding, path: [...path, ...finding.path] }, skipped),
  }
}

/** The message counts entries from the start of the file. */
function problemInSlice(slice: SourceDocument, finding: DocumentFinding, skipped: number): Problem {
  const { path, at = { path, part: 'value' } } = finding
  const [index] = path
  return problemAt(slice, { ...finding, at, path: typeof index === 'number' ? path.with(0, index + skipped) : path })
}

function addFile(compilation: Compilation, known: Known, name: string, path: DocumentPath): void {
  const rows = readTableFile(compilation, name)
  if (rows === undefined) {
    for (const found of readNetworkFile(compilation, name, path)) addRule(compilation, known, found)
    return
  }
  const file = relativeFile(compilation.document.source.file, name)
  if (Array.isArray(rows)) addRows(compilation, known, file, rows)
  else reportLines(compilation, 'error', file, [rows])
}

function addRows(compilation: Compilation, known: Known, file: string, rows: readonly NetworkRow[]): void {
  for (const { line, entry } of networksOfTable(compilation, { file, rows, sites: known.sites })) {
    const position = { file, line, column: 1 }
    const problem = ({ severity, message, hint }: DocumentFinding): Problem => ({
      severity,
      position,
      message,
      ...hintFields(hint),
    })
    addRule(compilation, known, { entry, position, problem })
  }
}

function addRule(compilation: Compilation, known: Known, found: FoundNetwork): void {
  const { sites, vantages, rules, seen, orders } = known
  const { entry } = found
  const note = (severity: 'error' | 'warning', path: DocumentPath, message: string, hint?: Hint): void => {
    compilation.problems.push(found.problem({ severity, path, message, hint }))
  }
  const indexes = entry.sites.flatMap((name, i) => {
    const index = sites.findIndex((site) => site.name === name)
    if (index !== -1 || isKnownEntry(compilation, 'sites', name)) return [index]
    const hint = suggest(name, () => sites.map((site) => site.name))
    note('error', ['sites', i], `there is no site "${name}"`, hint)
    return []
  })
  const view = vantages.findIndex(({ name }) => name === entry.vantage) + 1
  if (entry.vantage !== undefined && view === 0 && !compilation.leftOut.has('health')) {
    const names = vantages.map(({ name }) => name)
    const hint = suggest(entry.vantage, () => names, 'give it an entry in "health.vantages"')
    note('error', ['vantage'], `there is no vantage "${entry.vantage}"`, hint)
  }
  const read = readPrefix(entry.prefix)
  if (read === undefined) {
    note('error', ['prefix'], `"${entry.prefix}" is not a prefix`, 'for example 10.20.0.0/16 or "2001:db8::/32"')
    return
  }
  const text = formatPrefix(read.prefix)
  if (read.hostBitsSet) {
    note('warning', ['prefix'], `${entry.prefix} has bits set beyond its length: taken as ${text}`)
  }
  const problem = embeddingProblem(read.prefix)
  if (problem !== undefined) note('error', ['prefix'], problem.message, problem.hint)
  const before = seen.get(text)
  if (before === undefined) seen.set(text, found.position)
  else {
    const { file, line, column } = before
    note('error', ['prefix'], `${text} is listed twice`, `first at ${file}:${line}:${column}`)
  }
  const order = indexes.join()
  if (!orders.has(order)) {
    const { latitude, longitude } =
      indexes.map((index) => sites[index]).find((site) => site?.latitude !== undefined) ?? {}
    const isPlaced = latitude !== undefined && longitude !== undefined
    orders.set(order, { sites: indexes, ...(isPlaced && { at: { latitude, longitude } }) })
  }
  rules.push({
    prefix: { address: known.pack(read.prefix.address), length: read.prefix.length },
    ...orders.get(order)!,
    ...(view === 0 ? {} : { view }),
    comment: entry.comment ?? '',
    ...(entry.until === undefined ? {} : { until: entry.until, endsSoonFrom: entry.until - known.longestTtlMs }),
  })
}

function* readNetworkFile(compilation: Compilation, name: string, path: DocumentPath): Generator<FoundNetwork> {
  const read = compilation.reader.read(relativeFile(compilation.document.source.file, name))
  if ('problem' in read) {
    reportError(compilation, path, read.problem, /\/\d+$/.test(name) ? PREFIX_HINT : undefined)
    return
  }
  if (read.text === '') {
    const hint = 'write it again; if it is meant to have no networks, write []'
    reportFinding(compilation, { severity: 'warning', path, message: `${name} is empty`, hint })
  }
  let skipped = 0
  for (const { document, problems } of readList(read.file, read.text)) {
    for (const problem of problems) compilation.problems.push(problem)
    if (document === undefined) return
    const { data = [], error } = networkFileSchema.safeParse(document.value ?? [], { error: issueMessage })
    for (const finding of schemaFindings(error?.issues ?? [], networkFileSchema, document)) {
      compilation.problems.push(problemInSlice(document, finding, skipped))
    }
    for (const [i, entry] of data.entries()) yield inDocument(document, [i], entry, skipped)
    if (Array.isArray(document.value)) skipped += document.value.length
  }
}

const PREFIX_HINT = 'for a prefix write { prefix: PREFIX, sites: [SITE] }'
