import type { Position } from '@windrose/text'
import type { ImportFinding } from './finding.ts'
import { freeName } from './names.ts'
import type { Piece } from './piece.ts'

/** A value of windrose.yaml. Mappings keep their order, even if keys look like numbers. */
export type YamlValue = string | number | boolean | readonly YamlValue[] | YamlSection | ValueWithOrigin
/** A mapping of windrose.yaml. */
export type YamlSection = Map<string, YamlValue>

/** The position of an entry in the source, with its comments there. */
export interface SourceOrigin {
  readonly position?: Position | undefined
  /** Comments for the lines above it. */
  readonly above?: readonly string[] | undefined
  /** A comment for the end of its line. */
  readonly beside?: string | undefined
}

/** A value with its origin. */
export class ValueWithOrigin {
  readonly value: YamlValue
  readonly origin: SourceOrigin

  constructor(value: YamlValue, origin: SourceOrigin) {
    this.value = value
    this.origin = origin
  }

  /** Values are compared without their origins. */
  toJSON(): YamlValue {
    return this.value
  }
}

/** A mapping without the undefined entries. */
export function section(entries: Readonly<Record<string, YamlValue | undefined>>): YamlSection {
  return new Map(Object.entries(entries).filter((entry): entry is [string, YamlValue] => entry[1] !== undefined))
}

/** A text that is equal for equal values. */
export function valueKey(value: unknown): string {
  return JSON.stringify(value, (_, inner: unknown) => (inner instanceof Map ? [...inner] : inner)) ?? ''
}

/** A configuration under construction: importers fill it, and `finishDraft` checks and formats it. */
export class Draft {
  readonly findings: ImportFinding[] = []
  readonly listen: string[] = []
  readonly geo: YamlSection = new Map()
  readonly sites: YamlSection = new Map()
  readonly checks: YamlSection = new Map()
  readonly services: YamlSection = new Map()
  readonly zones: YamlSection = new Map()
  readonly server: YamlSection = new Map()
  /** Master files by path. */
  readonly zoneFiles: Map<string, ZoneFile> = new Map()
  /** Programs that checks run, by name. */
  readonly scripts: Map<string, string> = new Map()
  readonly #names = new Map<string, string>()
  readonly #listed = new Set<string>()

  /** Reports a part of the source that has no counterpart in the result. */
  leaveOut(position: Position, message: string, hint?: string): undefined {
    this.#list({ kind: 'left out', position, message, hint })
  }

  /** Reports a part that is answered differently than by the source. */
  change(position: Position, message: string, hint?: string): undefined {
    this.#list({ kind: 'changed', position, message, hint })
  }

  /** Reports something that the user has to do before everything works as before. */
  toDo(position: Position, message: string, hint?: string): undefined {
    this.#list({ kind: 'to do', position, message, hint })
  }

  /** Reports a zone whose file has nothing in it, as a failed export leaves it. */
  emptyZone(file: string): undefined {
    this.toDo(
      { file, line: 1, column: 1 },
      `${file}: the file has no records`,
      'make sure that the zone is meant to be empty',
    )
  }

  /** Reports clients that get no answer from the source, because windrose always gives one. */
  noAnswer(position: Position, name: string, area: string): undefined {
    const who = area === 'default' ? 'clients in no listed area' : `clients in ${area}`
    this.change(position, `${name}: ${who} got no answer; windrose always gives one`, 'see which sites they get now')
  }

  #list(finding: ImportFinding): undefined {
    const key = valueKey(finding)
    if (!this.#listed.has(key)) this.findings.push(finding)
    this.#listed.add(key)
  }

  /**
   * Returns the site with this name; creates it if it does not exist. If the name belongs to a site at another location, the new
   * one gets another name.
   */
  site(wanted: string, at?: readonly [latitude: number, longitude: number], country?: string): string {
    const place = section({ at, country })
    const isElsewhere = (name: string): boolean => {
      const known = this.sites.get(name) as YamlSection | undefined
      return known !== undefined && known.size > 0 && place.size > 0 && valueKey(known) !== valueKey(place)
    }
    const name = freeName(wanted, isElsewhere)
    if (place.size > 0 || !this.sites.has(name)) this.sites.set(name, place)
    return name
  }

  /** Returns the name of a check with these settings. Endpoints share checks, except push checks. */
  check(wanted: string, settings: YamlSection, origin: SourceOrigin = {}): string {
    return this.#add(this.checks, wanted, settings, origin, settings.get('type') === 'push' ? wanted : '')
  }

  /** Returns a check that never passes, for endpoints that the source declares down. */
  downCheck(): string {
    return this.check('down', section({ type: 'push', ttl: '1s' }), {
      above: ['Receives no pushes, so it is always down.'],
    })
  }

  /** Adds a service and returns its name. Equal services are merged, unless they have different names in the source. */
  service(wanted: string, service: YamlSection, origin: SourceOrigin, own = ''): string {
    return this.#add(this.services, wanted, service, origin, own)
  }

  #add(entries: YamlSection, wanted: string, value: YamlSection, origin: SourceOrigin, own = ''): string {
    const key = `${own}\n${valueKey(value)}`
    const known = this.#names.get(key)
    if (known !== undefined) return known
    const name = freeName(wanted, (other) => entries.has(other) || other === 'whoami')
    this.#names.set(key, name)
    const { position, above = [], beside } = origin
    const comments = beside === undefined ? above : [...above, beside]
    entries.set(name, new ValueWithOrigin(value, { position, above: comments.length === 0 ? undefined : comments }))
    return name
  }

  /** Adds a zone with its master file, and the services of its steered names. */
  zone(apex: string, { steer, ...file }: Omit<ZoneFile, 'apex' | 'position'> & { readonly steer: YamlSection }): void {
    const key = apex === '.' ? apex : apex.slice(0, -1)
    const escaped = key
      .toLowerCase()
      .replace(/[^a-z0-9._-]/g, (character) => `%${character.charCodeAt(0).toString(16)}`)
    const records = `zones/${key === '.' ? 'root' : escaped}.zone`
    this.zones.set(key, section({ records, steer: steer.size === 0 ? undefined : steer }))
    const [first] = steer.values()
    const position = file.pieces[0]?.position ?? (first instanceof ValueWithOrigin ? first.origin.position : undefined)
    this.zoneFiles.set(records, { apex, position: position ?? { file: records, line: 1, column: 1 }, ...file })
  }
}

/** A master file under construction. */
export interface ZoneFile {
  readonly apex: string
  /** The position of the zone in the source. */
  readonly position: Position
  /** Lines before the pieces, such as $TTL. */
  readonly header: string
  readonly pieces: readonly Piece[]
}
