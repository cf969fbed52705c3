/**
 * What tests get as `fast-check`. Every run of a suite tries the same cases, so that none fails by chance, and a quarter of
 * the stated number is enough. `npm run fuzz` tries all, and others each time.
 */
const fc = require('../../node_modules/fast-check/lib/fast-check.js')

const { setImmediate } = require('node:timers')

const LAWS = Number(process.env.FUZZ_LAWS ?? 0.25)
const FEWEST = 5

const reduced = ({ numRuns = 100, ...rest } = {}) => {
  return { ...rest, numRuns: Math.max(Math.min(numRuns, FEWEST), Math.round(numRuns * LAWS)) }
}
/** A test that did not wait for its property would pass before any case has run. */
const assert = (property, parameters) => {
  const forgotten = new Error('fc.assert returns a promise: await it, or return it')
  let isAwaited = false
  setImmediate(() => {
    if (!isAwaited) throw forgotten
  })
  const checked = fc.assert(property, reduced(parameters))
  return {
    // biome-ignore lint/suspicious/noThenProperty: A promise of its own would not notice an `await`.
    then(...handlers) {
      isAwaited = true
      return checked.then(...handlers)
    },
  }
}
/** A plain number of samples is kept. */
const sample = (arbitrary, parameters) =>
  fc.sample(arbitrary, typeof parameters === 'number' ? parameters : reduced(parameters))

// The light runner does not print the `cause` of an error.
fc.installGlobalPlugin(fc.defaultReporter({ includeErrorInReport: true }))
fc.configureGlobal({ seed: Number(process.env.FUZZ_SEED ?? 20261217) })
module.exports = { ...fc, assert, sample }
