import { mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { problemFacts, readConfiguration } from '@windrose/config'
import { formatName, nameKey } from '@windrose/dns'
import type { Problem } from '@windrose/text'
import { formatFirst } from '@windrose/text'
import {
  type Draft,
  section,
  ValueWithOrigin,
  valueKey,
  type YamlSection,
  type YamlValue,
  type ZoneFile,
} from './draft.ts'
import type { ImportFinding } from './finding.ts'
import { formatConfiguration, pathAt } from './format-configuration.ts'
import { quoteRecord } from './master-file.ts'
import type { Piece } from './piece.ts'
import { findProviderService } from './providers/provider-services.ts'

/** A file of the new configuration. Its path is relative to windrose.yaml. */
export interface ImportedFile {
  readonly path: string
  readonly text: string
}

/** The result of an import. Without files there was nothing to import, and the findings state why. */
export interface ImportResult {
  readonly files: readonly ImportedFile[]
  /** The findings, in the order of the source files, and by line within a file. */
  readonly findings: readonly ImportFinding[]
  /** The number of entries in each section of windrose.yaml. */
  readonly counts: Readonly<Record<'zones' | 'services' | 'checks' | 'sites', number>>
}

/**
 * Returns the files of a draft, windrose.yaml first. Checks them like `windrose check`, and removes and reports refused entries
 * until nothing is refused.
 */
export async function finishDraft(draft: Draft, from: string): Promise<ImportResult> {
  if (draft.zones.size === 0 && draft.services.size === 0) return resultOf(draft, [])
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'windrose-import-'))
  const folder = temporary.path
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const composed = composeFiles(draft, from)
    const files = [...composed].map(([path, { text }]) => ({ path, text }))
    for (const { path, text } of files) {
      mkdirSync(dirname(join(folder, path)), { recursive: true })
      writeFileSync(join(folder, path), text)
    }
    const { problems } = await readConfiguration(join(folder, 'windrose.yaml'))
    const errors = problems.filter(({ severity }) => severity === 'error')
    const pathOf = ({ position }: Problem): string => position.file.slice(folder.length + 1)
    const pieceOf = (problem: Problem): Piece | undefined =>
      composed.get(pathOf(problem))?.lines[problem.position.line - 1]
    if (errors.length === 0) {
      for (const warning of problems) reportWarning(draft, pieceOf(warning), warning)
      return resultOf(draft, files)
    }
    const positions = new Set<string>()
    // From the end, so that earlier positions stay valid.
    for (const problem of errors.toReversed()) {
      const piece = pieceOf(problem)
      if (piece !== undefined) removePiece(draft, pathOf(problem), piece, problem)
      else if (!positions.has(valueKey(problem.position))) removeEntry(draft, problem, files[0]!.text)
      positions.add(valueKey(problem.position))
    }
  }
  throw new Error('could not produce a valid configuration')
}

/** The most rounds of checking and removing. Each round removes the errors that the last one revealed. Usually there are at most three. */
const ROUNDS_MAX = 50

/**
 * Reports names with several static addresses, which windrose answers in a fixed order. gdnsd, PowerDNS and Route 53 vary the order of
 * static addresses, and zones rely on that to spread their load.
 */
function reportFixedOrder(draft: Draft, { pieces }: ZoneFile): void {
  const addresses = pieces.flatMap(({ record, position }) =>
    record?.type === 'A' || record?.type === 'AAAA' ? { owner: record.owner, type: record.type, position } : [],
  )
  const sets = Map.groupBy(addresses, ({ owner, type }) => `${nameKey(owner)} ${type}`)
  const firsts = [...sets.values()].flatMap((set) => (set.length > 1 ? set[0]! : []))
  if (firsts.length === 0) return
  const names = firsts.map(({ owner, type }) => `${formatName(owner).slice(0, -1)} ${type}`)
  const what = 'windrose answers these static addresses in a fixed order, and does not rotate them'
  const hint = 'if they should share the load, steer the name to a service with "policy: all"'
  draft.toDo(firsts[0]!.position, `${formatFirst(names, 20)}: ${what}`, hint)
}

/** Reports the records that lead to a service which their provider offers only with its DNS. */
function reportProviderServices(draft: Draft, { pieces }: ZoneFile): void {
  for (const { record, text, position } of pieces) {
    if (record === undefined) continue
    const words = text.replace(/;.*/g, '').trim().split(/\s+/)
    const service = findProviderService(
      words.slice(words.findLastIndex((word) => word.toUpperCase() === record.type)).join(' '),
    )
    if (service !== undefined)
      draft.toDo(position, `${formatName(record.owner).slice(0, -1)}: ${service.what}`, service.hint)
  }
}

function resultOf(draft: Draft, files: readonly ImportedFile[]): ImportResult {
  for (const zone of draft.zoneFiles.values()) {
    reportFixedOrder(draft, zone)
    reportProviderServices(draft, zone)
  }
  const { zones, services, checks, sites } = draft
  const counts = { zones: zones.size, services: services.size, checks: checks.size, sites: sites.size }
  return { files, findings: sortFindings(draft.findings), counts }
}

interface ComposedFile {
  readonly text: string
  /** For a master file: the source of each line. */
  readonly lines: readonly (Piece | undefined)[]
}

function composeFiles(draft: Draft, from: string): Map<string, ComposedFile> {
  removeUnused(draft)
  const text = formatConfiguration(sectionsOf(draft), `Made by "windrose import" from ${from}.`)
  const files = new Map<string, ComposedFile>([['windrose.yaml', { text, lines: [] }]])
  for (const [path, zone] of draft.zoneFiles) files.set(path, composeZone(draft, zone))
  for (const [name, script] of draft.scripts) files.set(`local/${name}`, { text: script, lines: [] })
  return files
}

