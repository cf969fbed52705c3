import { type Name, readName } from '@windrose/dns'
import type { Service } from '@windrose/steering'
import type { Position, Problem } from '@windrose/text'
import type { SteeredName } from '@windrose/zone'
import { type Compilation, reportError } from '../compilation.ts'
import type { SteerFile } from '../configuration.ts'
import type { FileReader } from '../files/file-reader.ts'
import { hintFields } from '../problems/hint.ts'
import { asMistake } from '../problems/problem-facts.ts'
import type { ZoneSettings } from '../schema/zone.ts'
import { asciiName } from '../values/ascii-host.ts'
import { findNameSlip } from '../values/name-slips.ts'
import { relativeFile } from '../values/relative-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { sourceTextAt } from '../yaml/source-document.ts'
import { steeringBy } from './compile-steered.ts'
import { readSteerFile } from './read-steer-file.ts'

/** A file that is something else has a problem in every line. */
const PROBLEMS_MAX = 100

/** The names in the `steer_file` of a zone, with the path of that key. `byName` has all services. */
export function compileSteerFile(
  compilation: Compilation,
  zone: { readonly path: DocumentPath; readonly apex: Name; readonly settings: ZoneSettings },
  byName: ReadonlyMap<string, Service>,
): (SteeredName & { readonly path: DocumentPath })[] {
  const { apex } = zone
  const path = [...zone.path, 'steer_file']
  const read = openSteerFile(compilation, zone.path, zone.settings)
  if (read === undefined) return []
  if ('problem' in read) {
    reportError(compilation, path, read.problem, 'the path is relative to this file')
    return []
  }
  const { file, text } = read
  const steered: (SteeredName & { readonly path: DocumentPath })[] = []
  const counts = { error: 0, warning: 0 }
  const report = (problem: Problem): void => {
    if (++counts[problem.severity] <= PROBLEMS_MAX) compilation.problems.push(problem)
  }
  for (const entry of readSteerFile(file, text)) {
    if (counts.error === PROBLEMS_MAX) {
      reportError(compilation, path, `stopped reading after ${PROBLEMS_MAX} errors`, 'correct them and check again')
      break
    }
    if ('message' in entry) {
      report(entry)
      continue
    }
    const position: Position = { file, line: entry.line, column: entry.nameColumn }
    const owner = readName(asciiName(entry.name), apex)
    if ('problem' in owner) {
      report({ severity: 'error', position, message: `not a name: ${owner.problem}` })
      continue
    }
    const { problem, ...steering } = steeringBy(compilation, byName, entry.service)
    if (problem !== undefined)
      report({
        severity: 'error',
        position: { ...position, column: entry.serviceColumn },
        message: problem.message,
        ...hintFields(problem.hint),
      })
    const slip = findNameSlip({ text: entry.name, name: owner, apex })
    if (slip !== undefined) report(asMistake({ severity: 'warning', position, ...slip }))
    steered.push({ owner, ...steering, position, path })
  }
  // No error: a server must start with it. The reloader refuses it if names would be lost.
  if (steered.length === 0 && counts.error === 0) {
    const hint = 'a server that has names from this file refuses it: write the file again, or remove "steer_file"'
    report({ severity: 'warning', position: { file, line: 1, column: 1 }, message: 'the file has no names', hint })
  }
  return steered
}

/** The `steer_file` of each zone that has one. Reports nothing. */
export function listSteerFiles(compilation: Compilation): SteerFile[] {
  return Object.entries(compilation.settings.zones).flatMap(([zone, settings]) => {
    const read = openSteerFile(compilation, ['zones', zone], settings)
    if (read === undefined || 'problem' in read) return []
    return { zone, name: settings.steer_file!, isEmpty: readSteerFile(read.file, read.text).next().done === true }
  })
}

/** What `steer` and `steer_file` of all zones refer to, in order: `web`, `web/fra`. Reports nothing. */
export function steeredServices(compilation: Compilation): ReadonlySet<string> {
  const references = new Set<string>()
  for (const [apex, settings] of Object.entries(compilation.settings.zones)) {
    for (const reference of Object.values(settings.steer)) references.add(reference)
    for (const [, reference] of listSteerFileEntries(compilation, apex, settings)) references.add(reference)
  }
  return references
}

/** The valid lines of a zone's `steer_file`, as they are written. Reports nothing. */
export function listSteerFileEntries(
  compilation: Compilation,
  zone: string,
  settings: ZoneSettings,
): readonly (readonly [name: string, service: string])[] {
  const read = openSteerFile(compilation, ['zones', zone], settings)
  if (read === undefined || 'problem' in read) return []
  return [...readSteerFile(read.file, read.text)].flatMap((entry) =>
    'service' in entry ? [[entry.name, entry.service] as const] : [],
  )
}

function openSteerFile(
  { reader, document }: Compilation,
  path: DocumentPath,
  { steer_file: name }: ZoneSettings,
): ReturnType<FileReader['read']> | undefined {
  return name === undefined ? undefined : reader.read(relativeFile(sourceTextAt(document, path).file, name))
}
