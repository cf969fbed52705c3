// @ts-check
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { openDatabase } from '@windrose/geo/databases/open-database'
import { reduceDatabases } from '@windrose/geo/databases/reduce-databases'
import { composeGazetteer } from '@windrose/geo/places/compose-gazetteer'

/**
 * Large regions whose name at DB-IP is in neither list.
 * @type {Record<string, string>}
 */
const OTHER_NAMES = { 'CN-NM': 'Inner Mongolia', 'CN-XZ': 'Tibet', 'RU-PRI': 'Primorye', 'RU-SA': 'Sakha' }

/**
 * Writes the included database and the gazetteer into `out`.
 * @param {{ dbip: string, iso: string, isoEnglish: string }} folders the unpacked packages
 * @param {string} out
 */
export async function writeGeoData({ dbip, iso, isoEnglish }, out) {
  const databases = ['ipv4', 'ipv6'].map((family) => {
    const database = openDatabase(join(dbip, `dbip-city-${family}.mmdb`))
    if ('problem' in database) throw new Error(database.problem)
    return database
  })
  /** @type {{ iso31662: { code: string, name: string, parent: string }[] }} */
  const { iso31662 } = await import(join(iso, '2.js'))
  /** @type {Record<string, { regions: { iso: string, names: { geonames?: string, en?: string } }[] }>} */
  const english = JSON.parse(readFileSync(join(isoEnglish, 'data/iso3166-2.json'), 'utf8'))
  const subdivisions = iso31662.map(({ code, name, parent }) => {
    const { names } = english[code.slice(0, 2)]?.regions.find((region) => region.iso === code.slice(3)) ?? {}
    return {
      code,
      parent,
      names: [name, names?.geonames, names?.en, OTHER_NAMES[code]].filter((candidate) => candidate !== undefined),
    }
  })
  /** @type {(name: string, content: string | Uint8Array) => void} */
  const write = (name, content) => {
    const packed = gzipSync(content, { level: 9 })
    writeFileSync(join(out, name), packed)
    console.log(`${name}: ${content.length} octets, packed ${packed.length}`)
  }
  // The reduction reads the states from the gazetteer.
  write('gazetteer.json.gz', JSON.stringify(composeGazetteer(databases, subdivisions)))
  write('included.mmdb.gz', reduceDatabases(databases, 'DBIP-City-Lite'))
}
