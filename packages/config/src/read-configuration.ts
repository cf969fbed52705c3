import { resolve } from 'node:path'
import type { Problem } from '@windrose/dns'
import type { Compilation, ConfigurationOptions } from './compilation.ts'
import { compileConfiguration } from './compile-configuration.ts'
import type { Configuration } from './configuration.ts'
import { createFileReader, type FileContents, type FileReader, type Sandbox } from './file-reader.ts'
import { hideForeignText } from './hide-foreign-text.ts'
import { includeParts } from './include-parts.ts'
import { withMachineSettings } from './machine-settings.ts'
import { readDocument } from './read-document.ts'
import { readSettings } from './read-settings.ts'
import { problemAt } from './source-document.ts'
import { lineAt, type SourceText, sourceText } from './source-text.ts'
import { withTodaysKeys } from './with-todays-keys.ts'

/** The configuration, if it has no errors, and all problems including warnings. */
export interface ReadConfiguration {
  readonly configuration?: Configuration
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
 * Files in `contents` are not read from the disk.
 */
export async function readConfiguration(
  file: string,
  options: ConfigurationOptions & {
    readonly contents?: FileContents | undefined
    readonly sandbox?: Sandbox | undefined
  } = {},
): Promise<ReadConfiguration> {
  const reader = createFileReader(undefined, options.contents, options.sandbox)
  const problems: Problem[] = []
  const configuration = compileFile(file, options, { reader, problems })
  const quoted = withSourceLines(problems, reader)
  const sorted = sortProblems(reader.sandbox === undefined ? hideForeignText(quoted, file) : quoted, reader)
  const isRefused = configuration === undefined || problems.some(({ severity }) => severity === 'error')
  return { ...(isRefused ? {} : { configuration }), contents: reader.contents(), problems: sorted }
}

function compileFile(
  file: string,
  options: ConfigurationOptions,
  { reader, problems }: Pick<Compilation, 'reader' | 'problems'>,
): Configuration | undefined {
  const read = reader.read(file)
  if ('problem' in read) {
    problems.push({ severity: 'error', position: { file, line: 1, column: 1 }, message: read.problem })
    return undefined
  }
  const { document: main, problems: syntaxProblems } = readDocument(file, read.text)
  problems.push(...syntaxProblems)
  if (main === undefined) return undefined
  const document = withTodaysKeys(includeParts(main, { reader, problems }), problems)
  const { settings, findings, leftOut } = readSettings(document)
  for (const finding of findings) problems.push(problemAt(document, finding))
  if (settings === undefined) return undefined
  const own = withMachineSettings(settings, options.env ?? process.env, problems)
  return compileConfiguration({ document, settings: own, leftOut, reader, problems }, options)
}

/** Adds the source line to problems of zones: zones are built from values and know only the position. */
function withSourceLines(problems: readonly Problem[], reader: FileReader): Problem[] {
  const sources = new Map<string, SourceText>()
  return problems.map((problem) => {
    const { file, line } = problem.position
    const text = problem.sourceLine === undefined ? reader.known(file) : undefined
    if (text === undefined) return problem
    const source = sources.get(file) ?? sourceText(file, text)
    sources.set(file, source)
    return { ...problem, sourceLine: lineAt(source, line) }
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
