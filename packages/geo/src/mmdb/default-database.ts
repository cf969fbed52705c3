import { existsSync, mkdirSync, readFileSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gunzipSync } from 'node:zlib'
import { replaceFileSync } from '@windrose/system'

/**
 * The database for configurations without one: DB-IP City Lite, reduced to cells (see geo-data/README.md). Throws if the
 * installation does not have it.
 */
export function defaultDatabase(): string {
  const bundled = beside(BUNDLED)
  if (existsSync(bundled)) return bundled
  // Tests and benchmarks run without the bundle.
  const packed = includedFile('included.mmdb.gz')
  const file = beside(UNPACKED)
  if ((statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0) < statSync(packed).mtimeMs) {
    mkdirSync(dirname(file), { recursive: true })
    replaceFileSync(file, gunzipSync(readFileSync(packed)))
  }
  return file
}

const BUNDLED = 'included.mmdb'
const UNPACKED = '../../dist/included.mmdb'

/** Whether an absolute path is that of `defaultDatabase`. */
export function isDefaultDatabase(path: string): boolean {
  return path === beside(BUNDLED) || path === beside(UNPACKED)
}

/** The path of a file of geo-data. The bundled program has a copy in its own folder. */
export function includedFile(name: string): string {
  return existsSync(beside(name)) ? beside(name) : beside(`../../../../geo-data/${name}`)
}

function beside(name: string): string {
  return fileURLToPath(new URL(name, import.meta.url))
}
