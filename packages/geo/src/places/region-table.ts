import { foldPlaceName } from '../areas/area-table.ts'
import type { NamedAreas } from '../areas/named-areas.ts'
import { continentCode } from '../countries/continents.ts'
import type { Database } from '../mmdb/database.ts'
import { type CompiledPath, compilePath, type FieldReader } from '../mmdb/field-reader.ts'
import type { DatabaseField, Schema } from '../mmdb/schema.ts'

/** The parts of a place that areas can name. Names that no area uses are left out. */
export interface Region {
  /** The code as in the databases, in upper case; '' if unknown. */
  readonly country: string
  /** The two-letter code as in the databases, otherwise the one of the country; '' if unknown. */
  readonly continent: string
  /** The code and the name of the first-level subdivision, as `foldPlaceName` writes them. */
  readonly subdivisions: readonly string[]
  /** The name of the city, as `foldPlaceName` writes it; '' for none. */
  readonly city: string
}

const NOWHERE: Region = { country: '', continent: '', subdivisions: [], city: '' }

/** Numbers regions, each distinct one once. Number 0 is an unknown region. */
export class RegionTable {
  readonly list: Region[] = [NOWHERE]
  readonly #named: NamedAreas
  readonly #numbers: Map<string, number> = new Map([['', 0]])

  constructor(named: NamedAreas) {
    this.#named = named
  }

  /**
   * Returns a function that gives the region number of the data at an offset of the database. For a vague record it uses the
   * country only.
   */
  reader(database: Database, fields: FieldReader): (offset: number, isVague?: boolean) => number {
    const named = this.#named
    const country = compileField(database.schema, 'country')
    const continent = named.continents ? compileField(database.schema, 'continent') : []
    const subdivision = compileField(database.schema, 'subdivision')
    const city = compileField(database.schema, 'city')
    const namesIn = (names: ReadonlySet<string> | undefined, offset: number, paths: readonly CompiledPath[]) => {
      if (names === undefined) return []
      return paths.map((path) => foldPlaceName(fields.string(offset, path))).filter((name) => names.has(name))
    }
    return (offset, isVague = false) => {
      const code = firstString(fields, offset, country)
      const written = firstString(fields, offset, continent)
      if (isVague && code !== '') return this.#intern(code, written, [], '')
      const upper = named.subdivisions.size + named.cities.size === 0 ? code : code.toUpperCase()
      const subdivisions = namesIn(named.subdivisions.get(upper), offset, subdivision)
      const [name = ''] = namesIn(named.cities.get(upper), offset, city)
      return this.#intern(code, written, subdivisions, name)
    }
  }

  #intern(code: string, continent: string, subdivisions: readonly string[], city: string): number {
    const isPlain = continent === '' && subdivisions.length === 0 && city === ''
    const key = isPlain ? code : [code, continent, city, ...subdivisions].join('\n')
    const known = this.#numbers.get(key)
    if (known !== undefined) return known
    const country = code.toUpperCase()
    const region = { country, continent: continent.toUpperCase() || continentCode(country), subdivisions, city }
    this.#numbers.set(key, this.list.length)
    return this.list.push(region) - 1
  }
}

/** The compiled paths at which a database may have a field. */
export function compileField(schema: Schema, field: DatabaseField): CompiledPath[] {
  return schema.fields[field].map(compilePath)
}

/** The first string at one of the paths; '' if there is none. */
export function firstString(fields: FieldReader, offset: number, paths: readonly CompiledPath[]): string {
  for (const path of paths) {
    const text = fields.string(offset, path)
    if (text !== '') return text
  }
  return ''
}
