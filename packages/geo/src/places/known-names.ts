import { foldPlaceName } from '../areas/area-table.ts'
import type { NamedAreas } from '../areas/named-areas.ts'
import type { Database } from '../mmdb/database.ts'
import { FieldReader } from '../mmdb/field-reader.ts'
import { RecordNumbers } from '../mmdb/record-numbers.ts'
import { dataOffset, readTreeRecord, type SearchTree } from '../mmdb/search-tree.ts'
import { readAsn } from './network-map.ts'
import { compileField, firstString } from './region-table.ts'

/** The names that databases have, for the kinds of areas whose names can be misspelt. */
export interface KnownNames {
  /** By country for which an area names a city: its cities as the databases write them, by folded name. */
  readonly cities: ReadonlyMap<string, ReadonlyMap<string, string>>
  readonly subdivisions: ReadonlyMap<string, ReadonlyMap<string, string>>
  /** The AS numbers that areas name and that have networks. */
  readonly asns: ReadonlySet<number>
}

/**
 * Finds which of the named cities, subdivisions and AS numbers the databases have. Reads all records once instead of walking the addresses,
 * which is much faster than compiling a map.
 */
export function readKnownNames(databases: readonly Database[], named: NamedAreas): KnownNames {
  const cities = new Map(named.cities.keys().map((country) => [country, new Map<string, string>()]))
  const subdivisions = new Map(named.subdivisions.keys().map((country) => [country, new Map<string, string>()]))
  const asns = new Set<number>()
  for (const database of databases) {
    const { tree, schema } = database
    const fields = new FieldReader(tree)
    const country = compileField(schema, 'country')
    const asn = named.asns.length === 0 ? [] : compileField(schema, 'asn')
    const collectors = [
      { names: cities, paths: compileField(schema, 'city') },
      { names: subdivisions, paths: compileField(schema, 'subdivision') },
    ].filter(({ names, paths }) => names.size > 0 && paths.length > 0)
    if (asn.length === 0 && collectors.length === 0) continue
    forEachRecord(tree, (offset) => {
      const number = readAsn(fields, offset, asn)
      if (number !== undefined) asns.add(number)
      if (collectors.length === 0) return
      const code = firstString(fields, offset, country).toUpperCase()
      for (const { names, paths } of collectors) {
        const ofCountry = names.get(code)
        if (ofCountry === undefined) continue
        for (const path of paths) {
          const name = fields.string(offset, path)
          if (name !== '') ofCountry.set(foldPlaceName(name), name)
        }
      }
    })
  }
  return { cities, subdivisions, asns: new Set(named.asns.filter((asn) => asns.has(asn))) }
}

/** Calls `visit` with the data offset of each distinct record. */
function forEachRecord(tree: SearchTree, visit: (offset: number) => void): void {
  const seen = new RecordNumbers()
  for (let node = 0; node < tree.nodeCount; node++) {
    for (const bit of [0, 1]) {
      const record = readTreeRecord(tree, node, bit)
      if (record <= tree.nodeCount || seen.get(record) >= 0) continue
      seen.add(record, 0)
      visit(dataOffset(tree, record))
    }
  }
}
