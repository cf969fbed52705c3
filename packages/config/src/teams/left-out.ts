import type { Position, Problem } from '@windrose/text'
import { problemFacts } from '../problems/problem-facts.ts'
import { type DocumentPath, formatPath } from '../yaml/document-path.ts'
import { positionOf } from '../yaml/source-document.ts'
import type { ReadTeam } from './read-team.ts'
import { readTeamFileName, TEAM_FILE } from './team-files.ts'

/** The entries of an overruled team's files that are not served, each with the error that it had. */
export class LeftOutEntries {
  readonly entries: Map<string, Problem> = new Map()
  readonly #read: ReadTeam

  constructor(read: ReadTeam) {
    this.#read = read
  }

  /** Leaves out the entry that has this error. False if that is out already. */
  add(problem: Problem): boolean {
    const entry = this.#entryOf(problem)
    if (this.entries.has(entry)) return false
    this.entries.set(entry, problem)
    return true
  }

  /** For an error that no single entry explains. */
  addAll(problem: Problem): void {
    this.entries.set(ALL, problem)
  }

  /** Whether the error is one of an entry that is out. */
  explains(problem: Problem): boolean {
    return this.entries.has(ALL) || this.entries.has(this.#entryOf(problem))
  }

  /** Whether the entry at a path of the team's file is served. */
  keeps(path: DocumentPath): boolean {
    return !this.entries.has(ALL) && path.every((_, i) => !this.entries.has(formatPath(path.slice(0, i + 1))))
  }

  /** The team without its checks, services, zones and records that are out. Other entries keep their positions: ask `keeps`. */
  filter(read: ReadTeam): ReadTeam {
    const { settings } = read
    const kept = <Value>(section: string, entries: Readonly<Record<string, Value>>): Record<string, Value> =>
      Object.fromEntries(Object.entries(entries).filter(([key]) => this.keeps([section, key])))
    const records = [...read.records].flatMap(([zone, all]) =>
      this.keeps(['zones', zone, 'records'])
        ? [[zone, all.filter(({ position }) => !this.entries.has(formatLine(position)))] as const]
        : [],
    )
    const sections = {
      checks: kept('checks', settings.checks),
      services: kept('services', settings.services),
      zones: kept('zones', settings.zones),
    }
    return { ...read, settings: { ...settings, ...sections }, records: new Map(records) }
  }

  #entryOf(problem: Problem): string {
    const { position } = problem
    if (readTeamFileName(position.file)?.path !== TEAM_FILE) return formatLine(position)
    // The position of a merged value is that of its anchor, which may be in another entry.
    const [section, name] = problemFacts(problem).entry?.path ?? []
    if ((section === 'services' || section === 'checks') && name !== undefined) return formatPath([section, name])
    const isBefore = ({ line, column }: Position): boolean => (line - position.line || column - position.column) <= 0
    const [last] = listEntries(this.#read)
      .map((path) => ({ path, ...positionOf(this.#read.document, path, 'key') }))
      .filter(isBefore)
      .sort((a, b) => b.line - a.line || b.column - a.column)
    return last === undefined ? ALL : formatPath(last.path)
  }
}

const ALL = 'all files'

function formatLine({ file, line }: Position): string {
  return `${readTeamFileName(file)?.path}:${line}`
}

function listEntries({ settings: { checks, services, guarantees = [], zones } }: ReadTeam): readonly DocumentPath[] {
  return [
    ...Object.keys(checks).map((name) => ['checks', name]),
    ...Object.keys(services).map((name) => ['services', name]),
    ...guarantees.map((_, i) => ['guarantees', i]),
    ...Object.entries(zones).flatMap(([zone, { steer, templates = {}, acme, records }]) => [
      ['zones', zone],
      ...Object.keys(steer).map((name) => ['zones', zone, 'steer', name]),
      ...Object.keys(templates).map((name) => ['zones', zone, 'templates', name]),
      ...acme.map((_, i) => ['zones', zone, 'acme', i]),
      ...(records === undefined ? [] : [['zones', zone, 'records']]),
    ]),
  ]
}
