import { resolve } from 'node:path'
import { formatName, readName } from '@windrose/dns'
import { formatSocketAddress, readServerAddress, SERVER_EXAMPLE } from '@windrose/ip'
import { type Compilation, reportAtKey, reportError } from '../compilation.ts'
import type { SourceSettings } from '../schema/source.ts'
import { asciiName } from '../values/ascii-host.ts'
import { relativeFile } from '../values/relative-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { sourceTextAt } from '../yaml/source-document.ts'

/** A source of endpoints that servers read themselves. */
export type DeclaredSource = {
  readonly service: string
  readonly site: string
  /** `file:NAME` or `srv:NAME`. */
  readonly source: string
  /** What is read, in words that are the same on all servers: `targets.json job=web`. */
  readonly origin: string
} & (FileOrigin | SrvOrigin)

interface FileOrigin {
  readonly kind: 'file'
  /** Absolute. */
  readonly file: string
  readonly labels: Readonly<Record<string, string>>
}

interface SrvOrigin {
  readonly kind: 'srv'
  /** With a final dot. */
  readonly name: string
  /** `ADDRESS:PORT`; if empty, those of the server. */
  readonly resolvers: readonly string[]
}

const SOURCES_MAX = 1000

/** The sources of all pools, by `service/site/source`. Their files are not read: they change without a reload, and may be missing. */
export function compileSources(compilation: Compilation): ReadonlyMap<string, DeclaredSource> {
  const declared = new Map<string, DeclaredSource>()
  // Teams have a limit of their own, so that they cannot use up the platform's.
  const ofTeams = new Set(compilation.teams?.all.flatMap(({ services }) => services))
  let count = 0
  for (const [service, { pools }] of Object.entries(compilation.settings.services)) {
    for (const [site, pool] of Object.entries(pools)) {
      if (!('sources' in pool) || pool.sources === undefined) continue
      const path = ['services', service, 'pools', site, 'sources']
      if (pool.endpoints.some(({ cname }) => cname !== undefined)) {
        const message = 'sources add addresses, but this pool has a CNAME endpoint'
        reportAtKey(compilation, { severity: 'error', path, message, hint: 'write alias: in place of cname:' })
      }
      for (const [name, settings] of Object.entries(pool.sources)) {
        const origin = (settings.file === undefined ? compileSrv : compileFile)(compilation, [...path, name], settings)
        const source = `${origin.kind}:${name}`
        declared.set(`${service}/${site}/${source}`, { service, site, source, ...origin })
        if (ofTeams.has(service) || ++count !== SOURCES_MAX + 1) continue
        const message = `more than ${SOURCES_MAX} files and SRV names`
        reportAtKey(compilation, { severity: 'error', path: [...path, name], message, hint: 'use the API for so many' })
      }
    }
  }
  return declared
}

/** Whether a list is of a file or an SRV name that this configuration does not have. */
export function isUndeclared(
  declared: ReadonlyMap<string, DeclaredSource>,
  { service, site, source }: Pick<DeclaredSource, 'service' | 'site' | 'source'>,
): boolean {
  return /^(file|srv):/.test(source) && !declared.has(`${service}/${site}/${source}`)
}

function compileFile(
  compilation: Compilation,
  path: DocumentPath,
  { file = '', labels = {}, resolver }: SourceSettings,
): FileOrigin & { readonly origin: string } {
  if (resolver !== undefined) refuseKey(compilation, [...path, 'resolver'], 'srv')
  const origin = [file, ...Object.entries(labels).map(([name, value]) => `${name}=${value}`)].join(' ')
  return {
    kind: 'file',
    origin,
    file: resolve(relativeFile(sourceTextAt(compilation.document, path).file, file)),
    labels,
  }
}

function compileSrv(
  compilation: Compilation,
  path: DocumentPath,
  { srv = '', resolver = [], labels }: SourceSettings,
): SrvOrigin & { readonly origin: string } {
  if (labels !== undefined) refuseKey(compilation, [...path, 'labels'], 'file')
  const read = readName(asciiName(srv.replace(/\.?$/, '.')))
  if ('problem' in read) reportError(compilation, [...path, 'srv'], `"${srv}" is not a name: ${read.problem}`)
  const resolvers = [resolver].flat().flatMap((text, i) => {
    const address = readServerAddress(text)
    if (address !== undefined) return [formatSocketAddress(address)]
    const at = [...path, 'resolver', ...(typeof resolver === 'string' ? [] : [i])]
    reportError(compilation, at, `"${text}" is not an address`, SERVER_EXAMPLE)
    return []
  })
  const name = 'problem' in read ? '' : formatName(read)
  return { kind: 'srv', origin: name, name, resolvers }
}

function refuseKey(compilation: Compilation, path: DocumentPath, kind: string): void {
  reportAtKey(compilation, { severity: 'error', path, message: `only for a source with "${kind}"`, hint: 'remove it' })
}
