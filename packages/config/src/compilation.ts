import type { FileRr } from '@windrose/dns'
import type { HeldKeys, TrustChain, ZoneKey } from '@windrose/dnssec'
import type { Problem } from '@windrose/text'
import type { BuildCache } from '@windrose/zone'
import type { FileReader } from './files/file-reader.ts'
import type { Team } from './ownership/team.ts'
import type { Hint } from './problems/hint.ts'
import { asMistake } from './problems/problem-facts.ts'
import type { Settings } from './schema/settings.ts'
import type { DocumentPath } from './yaml/document-path.ts'
import { type DocumentFinding, problemAt, type SourceDocument } from './yaml/source-document.ts'

/** The state that all parts of the compilation share. Only the problems and the secrets grow. */
export interface Compilation {
  /** The main file. */
  readonly file: string
  readonly document: SourceDocument
  readonly settings: Settings
  /** Entries that were left out because their shape is wrong: `sites/fra`. */
  readonly leftOut: ReadonlySet<string>
  readonly reader: FileReader
  /** Has the zones of the compilation before. */
  readonly cache: BuildCache
  readonly problems: Problem[]
  /** Whether fleet settings alone are read away from the servers. Keys and databases that only those have may then be missing. */
  readonly isOffServer?: boolean
  /** Gets a hash of each secret file and key folder that is compiled, by absolute path. The reader does not have them. */
  readonly secrets?: Map<string, string>
  /** What the files of teams bring beside `settings`, which has their other entries. */
  readonly teams?: {
    readonly all: readonly Team[]
    /** By the key of the zone. */
    readonly records: ReadonlyMap<string, readonly FileRr[]>
    /** By position in `settings.guarantees`: whose it is, and its position in that team's file. */
    readonly guarantees: ReadonlyMap<number, { readonly team: string; readonly index: number }>
  }
  /** Keys that are used in place of their folders. */
  readonly knownKeys?: ReadonlyMap<string, readonly ZoneKey[]> | undefined
  /** Gets the keys that are used, whether they were known or read. */
  readonly zoneKeys?: Map<string, readonly ZoneKey[]>
  /** Only at the start of a server. Here and below, a zone is named by its apex in lower case. */
  readonly chains?: ReadonlyMap<string, TrustChain> | undefined
  /** Has the keys that are held already, and gets those that are held because of `chains`. */
  readonly heldKeys?: Map<string, HeldKeys>
}

/** Settings of the command line that replace those of the file. */
export interface ConfigurationOptions {
  /** Replaces `listen`. */
  readonly listen?: readonly string[]
  /** The names that sources list endpoints for. Those that a template allows get a service. */
  readonly hosts?: readonly string[] | undefined
  /** An apex in lower case with its final dot. All other zones are left out, so the result must not be served. */
  readonly onlyZone?: string | undefined
  /** Settings that differ by machine; by default the environment variables of this process. */
  readonly env?: Readonly<Record<string, string | undefined>>
}

/** Reports a problem in the configuration file. */
export function reportFinding(compilation: Compilation, finding: DocumentFinding): void {
  compilation.problems.push(problemAt(compilation.document, finding))
}

/** Reports that something is missing that only servers have, and so was not checked. */
export function reportUnchecked(compilation: Compilation, path: DocumentPath, why: string): void {
  reportFinding(compilation, {
    severity: 'warning',
    path,
    message: `not checked: ${why}`,
    hint: 'the servers check this at "windrose apply"',
  })
}

/** Reports an error at the value of a path. */
export function reportError(compilation: Compilation, path: DocumentPath, message: string, hint?: Hint): void {
  reportFinding(compilation, { severity: 'error', path, message, hint })
}

/** Reports a mistake: an error, except in a configuration that a server has stored. */
export function reportMistake(compilation: Compilation, finding: Omit<DocumentFinding, 'severity'>): void {
  compilation.problems.push(asMistake(problemAt(compilation.document, { ...finding, severity: 'warning' })))
}

/** Reports an error or warning at the key that a path ends with. */
export function reportAtKey(compilation: Compilation, finding: Omit<DocumentFinding, 'at'>): void {
  reportFinding(compilation, { ...finding, at: { path: finding.path, part: 'key' } })
}

/** Reports a finding once, even if several parts of the compilation find it at the same key. */
export function reportOnce(compilation: Compilation, finding: Omit<DocumentFinding, 'at'>): void {
  const problem = problemAt(compilation.document, { ...finding, at: { path: finding.path, part: 'key' } })
  if (!compilation.problems.some((other) => sameProblem(other, problem))) compilation.problems.push(problem)
}

function sameProblem(a: Problem, b: Problem): boolean {
  return a.message === b.message && a.position.line === b.position.line && a.position.column === b.position.column
}

/** Whether a section has an entry with this name, including entries that were left out. */
export function isKnownEntry(
  compilation: Compilation,
  section: 'sites' | 'checks' | 'services',
  name: string,
): boolean {
  return Object.hasOwn(compilation.settings[section], name) || isLeftOut(compilation, section, name)
}

/** Whether an entry, or its whole section, was left out as unreadable: then references to it are not reported. */
export function isLeftOut(compilation: Compilation, section: string, name: string): boolean {
  return compilation.leftOut.has(section) || compilation.leftOut.has(`${section}/${name}`)
}
