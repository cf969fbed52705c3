import { dirname, resolve } from 'node:path'
import type { FileSettings } from '../read-file-settings.ts'
import { relativeFile } from '../values/relative-file.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { sourceTextAt } from '../yaml/source-document.ts'

/** Something of the machine that a fleet setting names. */
export interface MachineResource {
  readonly kind: Kind
  readonly path: DocumentPath
  /** Paths are absolute, except those in `health.local_dir`. */
  readonly name: string
}

type Kind =
  | 'TSIG key file'
  | 'DNSSEC key folder'
  | 'geo database'
  | 'learnt map'
  | 'source file'
  | 'command'
  | 'environment variable'
  | 'secret file'
  | 'certificate file'
  | 'source address'

/** All files, programs and addresses of the machine that the fleet settings name. */
export function findMachineResources({
  document,
  settings,
}: Pick<FileSettings, 'document' | 'settings'>): readonly MachineResource[] {
  const things: MachineResource[] = []
  const add = (kind: Kind, path: DocumentPath, name: string | undefined): void => {
    if (name !== undefined) things.push({ kind, path, name })
  }
  const addFile = (kind: Kind, path: DocumentPath, name: string | undefined): void =>
    add(kind, path, name && resolve(relativeFile(sourceTextAt(document, path).file, name)))

  for (const [i, name] of (settings.geo.databases ?? []).entries()) {
    if (name !== 'included') addFile('geo database', ['geo', 'databases', i], name)
  }
  addFile('learnt map', ['geo', 'learnt'], settings.geo.learnt)
  for (const [apex, { records, secondaries, updates = [], dnssec }] of Object.entries(settings.zones)) {
    const zone = ['zones', apex]
    if (typeof records !== 'string') addFile('TSIG key file', [...zone, 'records', 'tsig'], records.tsig)
    addFile('TSIG key file', [...zone, 'secondaries', 'tsig'], secondaries?.tsig)
    for (const [i, { tsig }] of updates.entries()) addFile('TSIG key file', [...zone, 'updates', i, 'tsig'], tsig)
    addFile('DNSSEC key folder', [...zone, 'dnssec', 'keys'], dnssec?.keys)
  }
  for (const [service, { pools }] of Object.entries(settings.services)) {
    for (const [site, pool] of Object.entries(pools)) {
      for (const [name, { file }] of Object.entries(('sources' in pool && pool.sources) || {})) {
        addFile('source file', ['services', service, 'pools', site, 'sources', name, 'file'], file)
      }
    }
  }
  for (const [name, { command, env = [], auth, password, tls, source_address }] of Object.entries(settings.checks)) {
    const check = ['checks', name]
    add('command', [...check, 'command'], command && JSON.stringify(command))
    for (const [i, variable] of env.entries()) add('environment variable', [...check, 'env', i], variable)
    add('secret file', [...check, 'password'], password)
    add('secret file', [...check, 'auth', 'password'], auth?.password)
    add('secret file', [...check, 'auth', 'token'], auth?.token)
    add('source address', [...check, 'source_address'], source_address)
    if (typeof tls !== 'object') continue
    for (const key of ['ca', 'cert', 'key'] as const) add('certificate file', [...check, 'tls', key], tls[key])
  }
  return things
}

/** Each hash of a compilation asks for them. */
const THINGS = new WeakMap<FileSettings, readonly MachineResource[]>()

/** Returns a test of whether a file that a compilation reads belongs to the machine, by its absolute path. */
export function localFileTest(read: FileSettings): (path: string) => boolean {
  const things = THINGS.getOrInsertComputed(read, () => findMachineResources(read))
  const named = (...kinds: Kind[]): ReadonlySet<string> =>
    new Set(things.filter(({ kind }) => kinds.includes(kind)).map(({ name }) => name))
  const files = named('geo database', 'learnt map')
  const keyFolders = named('DNSSEC key folder')
  return (path) => files.has(path) || (path.endsWith('.key') && keyFolders.has(dirname(path)))
}
