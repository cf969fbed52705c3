import { resolve } from 'node:path'
import type { Problem } from '@windrose/dns'
import { BuildCache } from '@windrose/zone'
import type { Compilation, ConfigurationOptions } from './compilation.ts'
import { compileConfiguration } from './compile-configuration.ts'
import type { Configuration } from './configuration.ts'
import type { ConfiguredZone } from './dnssec/sign-zone.ts'
import {
  createFileReader,
  type FileContents,
  type FileReader,
  type KnownFiles,
  type Sandbox,
} from './files/file-reader.ts'
import { hideForeignText } from './problems/hide-foreign-text.ts'
import { withMachineSettings } from './process/machine-settings.ts'
import { readSettings } from './read-settings.ts'
import { withTodaysKeys } from './schema/with-todays-keys.ts'
import { addHosts } from './templates/add-hosts.ts'
import { includeParts } from './yaml/include-parts.ts'
import { readDocument } from './yaml/read-document.ts'
import { problemAt } from './yaml/source-document.ts'
import { lineAt, type SourceText, sourceText } from './yaml/source-text.ts'

/** The configuration, if it has no errors, and all problems including warnings. */
export interface ReadConfiguration {
  readonly configuration?: Configuration
  /** In the order of `configuration.zones`; empty without a configuration. */
  readonly zones: readonly ConfiguredZone[]
  /** For the next reading. */
  readonly knownFiles: KnownFiles
  /** The content of the files when they were read. */
  readonly contents: FileContents
  readonly problems: readonly Problem[]
}

/**
 * Reads windrose.yaml and all files that it names, and compiles it.
 *
 * All problems are listed at once, by file and line. With an error among them there is no configuration: `serve` refuses exactly
 * these errors, and `check` prints them. Never throws.
 *
 * Files in `contents` are not read from the disk. Neither are unchanged `knownFiles`, and zones in `cache` are not compiled again.
 */
export async function readConfiguration(
  file: string,
  options: ConfigurationOptions & {
    readonly contents?: FileContents | undefined
    readonly sandbox?: Sandbox | undefined
    readonly knownFiles?: KnownFiles | undefined
    readonly cache?: BuildCache
  } = {},
): Promise<ReadConfiguration> {
  const reader = createFileReader(undefined, options.contents, options.sandbox, options.knownFiles)
  const problems: Problem[] = []
  const { cache = new BuildCache(), hosts = [] } = options
  const compiled = compileFile(file, options, { reader, problems, cache })
  const quoted = withSourceLines(problems, reader)
  const sorted = sortProblems(reader.sandbox === undefined ? hideForeignText(quoted, file) : quoted, reader)
  const isRefused = compiled === undefined || problems.some(({ severity }) => severity === 'error')
  return {
    ...(isRefused ? { zones: [] } : addHosts(compiled, hosts, cache)),
    knownFiles: reader.knownFiles(),
    contents: reader.contents(),
    problems: sorted,
  }
}

function compileFile(
  file: string,
  options: ConfigurationOptions,
  { reader, problems, cache }: Pick<Compilation, 'reader' | 'problems' | 'cache'>,
): ReturnType<typeof compileConfiguration> | undefined {
  const read = reader.read(file)
  if ('problem' in read) {
    problems.push({ severity: 'error', position: { file, line: 1, column: 1 }, message: read.problem })
    return undefined
  }
  const { document: main, problems: syntaxProblems } = readDocument(file, read.text)
  for (const problem of syntaxProblems) problems.push(problem)
  if (main === undefined) return undefined
  const document = withTodaysKeys(includeParts(main, { reader, problems }), problems)
  const { settings, findings, leftOut } = readSettings(document)
  for (const finding of findings) problems.push(problemAt(document, finding))
  if (settings === undefined) return undefined
  const own = withMachineSettings(settings, options.env ?? process.env, problems)
  return compileConfiguration({ document, settings: own, leftOut, reader, cache, problems }, options)
}

/** Adds the source line to problems of zones: zones are built from values and know only the position. */
function withSourceLines(problems: readonly Problem[], reader: FileReader): Problem[] {
  const sources = new Map<string, SourceText | undefined>()
  return problems.map((problem) => {
    const { file, line } = problem.position
    if (problem.sourceLine !== undefined) return problem
    if (!sources.has(file)) {
      const text = reader.known(file)
      sources.set(file, text === undefined ? undefined : sourceText(file, text))
    }
    const source = sources.get(file)
    return source === undefined ? problem : { ...problem, sourceLine: lineAt(source, line) }
  })
}

/** Sorts by file in the order of reading, then by line and column. */
function sortProblems(problems: readonly Problem[], reader: FileReader): Problem[] {
  const order = new Map(reader.files().map((path, i) => [path, i]))
  const files = new Set(problems.map(({ position }) => position.file))
  const ranks = new Map([...files].map((file) => [file, order.get(resolve(file)) ?? -1]))
  return problems.toSorted(
    ({ position: a }, { position: b }) =>
      ranks.get(a.file)! - ranks.get(b.file)! || a.line - b.line || a.column - b.column,
  )
}
