/**
 * What tests get as `fast-check`. Every run of a suite tries the same cases, so that none fails by chance, and a quarter of
 * the stated number is enough. `npm run fuzz` tries all, and others each time.
 */
const fc = require('../../node_modules/fast-check/lib/cjs/fast-check.js')

const LAWS = Number(process.env.FUZZ_LAWS ?? 0.25)
const FEWEST = 5

const reduced = ({ numRuns = 100, ...rest } = {}) => {
  return { ...rest, numRuns: Math.max(Math.min(numRuns, FEWEST), Math.round(numRuns * LAWS)) }
}
const assert = (property, parameters) => fc.assert(property, reduced(parameters))
/** A plain number of samples is kept. */
const sample = (arbitrary, parameters) =>
  fc.sample(arbitrary, typeof parameters === 'number' ? parameters : reduced(parameters))

// The light runner does not print the `cause` of an error.
fc.configureGlobal({ seed: Number(process.env.FUZZ_SEED ?? 20261217), includeErrorInReport: true })
module.exports = { ...fc, assert, sample }
