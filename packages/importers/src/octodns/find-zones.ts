import { basename, dirname, join, resolve } from 'node:path'
import { Draft } from '../draft.ts'
import { listFolder, readInput } from '../input-files.ts'
import { startOfFile } from '../source-value.ts'
import { configuredZones, hasType, isConfiguration, type OctodnsZone, yamlFilesIn, zoneName } from './providers.ts'
import type { YamlFiles } from './yaml-files.ts'

interface Search {
  readonly draft: Draft
  readonly files: YamlFiles
}

/** A file of records, with the zone that its path suggests. */
interface FoundFile {
  readonly zone: string
  readonly path: string
}

/**
 * Finds the zones in a configuration of octoDNS, in a file of records, or in a folder. Only a configuration knows the default TTL
 * and all sources of a zone, so one that is near the input and reads its files takes precedence over their names.
 */
export function findZones(draft: Draft, files: YamlFiles, input: string): OctodnsZone[] {
  const search = { draft, files }
  const zonesIn = (path: string): OctodnsZone[] => files.use(path, (root) => configuredZones(draft, root)) ?? []
  const isFolder = listFolder(draft, input) !== undefined
  if (!isFolder && isConfiguration(files.peek(input))) return zonesIn(input)
  const found = isFolder ? searchFolder(search, input, 0) : aroundFile(search, input)
  const paths = new Set(found.map(({ path }) => resolve(path)))
  const zones = new Map<string, OctodnsZone>()
  const used = new Set<string>()
  for (const path of configurationsNear(files, isFolder ? input : dirname(input))) {
    const isInside = isFolder && resolve(path).startsWith(join(resolve(input), '/'))
    const all = isInside ? zonesIn(path) : configuredZones(new Draft(), files.peek(path)!)
    for (const zone of all.filter(
      (candidate) => isInside || candidate.files.some((file) => paths.has(resolve(file.path))),
    )) {
      // Its mistakes count now: a file that it includes may be missing.
      files.use(path, () => undefined)
      const first = zones.getOrInsert(zone.name, zone)
      for (const file of zone.files) used.add(resolve(file.path))
      if (sourcesKey(first) === sourcesKey(zone)) continue
      const what = `this configuration has other sources for it than ${first.entry!.position.file}, which was used`
      draft.leaveOut(zone.entry!.position, `${zone.name}: ${what}`, 'give the configuration that you want as the input')
    }
  }
  const rest = found.filter(({ path }) => !used.has(resolve(path)))
  for (const [name, own] of Map.groupBy(withoutYml(draft, rest, input), ({ zone }) => zone)) {
    if (name !== '' && !zones.has(name)) zones.set(name, { name, files: own })
    else
      for (const { path } of own)
        draft.leaveOut(
          startOfFile(path),
          `${path}: ${name === '' ? NO_ZONE : UNUSED}`,
          name === '' ? NAME_IT : undefined,
        )
  }
  return [...zones.values()]
}

/** Reports and drops the files that octoDNS ignores for their extension, except one that the user has named. */
function withoutYml(draft: Draft, found: readonly FoundFile[], input: string): FoundFile[] {
  return found.filter(({ path }) => {
    const isIgnored = path.endsWith('.yml') && path !== input
    if (isIgnored)
      draft.leaveOut(
        startOfFile(path),
        `${path}: octoDNS reads only files that end in ".yaml"`,
        'rename it to import it',
      )
    return !isIgnored
  })
}

const NO_ZONE = 'the path does not say which zone these records are in'
const NAME_IT = 'name the folder like its zone, or give the configuration of octoDNS as the input'
const UNUSED = 'the configuration of octoDNS does not read this file'

function sourcesKey({ files }: OctodnsZone): string {
  return files.map(({ path, ttl }) => `${resolve(path)} ${ttl}`).join()
}

