import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { readConfiguration } from '@windrose/config'
import { parse } from 'yaml'
import { type ImportSource, importFrom } from '../import.ts'
import type { ImportOptions } from '../import-options.ts'

/** A City database, because the one that comes with windrose has no cities. */
export const CITY = join(__dirname, '../../../../geo-data/test.mmdb')

export interface Imported {
  /** windrose.yaml without the line that names the source, and without `geo`. */
  readonly yaml: string
  readonly sites: Readonly<Record<string, object>>
  readonly checks: Readonly<Record<string, object>>
  readonly services: Readonly<Record<string, object>>
  readonly steer: Readonly<Record<string, string>>
  readonly server: object
  readonly listen: readonly string[]
  /** By path, without windrose.yaml. */
  readonly files: Readonly<Record<string, string>>
  /** `FILE:LINE KIND: MESSAGE`. */
  readonly findings: readonly string[]
  /** What `windrose check` reports for the result. */
  readonly warnings: () => Promise<string[]>
}

/** Writes the files to a folder and imports them. `input` is the path of one of them, or of their folder. */
export async function imported(
  source: ImportSource,
  texts: Readonly<Record<string, string | Uint8Array>>,
  { input = '.', ...options }: ImportOptions & { readonly input?: string } = {},
): Promise<Imported> {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-source-'))
  try {
    writeAll(folder, texts)
    const inFolder = (path: string | undefined): string | undefined => path && join(folder, path)
    const result = await importFrom(source, join(folder, input), {
      databases: [CITY],
      ...options,
      healthChecks: inFolder(options.healthChecks),
      cidrBlocks: inFolder(options.cidrBlocks),
    })
    const local = (text: string): string => text.replaceAll(`${folder}/`, '').replaceAll(folder, '.')
    const files = Object.fromEntries(result.files.map(({ path, text }) => [path, text]))
    const { 'windrose.yaml': yaml = '', ...others } = files
    const { zones = {}, ...sections } = (parse(yaml) ?? {}) as Record<string, object>
    return {
      sites: {},
      checks: {},
      services: {},
      server: {},
      listen: [],
      ...sections,
      steer: Object.assign({}, ...Object.values(zones).map((zone) => (zone as { steer?: object }).steer ?? {})),
      yaml: yaml.replace(/^# Made by.*\n\n?/, '').replace(/^geo:\n( {2}.*\n)*\n?/m, ''),
      files: others,
      warnings: () => warningsOf(files),
      findings: result.findings.map(({ kind, position, message }) =>
        local(`${position.file}:${position.line} ${kind}: ${message}`),
      ),
    }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

function writeAll(folder: string, texts: Readonly<Record<string, string | Uint8Array>>): void {
  for (const [path, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    writeFileSync(join(folder, path), text)
  }
}

async function warningsOf(files: Readonly<Record<string, string>>): Promise<string[]> {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-result-'))
  try {
    writeAll(folder, files)
    return (await readConfiguration(join(folder, 'windrose.yaml'))).problems.map(({ message }) => message)
  } finally {
    rmSync(folder, { recursive: true })
  }
}
