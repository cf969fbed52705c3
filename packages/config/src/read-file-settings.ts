import { dirname, resolve } from 'node:path'
import type { Problem } from '@windrose/text'
import type { Compilation } from './compilation.ts'
import { includeParts, NAMED_SECTIONS } from './include-parts.ts'
import { fleetPathsIn, joinSettings, machinePathsIn, settingOwner } from './owners.ts'
import { type ReadShape, readShape } from './read-settings.ts'
import { configurationSchema, type Settings } from './schema/settings.ts'
import { relativeFile } from './values/relative-file.ts'
import type { DocumentPath } from './yaml/document-path.ts'
import { type ReadDocument, readSettingsText } from './yaml/read-document.ts'
import { problemAt, type SourceDocument, valueAt } from './yaml/source-document.ts'

/** What a main file and its included files contain. */
export interface FileSettings extends Pick<Compilation, 'file' | 'document' | 'settings' | 'leftOut'> {
  /** The file beside it that has all fleet settings, if the main file has none but the `include` of that file. */
  readonly fleetFile?: string | undefined
}

type Reading = Pick<Compilation, 'reader' | 'problems'>

/** Reads a main file with its included files, and checks their shape. Undefined if the problems leave too little to go on with. */
export function readFileSettings(file: string, reading: Reading): FileSettings | undefined {
  const { reader, problems } = reading
  const read = reader.read(file)
  if ('problem' in read) {
    problems.push({ severity: 'error', position: { file, line: 1, column: 1 }, message: read.problem })
    return undefined
  }
  const { document: main, problems: syntaxProblems } = readSettingsText(file, read.text)
  for (const problem of syntaxProblems) problems.push(problem)
  if (main === undefined) return undefined
  const fleetFile = findFleetFile(main)
  const fleet = fleetFile === undefined ? undefined : readIncluded(fleetFile, reading)
  if (fleet?.document === undefined || hasOnlyNamedSections(fleet.document)) {
    const whole = checkShape(includeParts(main, reading, fleet), problems)
    return whole && { ...whole, fleetFile }
  }
  for (const problem of fleet.problems) problems.push(problem)
  const ofMachine = checkShape(main, problems)
  const ofFleet = checkShape(includeParts(fleet.document, reading), problems)
  if (ofMachine === undefined || ofFleet === undefined) return undefined
  const message = 'a machine setting cannot be in an included file'
  for (const path of machinePathsIn(ofFleet.document.value)) {
    const at = { path, part: 'key' } as const
    problems.push(problemAt(ofFleet.document, { severity: 'error', path, at, message, hint: `move it to ${file}` }))
  }
  return {
    ...joinFiles(ofFleet, ofMachine),
    file,
    fleetFile,
    leftOut: new Set([...ofMachine.leftOut, ...ofFleet.leftOut]),
  }
}

/** The fleet settings of `fleet` with the machine settings of `machine`. Every value keeps its position in its own file. */
export function joinFiles(fleet: FileSettings, machine: FileSettings): FileSettings {
  const elsewhere = (path: DocumentPath): SourceDocument | undefined =>
    settingOwner(path) === 'machine' ? (machine.document.elsewhere?.(path) ?? machine.document) : undefined
  const value = joinSettings(fleet.document.value, machine.document.value)
  return {
    ...fleet,
    document: { ...fleet.document, value, elsewhere },
    settings: joinSettings(fleet.settings, machine.settings),
  }
}

/** The one file that `main` includes, if it lies beside `main` and nothing else has fleet settings. */
function findFleetFile(main: SourceDocument): string | undefined {
  const [name, ...more] = [valueAt(main, ['include'])].flat()
  if (typeof name !== 'string' || name.includes('*') || more.length > 0) return undefined
  const own = main.source.file
  const file = relativeFile(main.source.file, name)
  const isBeside = dirname(resolve(file)) === dirname(resolve(own)) && resolve(file) !== resolve(own)
  return isBeside && fleetPathsIn(main.value).length === 0 ? file : undefined
}

function readIncluded(file: string, { reader }: Reading): ReadDocument | undefined {
  // Like every included file, it counts for the revision by its settings and not by its text.
  reader.list(file)
  const read = reader.read(file)
  return 'problem' in read ? undefined : readSettingsText(file, read.text)
}

/** Such a file is joined like any included one. */
function hasOnlyNamedSections({ value }: SourceDocument): boolean {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return true
  return Object.entries(value).every(
    ([key, section]) => section === null || key.startsWith('x-') || NAMED_SECTIONS.has(key),
  )
}

/** By the value of a document, which all readings of one text share. */
const SHAPES = new WeakMap<object, ReadShape<Settings>>()

function checkShape(document: SourceDocument, problems: Problem[]): FileSettings | undefined {
  const shape = SHAPES.get(document.value as object) ?? readShape(document, configurationSchema)
  const { settings, findings, leftOut } = shape
  if (findings.length === 0) SHAPES.set(document.value as object, shape)
  for (const finding of findings) problems.push(problemAt(document, finding))
  return settings && { file: document.source.file, document, settings, leftOut }
}