function sectionsOf({ listen, geo, sites, checks, services, zones, server, scripts }: Draft): YamlSection {
  const health = scripts.size === 0 ? new Map() : section({ local_dir: 'local' })
  const sections: YamlSection = new Map(Object.entries({ listen, geo, sites, checks, services, zones, health, server }))
  for (const [name, value] of sections) if (isEmpty(value)) sections.delete(name)
  return sections
}

function isEmpty(value: YamlValue): boolean {
  return ['[]', '{}'].includes(valueKey(value))
}

/** Removes sites and checks that no service uses, and master files without a zone. */
function removeUnused({ sites, checks, services, zones, zoneFiles }: Draft): void {
  const used = valueKey([[...services.values()], [...zones.values()]])
  for (const entries of [sites, checks, zoneFiles]) {
    for (const name of [...entries.keys()]) if (!used.includes(JSON.stringify(name))) entries.delete(name)
  }
}

/**
 * Composes a master file. Adds the SOA and NS records that some sources leave to a provider. If a record has lost the line above it, from
 * which it had its owner, the owner is written out.
 */
function composeZone(draft: Draft, { apex, position, header, pieces }: ZoneFile): ComposedFile {
  const find = (type: string): Piece | undefined =>
    pieces.find(({ record }) => record?.type === type && formatName(record.owner).toLowerCase() === apex.toLowerCase())
  const first = pieces.find((piece) => /^[^\s;]/m.test(piece.text))?.text ?? ''
  // No header if the file already begins with the same directive.
  let text = first.startsWith(header.split(' ')[0]!) && first.startsWith('$') ? '' : header
  const [, server = NOBODY] = /\sNS\s+(\S+)/i.exec(find('NS')?.text ?? '') ?? []
  if (find('SOA') === undefined) text += `${apex} 3600 SOA ${server} hostmaster.${apex} 1 7200 900 1209600 60\n`
  if (find('NS') === undefined) {
    text += `${apex} 3600 NS ${NOBODY}\n`
    draft.toDo(
      position,
      `${apex} has no NS records`,
      `replace ${NOBODY} in the master file by the names of your servers`,
    )
  }
  const lines: (Piece | undefined)[] = Array.from(text.matchAll(/\n/g), () => undefined)
  const parts = [text]
  // Looking at the end of the whole text would copy it for each piece.
  let end = text
  let owner: unknown
  for (const piece of pieces) {
    const { record } = piece
    const isOrphan = record?.isIndented === true && record.owner !== owner
    const line = isOrphan ? `${formatName(record.owner)} ${piece.text.trimStart()}` : piece.text
    const own = `${piece.above ?? ''}${line}`
    // Removed records leave blank lines behind.
    const spaced = end.endsWith('\n\n\n') ? own.replace(/^\s*\n/, '') : own
    const whole = spaced === '' || spaced.endsWith('\n') ? spaced : `${spaced}\n`
    parts.push(whole)
    end = `${end}${whole}`.slice(-3)
    for (const _ of whole.matchAll(/\n/g)) lines.push(piece)
    owner = record?.owner ?? owner
  }
  return { text: parts.join(''), lines }
}

/** A name that can never exist: RFC 6761 section 6.4. */
const NOBODY = 'ns.invalid.'

/** Reports a warning of `check` as a finding. A record with a warning may not be served, or not as it was meant. */
function reportWarning(draft: Draft, piece: Piece | undefined, { message, hint }: Problem): void {
  if (piece !== undefined) draft.toDo(piece.position, `${quoteRecord(piece.text)}: ${message}`, hint)
}

function removePiece(draft: Draft, path: string, piece: Piece, { message, hint }: Problem): void {
  const file = draft.zoneFiles.get(path)!
  draft.zoneFiles.set(path, { ...file, pieces: file.pieces.filter((other) => other !== piece) })
  draft.leaveOut(piece.position, `${quoteRecord(piece.text)}: ${message}`, hint)
}

/** Removes an entry from windrose.yaml, and parents that become empty. */
function removeEntry(draft: Draft, problem: Problem, text: string): void {
  const { position, message, hint } = problem
  const { entry } = problemFacts(problem)
  const path = pathAt(text, position, entry?.path)
  const containers: (YamlSection | YamlValue[])[] = [sectionsOf(draft)]
  let from = position
  let isExact = false
  for (const key of path) {
    const container = containers.at(-1)!
    const value = container instanceof Map ? container.get(String(key)) : container[Number(key)]
    const own = value instanceof ValueWithOrigin ? value.origin.position : undefined
    isExact = own !== undefined
    from = own ?? from
    containers.push((value instanceof ValueWithOrigin ? value.value : value) as YamlSection | YamlValue[])
  }
  if (path.length < 2) throw new Error(`${message} (${position.line}:${position.column})`)
  for (let depth = path.length - 1; depth > 0; depth--) {
    const container = containers[depth]!
    if (container instanceof Map) container.delete(String(path[depth]))
    else container.splice(Number(path[depth]), 1)
    if (!isEmpty(container)) break
  }
  // The path in the message belongs to the result, not to the source.
  draft.leaveOut(from, isExact ? (entry?.message ?? message) : message, hint)
}

/** Sorts by file in the order of the first finding, then by line and column. */
function sortFindings(findings: readonly ImportFinding[]): ImportFinding[] {
  const files = [...new Set(findings.map(({ position }) => position.file))]
  const rank = ({ file, line, column }: ImportFinding['position']): number[] => [files.indexOf(file), line, column]
  return findings.toSorted((a, b) => {
    const other = rank(b.position)
    return (
      rank(a.position)
        .map((own, i) => own - other[i]!)
        .find((difference) => difference !== 0) ?? 0
    )
  })
}
