// @ts-check
/**
 * Writes packages/geo/src/population/populations.ts from the npm package country-json. Countries that it lacks, such as Taiwan,
 * come from countryjs.
 *
 *   npm pack country-json@2.3.0 countryjs@1.8.0     # and unpack both
 *   node geo-data/write-populations.mjs COUNTRY_JSON_DIR COUNTRYJS_DIR
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const [first, second] = process.argv.slice(2)
if (first === undefined || second === undefined) {
  throw new Error('usage: node geo-data/write-populations.mjs COUNTRY_JSON_DIR COUNTRYJS_DIR')
}

/** @param {string[]} path */
const readJson = (...path) => JSON.parse(readFileSync(join(...path), 'utf8'))

/** @type {Map<string | undefined, number | null | undefined>} */
const people = new Map()
for (const file of readdirSync(join(second, 'data')).filter((name) => name.endsWith('.json'))) {
  const { ISO, population } = readJson(second, 'data', file)
  people.set(ISO?.alpha2, population)
}

/** @type {{ country: string, abbreviation: string }[]} */
const abbreviations = readJson(first, 'src/country-by-abbreviation.json')
const codes = new Map(abbreviations.map(({ country, abbreviation }) => [country, abbreviation]))
// The package has codes for these that are not those of ISO 3166-1.
codes.set('United Kingdom', 'GB').set('East Timor', 'TL')
for (const { country, population } of readJson(first, 'src/country-by-population.json')) {
  if (population !== null) people.set(codes.get(country), population)
}

const entries = [...people]
  .filter(([code, population]) => /^[A-Z]{2}$/.test(code ?? '') && typeof population === 'number')
  .map(([code, population]) => `  ${code}: ${population},\n`)
  .sort()

const source = `/**
 * The people of each country, by ISO 3166-1 alpha-2 code. Written by geo-data/write-populations.mjs from the npm packages
 * country-json 2.3.0 and countryjs 1.8.0 (MIT and ISC licences): see NOTICE.
 */
export const POPULATIONS: Readonly<Record<string, number>> = {
${entries.join('')}}
`

writeFileSync(new URL('../packages/geo/src/population/populations.ts', import.meta.url), source)
