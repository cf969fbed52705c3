import { existsSync } from 'node:fs'
import { dirname, isAbsolute, join } from 'node:path'
import { domainToUnicode } from 'node:url'
import { asciiName } from '@windrose/config'
import type { Draft } from '../draft.ts'
import { listFolder } from '../input-files.ts'
import type { SourceValue } from '../source-value.ts'
import { DEFAULT_TTL, ProviderSettings } from './provider-settings.ts'

/** A zone, and the files that have its records. */
export interface OctodnsZone {
  /** The name in ASCII and lower case, without the final dot. */
  readonly name: string
  readonly files: readonly RecordFile[]
  /** Its entry in the configuration of octoDNS, if one was found. */
  readonly entry?: SourceValue
  /** The settings of the sources of that entry that read YAML files. */
  readonly settings?: readonly ProviderSettings[]
  /** The sources of that entry that gave no files. */
  readonly unread?: readonly SourceValue[]
  /** The names of the code that octoDNS runs over the records. */
  readonly processors?: readonly SourceValue[]
}

/** A YAML file with records of a zone. */
export interface RecordFile {
  readonly path: string
  /** The `default_ttl` of its provider in seconds; undefined if the provider is not known. */
  readonly ttl?: number | undefined
  /** Whether its records replace those of earlier files. */
  readonly replaces?: boolean
}

/** Whether a file is a configuration of octoDNS, and not a zone. */
export function isConfiguration(root: SourceValue | undefined): root is SourceValue {
  return root?.at('providers') !== undefined && root.at('zones') !== undefined && !root.at('zones')!.items.some(hasType)
}

/** Whether a value has a `type`, as a record does. */
export function hasType(record: SourceValue): boolean {
  return record.textAt('type') !== undefined
}

/** Normalizes the name of a zone: ASCII, lower case, and no final dot. */
export function zoneName(text: string): string {
  return asciiName(text.replace(/\.$/, '')).toLowerCase()
}

/** A provider that reads YAML files. */
interface YamlProvider {
  readonly settings: ProviderSettings
  readonly folder: string
  /** What follows the zone in the name of a folder with its records; undefined if zones are not split. */
  readonly extension: string | undefined
  readonly hasZoneFiles: boolean
}

/** The zones of a configuration with their files, as octoDNS finds them. */
export function configuredZones(draft: Draft, configuration: SourceValue): OctodnsZone[] {
  const settingsOf = ({ text = '' }: SourceValue): ProviderSettings | undefined => {
    const view = configuration.at('providers', text)
    return /\.(Split)?YamlProvider$/.test(view?.textAt('class') ?? '') ? new ProviderSettings(view!) : undefined
  }
  const providerOf = (source: SourceValue): YamlProvider | undefined => readProvider(settingsOf(source))
  const entries = configuration.at('zones')!.entries
  const listed = new Map(
    entries.flatMap(([key, entry]) => (key.startsWith('*') ? [] : [[zoneName(key), entry] as const])),
  )
  // A key that begins with * stands for all zones of its sources.
  for (const [key, entry] of entries.filter(([name]) => name.startsWith('*'))) {
    const providers = (entry.at('sources')?.items ?? []).flatMap((source) => providerOf(source) ?? [])
    const names = providers.flatMap((provider) => zonesOf(draft, provider)).filter((name) => !listed.has(name))
    for (const name of names) listed.set(name, entry)
    if (providers.length === 0) listed.set(key, entry)
  }
  return [...listed].map(([name, own]) => {
    const alias = own.textAt('alias')
    const from = alias === undefined ? name : zoneName(alias)
    const entry = listed.get(from) ?? own
    const sources = entry.at('sources')?.items ?? []
    const files = sources.map((source) => {
      const provider = providerOf(source)
      return provider === undefined ? [] : filesOf(draft, provider, from)
    })
    const lists = [
      configuration.at('manager', 'processors'),
      entry.at('processors'),
      configuration.at('manager', 'post_processors'),
    ]
    const processors = lists.flatMap((list) => list?.items ?? [])
    const settings = sources.flatMap((source) => settingsOf(source) ?? [])
    const unread = sources.filter((_, i) => files[i]!.length === 0)
    return { name, entry, processors, settings, files: files.flat(), unread }
  })
}

function readProvider(settings: ProviderSettings | undefined): YamlProvider | undefined {
  const directory = settings?.text('directory')
  if (settings === undefined || directory === undefined) return undefined
  // The path is relative to where octoDNS is run: the folder of the configuration, or one above it.
  const folders = ['.', '..', '../..'].map((up) => join(dirname(settings.file), up, directory))
  const folder = isAbsolute(directory) ? directory : (folders.find((candidate) => existsSync(candidate)) ?? folders[0]!)
  if (settings.text('class')!.endsWith('SplitYamlProvider'))
    return { settings, folder, extension: settings.text('extension') ?? '.', hasZoneFiles: false }
  return {
    settings,
    folder,
    extension: settings.text('split_extension'),
    hasZoneFiles: !settings.flag('disable_zonefile'),
  }
}

function zonesOf(draft: Draft, { folder, extension, hasZoneFiles }: YamlProvider): string[] {
  return (listFolder(draft, folder) ?? []).flatMap((name) => {
    if (hasZoneFiles && /\..+\.yaml$/.test(name)) return zoneName(name.slice(0, -'yaml'.length))
    const isSplit = extension !== undefined && name.endsWith(extension) && listFolder(draft, join(folder, name))
    return isSplit ? zoneName(name.slice(0, name.length - extension.length)) : []
  })
}

function filesOf(
  draft: Draft,
  { settings, folder, extension, hasZoneFiles }: YamlProvider,
  zone: string,
): RecordFile[] {
  const find = (suffix: string): string | undefined =>
    [domainToUnicode(zone) || zone, zone]
      .map((name) => join(folder, `${name}${suffix}`))
      .find((path) => existsSync(path))
  const split = extension === undefined ? undefined : find(extension)
  const shared = settings.text('shared_filename')
  const paths = [
    split === undefined ? [] : yamlFilesIn(draft, split).filter((path) => path.endsWith('.yaml')),
    (hasZoneFiles && find('.yaml')) || [],
    shared === undefined ? [] : join(folder, shared),
  ]
  const ttl = settings.ttl ?? DEFAULT_TTL
  const replaces = settings.flag('populate_should_replace')
  return paths
    .flat()
    .sort()
    .map((path) => ({ path, ttl, replaces }))
}

/** The paths of the YAML files in a folder. */
export function yamlFilesIn(draft: Draft, folder: string): string[] {
  return (listFolder(draft, folder) ?? []).filter((name) => /\.ya?ml$/.test(name)).map((name) => join(folder, name))
}
