import type { FieldPath } from './field-reader.ts'

/** The data that a database has for clients, and the fields of its records that contain it. */
export interface Schema {
  /** The vendor, as far as the database type shows it: for attribution. */
  readonly vendor: 'MaxMind' | 'DB-IP' | 'IPinfo' | 'ip-location-db' | 'unknown'
  /** The most precise data that it has. An `asn` database cannot locate clients. */
  readonly precision: 'city' | 'country' | 'asn'
  /** Whether its points stand for cells of `CELL_KM`: see `reduceDatabases`. */
  readonly hasCells: boolean
  /** Whether it has cells that ignore states and far places of IPv6: its type lacks `STATES_SUFFIX`. */
  readonly hasOldCells: boolean
  /** For each field the paths to try, best first; empty if the database does not have the field. */
  readonly fields: Readonly<Record<DatabaseField, readonly FieldPath[]>>
}

/** The kinds of data that a database may have for an address. */
export type DatabaseField =
  'latitude' | 'longitude' | 'radius' | 'country' | 'continent' | 'subdivision' | 'city' | 'asn' | 'organisation'

/**
 * The accuracy radius, in kilometres, from which a record is reliable for its country at most. Its clients may be nearer to any site of the
 * continent, and its city is a guess.
 */
export const VAGUE_KM = 500

/** The width and height of a cell in a reduced database, in kilometres. */
export const CELL_KM = 500

/** The only country whose subdivisions a reduced database keeps. */
export const STATES_COUNTRY = 'US'

/** The suffix in the type of a reduced database that says it keeps the states of the US. */
export const STATES_SUFFIX = '-States'
/** The last suffix in the type of a reduced database. It says that the points stand for cells. */
export const CELLS_SUFFIX = '-Cells'

/**
 * Recognises a schema by the type in the metadata and the fields of sampled records. A database without a useful field is a
 * problem that lists its fields: it must not be treated as one that has no data for these clients.
 */
export function recogniseSchema(databaseType: string, records: readonly unknown[]): Schema | { problem: string } {
  if (records.length === 0) return { problem: 'it holds no records; use another file' }
  const fields: Record<DatabaseField, readonly FieldPath[]> = { ...NO_FIELDS }
  for (const { field, paths, holds } of CANDIDATES) {
    fields[field] = paths.filter((path) => records.some((record) => holds(fieldAt(record, path))))
  }
  const placed = fields.latitude.length > 0 && fields.longitude.length > 0
  const precision = placed ? 'city' : fields.country.length > 0 ? 'country' : 'asn'
  if (precision === 'asn' && fields.asn.length === 0) return { problem: noUseProblem(databaseType, records) }
  const hasCells = databaseType.endsWith(CELLS_SUFFIX)
  const hasOldCells = hasCells && !databaseType.endsWith(`${STATES_SUFFIX}${CELLS_SUFFIX}`)
  const source = databaseType.replace(new RegExp(`(${STATES_SUFFIX})?${CELLS_SUFFIX}$`), '')
  return { vendor: vendorOf(source), precision, hasCells, hasOldCells, fields }
}

/** The value at a path of a decoded record; undefined where the record has none. */
export function fieldAt(record: unknown, path: FieldPath): unknown {
  let value: unknown = record
  for (const step of path) {
    if (typeof value !== 'object' || value === null) return undefined
    value = (value as Record<string | number, unknown>)[step]
  }
  return value
}

/** Converts a field that is a number, or a number written as a string. NaN for anything else. */
export function toNumber(value: unknown): number {
  if (typeof value === 'number') return value
  return typeof value === 'string' && value.trim() !== '' ? Number(value) : Number.NaN
}

/** Converts a field to an AS number. It may be 15169, '15169' or 'AS15169'. */
export function toAsn(value: unknown): number {
  return toNumber(typeof value === 'string' ? value.replace(/^AS/i, '') : value)
}

const isText = (value: unknown): boolean => typeof value === 'string' && value !== ''
const isCode = (value: unknown): boolean => typeof value === 'string' && /^[A-Za-z]{2}$/.test(value)
const isNumber = (value: unknown): boolean => Number.isFinite(toNumber(value))
const isAsn = (value: unknown): boolean => Number.isInteger(toAsn(value))

/** Where records may have the code of their country, best first. */
export const COUNTRY_PATHS: readonly FieldPath[] = [
  ['country', 'iso_code'],
  ['country_code'],
  ['country'],
  ['registered_country', 'iso_code'],
]

/** The paths at which the vendors keep each field. MaxMind and DB-IP nest their fields; IPinfo and ip-location-db do not. */
const CANDIDATES: readonly {
  readonly field: DatabaseField
  readonly paths: readonly FieldPath[]
  readonly holds: (value: unknown) => boolean
}[] = [
  { field: 'latitude', paths: [['location', 'latitude'], ['latitude'], ['lat']], holds: isNumber },
  { field: 'longitude', paths: [['location', 'longitude'], ['longitude'], ['lng'], ['lon']], holds: isNumber },
  { field: 'radius', paths: [['location', 'accuracy_radius']], holds: isNumber },
  { field: 'country', paths: COUNTRY_PATHS, holds: isCode },
  { field: 'continent', paths: [['continent', 'code'], ['continent_code'], ['continent']], holds: isCode },
  {
    field: 'subdivision',
    paths: [
      ['subdivisions', 0, 'iso_code'],
      ['subdivisions', 0, 'names', 'en'],
      ['state1'],
      ['region_code'],
      ['region'],
    ],
    holds: isText,
  },
  { field: 'city', paths: [['city', 'names', 'en'], ['city']], holds: isText },
  {
    field: 'asn',
    paths: [['autonomous_system_number'], ['traits', 'autonomous_system_number'], ['asn']],
    holds: isAsn,
  },
  {
    field: 'organisation',
    paths: [['autonomous_system_organization'], ['traits', 'autonomous_system_organization'], ['as_name']],
    holds: isText,
  },
]

const NO_FIELDS: Readonly<Record<DatabaseField, readonly FieldPath[]>> = {
  latitude: [],
  longitude: [],
  radius: [],
  country: [],
  continent: [],
  subdivision: [],
  city: [],
  asn: [],
  organisation: [],
}

function vendorOf(databaseType: string): Schema['vendor'] {
  if (/^(GeoLite|GeoIP)/i.test(databaseType)) return 'MaxMind'
  if (/^DBIP/i.test(databaseType)) return 'DB-IP'
  if (/ipinfo/i.test(databaseType)) return 'IPinfo'
  if (/ ipv(All|4|6)$/.test(databaseType)) return 'ip-location-db'
  return 'unknown'
}

function noUseProblem(databaseType: string, records: readonly unknown[]): string {
  const found = new Set<string>()
  for (const record of records) collectFields(record, '', found)
  const list = [...found].sort().slice(0, FIELDS_SHOWN).join(', ')
  return (
    `no country, coordinates or AS number in its records (type '${databaseType}', ` +
    `${list === '' ? 'no fields at all' : `fields: ${list}`}); use a country, city or ASN database`
  )
}

const FIELDS_SHOWN = 12

function collectFields(value: unknown, path: string, found: Set<string>): void {
  if (typeof value === 'object' && value !== null) {
    for (const [key, below] of Object.entries(value)) collectFields(below, path === '' ? key : `${path}.${key}`, found)
  } else if (path !== '') found.add(path)
}
