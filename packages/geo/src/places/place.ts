import { countryCoordinates } from '../countries/country-coordinates.ts'
import type { Coordinates } from '../distance/great-circle.ts'
import { type DatabaseField, fieldAt, type Schema, toAsn, toNumber, VAGUE_KM } from '../mmdb/schema.ts'

/** The data that a database has for an address. */
export interface Place {
  /** The point of the client; undefined if it cannot be placed. */
  readonly coordinates: Coordinates | undefined
  /** Whether the coordinates come from the record or stand for its whole country. */
  readonly from: 'record' | 'country' | 'nothing'
  /** ISO 3166-1 alpha-2, upper case. */
  readonly country: string | undefined
  readonly continent: string | undefined
  /** The first-level subdivision: its code, or its name if the database has no codes. */
  readonly subdivision: string | undefined
  /** All codes and names that the database has for it: an area may use any of them. */
  readonly subdivisionNames: readonly string[]
  readonly city: string | undefined
  readonly asn: number | undefined
  readonly organisation: string | undefined
}

/** Reads a decoded record. The coordinates are the record's own unless they are too vague, otherwise those of its country. */
export function readPlace(schema: Schema, record: unknown): Place {
  const all = (field: DatabaseField): unknown[] =>
    schema.fields[field].map((path) => fieldAt(record, path)).filter((value) => value !== undefined && value !== '')
  const first = (field: DatabaseField): unknown => all(field)[0]
  const text = (field: DatabaseField): string | undefined => {
    const value = first(field)
    return typeof value === 'string' ? value : undefined
  }
  const country = text('country')?.toUpperCase()
  const own = { latitude: toNumber(first('latitude')), longitude: toNumber(first('longitude')) }
  const ofCountry = country === undefined ? undefined : countryCoordinates(country)
  const asn = toAsn(first('asn'))
  const isVague = country !== undefined && toNumber(first('radius')) >= VAGUE_KM
  const isOwn = isPlaced(own.latitude, own.longitude) && !(isVague && ofCountry !== undefined)
  return {
    coordinates: isOwn ? own : ofCountry,
    from: isOwn ? 'record' : ofCountry === undefined ? 'nothing' : 'country',
    country,
    continent: text('continent')?.toUpperCase(),
    subdivision: isVague ? undefined : text('subdivision'),
    subdivisionNames: isVague ? [] : all('subdivision').filter((name) => typeof name === 'string'),
    city: isVague ? undefined : text('city'),
    asn: Number.isInteger(asn) ? asn : undefined,
    organisation: text('organisation'),
  }
}

/**
 * Whether a client can have these coordinates. Some databases use 0, 0 for unknown: nobody lives there, and sites around the Gulf of Guinea
 * must not become the nearest for all these clients.
 */
export function isPlaced(latitude: number, longitude: number): boolean {
  return Math.abs(latitude) <= 90 && Math.abs(longitude) <= 180 && (latitude !== 0 || longitude !== 0)
}
