import { type Alias, Document, isMap, type Node, Pair, YAMLMap } from 'yaml'
import type { Compilation } from './compilation.ts'
import { settingOwner } from './owners.ts'
import { relativeFile } from './values/relative-file.ts'
import { keyText } from './yaml/mapping-pairs.ts'
import { type ReadDocument, readSettingsText } from './yaml/read-document.ts'
import { type DocumentFinding, positionOf, problemAt, type SourceDocument } from './yaml/source-document.ts'
import type { SourceText } from './yaml/source-text.ts'

/** Sections whose keys are names chosen by people: only these can be split over files. */
export const NAMED_SECTIONS: ReadonlySet<string> = new Set(['sites', 'checks', 'services', 'zones'])

type Mapping = Readonly<Record<string, unknown>>

/**
 * Adds the files of `include` to the document: their sites, checks, services and zones follow those of the main file. Every value
 * keeps its position in its own file. A name that is given twice is an error. `only` is the one included file, if the
 * caller has parsed it already.
 */
export function includeParts(
  document: SourceDocument,
  { reader, problems }: Pick<Compilation, 'reader' | 'problems'>,
  only?: ReadDocument,
): SourceDocument {
  const { include } = (document.value ?? {}) as { readonly include?: unknown }
  // The schema refuses other values.
  const patterns = [include].flat().filter((pattern): pattern is string => typeof pattern === 'string')
  if (patterns.length === 0) return document
  const yaml = Object.assign(new Document(), { contents: copyTop(document.yaml.contents, 2) })
  const joined: Joined = {
    main: { ...document, yaml, pairs: new WeakMap() },
    sections: new Map(),
    sources: new Map(),
    targets: new Map(document.targets),
  }
  for (const [i, pattern] of patterns.entries()) {
    const files = reader.list(relativeFile(document.source.file, pattern))
    const path = Array.isArray(include) ? ['include', i] : ['include']
    const report = (finding: Omit<DocumentFinding, 'path'>): void =>
      void problems.push(problemAt(document, { ...finding, path }))
    if ('problem' in files) {
      report({ severity: 'error', message: files.problem })
      continue
    }
    if (files.length === 0) report({ severity: 'warning', message: `no file is named ${pattern}` })
    for (const file of files) {
      const read = reader.read(file)
      if ('problem' in read) {
        report({ severity: 'error', message: read.problem })
        continue
      }
      const { document: part, problems: faults } = only ?? readSettingsText(file, read.text)
      for (const fault of faults) problems.push(fault)
      if (part !== undefined) join(joined, part, problems)
    }
  }
  if (joined.sections.size === 0) return document
  const value = { ...(document.value as Mapping) }
  for (const [name, { mappings }] of joined.sections) {
    // The last file first: the revision depends on the order of these keys.
    value[name] = mappings.reduceRight((all, mapping) => Object.assign(all, mapping), Object.create(null))
  }
  return { ...document, yaml, value, sources: joined.sources, targets: joined.targets, pairs: new WeakMap() }
}

/** A copy of so many levels of mappings, to which entries can be added: other readers of the same text have the same nodes. */
function copyTop(node: unknown, levels: number): unknown {
  if (!isMap(node) || levels === 0) return node
  const items = node.items.map(({ key, value }) => new Pair(key, copyTop(value, levels - 1)))
  return Object.assign(new YAMLMap(), { items, range: node.range })
}

/** The files so far. Adding one costs only the time of its own entries. */
interface Joined {
  readonly main: SourceDocument
  readonly sections: Map<string, Section>
  readonly sources: Map<string, SourceText>
  readonly targets: Map<Alias, Node>
}

interface Section {
  /** The section's value in each file. */
  readonly mappings: Mapping[]
  /** The file that has each name first. */
  readonly owners: Map<string, SourceDocument>
}

function join(joined: Joined, part: SourceDocument, problems: Compilation['problems']): void {
  const refuse = (finding: Omit<DocumentFinding, 'severity'>): void =>
    void problems.push(problemAt(part, { severity: 'error', ...finding }))
  const { contents } = part.yaml
  const root = joined.main.yaml.contents
  // A file with only comments counts as empty.
  if ((part.value ?? null) === null) return
  if (!isMap(contents) || !isMap(root)) {
    refuse({ path: [], message: 'expected a mapping (KEY: VALUE)' })
    return
  }
  for (const pair of contents.items) {
    const name = keyText(pair)
    const entries = (part.value as Mapping)[name] ?? null
    // As in windrose.yaml, `x-` keys may have any content, and a section may be empty.
    if (name.startsWith('x-') || entries === null) continue
    if (!NAMED_SECTIONS.has(name)) {
      const more =
        settingOwner([name]) === 'machine' ? '' : ', unless it lies beside the main file and has all fleet settings'
      const hint = `put it into the main file; an included file has ${[...NAMED_SECTIONS].join(', ')}${more}`
      const at = { path: [name], part: 'key' } as const
      refuse({ path: [name], at, message: 'cannot be in an included file', hint })
      continue
    }
    if (!isMap(pair.value)) {
      refuse({ path: [name], message: 'expected a mapping (NAME: VALUE)' })
      continue
    }
    const section = sectionOf(joined, name)
    const added = pair.value.items.filter((entry) => {
      const path = [name, keyText(entry)]
      const owner = section.owners.get(path[1]!)
      if (owner === undefined) return true
      const { file, line, column } = positionOf(owner, path, 'key')
      const hint = `first at ${file}:${line}:${column}`
      refuse({ path, at: { path, part: 'key' }, message: 'defined twice', hint })
      return false
    })
    for (const entry of added) joined.sources.set(`${name}/${keyText(entry)}`, part.source)
    addMapping(section, entries as Mapping, part)
    const target = root.items.find((pair) => keyText(pair) === name)
    if (isMap(target?.value)) for (const entry of added) target.value.items.push(entry)
    else {
      joined.sources.set(name, part.source)
      if (target === undefined) root.items.push(new Pair(pair.key, copyTop(pair.value, 1)))
      else target.value = copyTop(pair.value, 1)
    }
  }
  for (const [alias, node] of part.targets) joined.targets.set(alias, node)
}

function sectionOf({ main, sections }: Joined, name: string): Section {
  let section = sections.get(name)
  if (section === undefined) {
    section = { mappings: [], owners: new Map() }
    addMapping(section, ((main.value as Mapping)[name] ?? {}) as Mapping, main)
    sections.set(name, section)
  }
  return section
}

function addMapping({ mappings, owners }: Section, mapping: Mapping, owner: SourceDocument): void {
  mappings.push(mapping)
  for (const key of Object.keys(mapping)) if (!owners.has(key)) owners.set(key, owner)
}
