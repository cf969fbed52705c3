import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'

export const ROOT: string = resolve(__dirname, '..')

/** The packages whose folders are the features of a server. */
export const FEATURE_PACKAGES = ['sources', 'history', 'monitoring', 'drains', 'changes']
export const SERVER_PACKAGES = ['core', ...FEATURE_PACKAGES, 'server']

/** A source file with its imports: paths for files of its own package, names for other packages. */
export interface SourceFile {
  readonly path: string
  readonly package: string
  readonly text: string
  readonly imports: readonly string[]
  /** Those that are not only for types. */
  readonly valueImports: readonly string[]
}

/** The packages in reading order, as in the workspace file. */
export function packagesInOrder(): string[] {
  const workspace = readFileSync(join(ROOT, 'pnpm-workspace.yaml'), 'utf8')
  return [...workspace.matchAll(/^ {2}- packages\/(\S+)$/gm)].map((match) => match[1]!)
}

/** The TypeScript sources of a package, without tests and their helpers. */
export function sourcesOf(name: string): SourceFile[] {
  const folder = join(ROOT, 'packages', name, 'src')
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file) && !/^testing\/|\.test\.ts$/.test(file))
    .map((file) => readSource(name, join(folder, file)))
}

/** Static imports and re-exports, which may span several lines, and dynamic imports. */
const IMPORTS = /^(?:import|export)\s(?:[^'"]*?\sfrom\s)?['"]([^'"]+)['"]|\bimport\(\s*['"]([^'"]+)['"]/gm

function readSource(name: string, file: string): SourceFile {
  const text = readFileSync(file, 'utf8')
  const statements = [...text.matchAll(IMPORTS)]
  const targetOf = (match: RegExpExecArray): string => {
    const specifier = (match[1] ?? match[2])!
    return specifier.startsWith('.') ? relative(ROOT, resolve(dirname(file), specifier)) : specifier
  }
  const valueImports = statements.filter(([statement]) => !/^\w+ type /.test(statement)).map(targetOf)
  return { path: relative(ROOT, file), package: name, text, imports: statements.map(targetOf), valueImports }
}

/** The source text without comments and strings, for rules about code. */
export function codeOf(text: string): string {
  return text
    .replace(/\/\*[\s\S]*?\*\//g, ' ')
    .replace(/'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|`(?:\\.|[^`\\])*`/g, "''")
    .replace(/\/\/.*$/gm, ' ')
}
