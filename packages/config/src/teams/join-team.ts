import type { FileRr } from '@windrose/dns'
import type { Problem } from '@windrose/text'
import type { FileSettings } from '../read-file-settings.ts'
import type { Settings } from '../schema/settings.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { entriesInOrder, problemAt, type SourceDocument, valueAt } from '../yaml/source-document.ts'
import type { PlatformSettings } from './platform.ts'
import { type ReadTeam, readApex } from './read-team.ts'

/** The platform's settings while the entries of teams are added. Every value keeps its position in its own file. */
export class JoinedSettings {
  /** The teams' static records, by the platform's key of their zone. */
  readonly records: Map<string, FileRr[]> = new Map()
  /** By position in `guarantees`: whose it is, and its position in that team's file. */
  readonly guarantees: Map<number, { readonly team: string; readonly index: number }> = new Map()
  readonly #file: FileSettings
  readonly #platform: PlatformSettings
  readonly #settings: Sections
  readonly #written: Sections
  /** By the path of an entry: a document that has it. */
  readonly #origins = new Map<string, SourceDocument>()
  /** By section and name. Copies of the platform's entries count too. */
  readonly #owners = new Map<string, { readonly team: string; readonly document: SourceDocument }>()

  constructor({ file, document, settings, leftOut }: FileSettings, platform: PlatformSettings) {
    this.#file = { file, document, settings, leftOut }
    this.#platform = platform
    this.#settings = copySections(settings)
    this.#written = copySections(document.value as Partial<Sections>)
  }

  /** The team that has added a check or a service. */
  ownerOf(section: NamedSection, name: string): string | undefined {
    return this.#owners.get(`${section}/${name}`)?.team
  }

  /** Errors for the checks and services whose names another team has. Either team may be the one that applies, so both get one. */
  findTaken(team: string, { document, settings }: ReadTeam): readonly Problem[] {
    return NAMED.flatMap((section) =>
      Object.keys(settings[section]).flatMap((name) => {
        const first = this.#owners.get(`${section}/${name}`)
        const path = [section, name]
        const refuse = (own: SourceDocument, other: string): Problem =>
          problemAt(own, {
            severity: 'error',
            path,
            at: { path, part: 'key' },
            message: `team ${other} has one with this name`,
            hint: 'choose another name',
          })
        return first === undefined ? [] : [refuse(document, first.team), refuse(first.document, team)]
      }),
    )
  }

  /** Adds a team's entries, which are within its grant. Returns the paths of those that the platform still has itself. */
  add(
    team: string,
    { document, settings, records }: ReadTeam,
    keeps: (path: DocumentPath) => boolean,
  ): readonly DocumentPath[] {
    const waiting: DocumentPath[] = []
    const put = (from: DocumentPath, to: DocumentPath, value: unknown): void => {
      setAt(this.#settings, to, value)
      setAt(this.#written, to, valueAt(document, from))
      this.#origins.set(to.join('\n'), { ...document, writtenPath: (path) => [...from, ...path.slice(to.length)] })
    }
    for (const section of NAMED) {
      for (const [name, value] of entriesInOrder<unknown>(document, [section], settings[section])) {
        this.#owners.set(`${section}/${name}`, { team, document })
        if (Object.hasOwn(this.#file.settings[section], name)) waiting.push([section, name])
        else put([section, name], [section, name], value)
      }
    }
    for (const [index, guarantee] of (settings.guarantees ?? []).entries()) {
      if (!keeps(['guarantees', index])) continue
      // It would bind the platform, which no overruling could end.
      if (guarantee.service !== undefined && Object.hasOwn(this.#file.settings.services, guarantee.service)) continue
      this.#settings.guarantees ??= []
      this.#written.guarantees ??= []
      this.guarantees.set(this.#settings.guarantees.length, { team, index })
      put(['guarantees', index], ['guarantees', this.#settings.guarantees.length], guarantee)
    }
    for (const [zone, own] of Object.entries(settings.zones)) {
      const apex = readApex(zone)!
      const key = this.#platform.zoneOf(apex)!
      for (const list of ['steer', 'templates'] as const) {
        for (const [text, service] of Object.entries(own[list] ?? {})) {
          const from = ['zones', zone, list, text]
          if (!keeps(from)) continue
          if (this.#platform.serviceOf(list, text, apex) !== undefined) waiting.push(from)
          else put(from, ['zones', key, list, text], service)
        }
      }
      for (const [i, text] of own.acme.entries()) {
        const from = ['zones', zone, 'acme', i]
        if (keeps(from)) put(from, ['zones', key, 'acme', this.#settings.zones[key]!.acme.length], text)
      }
      this.records.set(key, [...(this.records.get(key) ?? []), ...(records.get(zone) ?? [])])
    }
    return waiting
  }

  /** The settings of the platform and all teams. */
  get joined(): FileSettings {
    const { document, settings } = this.#file
    const elsewhere = (path: DocumentPath): SourceDocument | undefined =>
      this.#origins.get(path.slice(0, path[0] === 'zones' ? 4 : 2).join('\n')) ?? document.elsewhere?.(path)
    return {
      ...this.#file,
      document: { ...document, value: { ...(document.value as object), ...this.#written }, elsewhere },
      settings: { ...settings, ...(this.#settings as Pick<Settings, keyof Sections>) },
    }
  }
}

const NAMED = ['checks', 'services'] as const
type NamedSection = (typeof NAMED)[number]

interface Sections {
  checks: Record<string, unknown>
  services: Record<string, unknown>
  zones: Record<string, { steer: object; templates?: object | undefined; acme: unknown[] }>
  guarantees?: unknown[] | undefined
}

/** A copy that is deep enough for `add`. */
function copySections({ checks, services, zones, guarantees }: Partial<Sections>): Sections {
  const copied = Object.entries(zones ?? {}).map(([key, zone]) => [
    key,
    {
      ...zone,
      steer: { ...zone.steer },
      templates: zone.templates && { ...zone.templates },
      acme: [...(zone.acme ?? [])],
    },
  ])
  return {
    checks: { ...checks },
    services: { ...services },
    zones: Object.fromEntries(copied),
    guarantees: guarantees ? [...guarantees] : undefined,
  }
}

function setAt(root: object, path: DocumentPath, value: unknown): void {
  let parent = root as Record<PropertyKey, unknown>
  for (const key of path.slice(0, -1)) {
    parent[key] ??= {}
    parent = parent[key] as typeof parent
  }
  // A name may be `__proto__`.
  Object.defineProperty(parent, path.at(-1)!, { value, enumerable: true, writable: true, configurable: true })
}