/** The configurations in a folder, in the two above it, and in `config` beside it or in it. */
function configurationsNear(files: YamlFiles, folder: string): string[] {
  const near = ['.', 'config', '..', '../config', '../..'].map((step) => join(folder, step))
  const folders = Map.groupBy(near, (path) => resolve(path))
    .values()
    .map(([first]) => first!)
    .toArray()
  // These files are no input, and their problems are no findings. Most are not worth parsing.
  return folders
    .flatMap((nearby) => yamlFilesIn(new Draft(), nearby))
    .filter((path) => {
      const input = readInput(path)
      return 'text' in input && /\bproviders["']?\s*:|^<<\s*:/m.test(input.text) && isConfiguration(files.peek(path))
    })
}

/** The files of the zone that a named file belongs to. A zone may have more files than that one. */
function aroundFile(search: Search, path: string): FoundFile[] {
  const folder = dirname(path)
  const isPart = /^[$.]/.test(basename(path)) || !stemOf(path).includes('.') || resolve(folder).endsWith('.')
  const split = isPart ? zoneOfFolder(search, folder) : undefined
  const zone = split || zoneName(stemOf(path))
  if (!/\.ya?ml$/.test(path)) return []
  const others = yamlFilesIn(search.draft, split ? folder : join(folder, `${stemOf(path)}.`))
  return [...others.filter((file) => resolve(file) !== resolve(path)), path].map((file) => ({ zone, path: file }))
}

function searchFolder(search: Search, folder: string, depth: number): FoundFile[] {
  const { draft, files } = search
  const zone = zoneOfFolder(search, folder)
  if (zone !== undefined) return recordFilesIn(search, folder).map((path) => ({ zone, path }))
  const own = new Set(recordFilesIn(search, folder))
  return (listFolder(draft, folder) ?? []).flatMap((name) => {
    const path = join(folder, name)
    if (listFolder(draft, path) !== undefined) return depth < DEPTH_MAX ? searchFolder(search, path, depth + 1) : []
    // A repository has other YAML files too. One that cannot be read may be a zone.
    const isZone =
      own.has(path) && (stemOf(path).includes('.') || files.peek(path) === undefined || hasRecords(search, path))
    return isZone ? [{ zone: zoneName(stemOf(path)), path }] : []
  })
}

/** How many folders deep the search goes. That is enough for `repository/zones/example.com./`. */
const DEPTH_MAX = 3

function recordFilesIn({ draft, files }: Search, folder: string): string[] {
  return yamlFilesIn(draft, folder).filter((path) => !isConfiguration(files.peek(path)))
}

function hasRecords({ files }: Search, path: string): boolean {
  return files.peek(path)?.entries.some(([, { items }]) => items.some(hasType)) === true
}

/**
 * The zone that is split over the files of a folder; empty if the folder does not name it, and undefined if its files are whole
 * zones. octoDNS keeps the apex in `$ZONE.yaml`, and each other name in a file of that name.
 */
function zoneOfFolder(search: Search, folder: string): string | undefined {
  const name = basename(resolve(folder))
  const paths = yamlFilesIn(search.draft, folder)
  const catchAll = paths.map(stemOf).find((stem) => stem.startsWith('$'))
  if (catchAll !== undefined || name.endsWith('.')) return zoneName(catchAll?.slice(1) ?? name)
  const parts = paths.filter((path) => hasRecords(search, path))
  if (parts.length === 0) return undefined
  const isNamed = parts.every((path) => search.files.peek(path)!.entries.every(([key]) => key === stemOf(path)))
  const isHost = (path: string): boolean => !stemOf(path).includes('.') || stemOf(path).startsWith('_')
  if (name.includes('.') && (isNamed || parts.every(isHost))) return zoneName(name.replace(/\.d$/, ''))
  return isNamed && parts.some(isHost) ? '' : undefined
}

function stemOf(path: string): string {
  return basename(path).replace(/\.ya?ml$/, '')
}
