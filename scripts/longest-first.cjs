const { readFileSync, statSync } = require('node:fs')
const { relative } = require('node:path')

/**
 * The longest files of each kind come first. The labs of the manual stay together: Linux may share the cores by session, and each of
 * their services has one, so they would starve other tests.
 */
const FIRST = [
  /^test\/(manual\/add-a-|fuzz\/health-promises|predictions\/losses)|\/seeds\.test/,
  /^test\/(manual|peers|predictions)\//,
  /^test\/(releases|xdp)\//,
  /^test\/chaos\//,
  /^(packages\/simulator|test)\//,
]

/** The order of test files: `FIRST`, then those with random cases, then the largest. What would run alone at the end is short. */
module.exports = class {
  sort(tests) {
    const rankOf = ({ path, context }) => {
      const rank = FIRST.findIndex((pattern) => pattern.test(relative(context.config.rootDir, path)))
      if (rank >= 0) return rank
      return FIRST.length + (/fast-check|FUZZ/.test(readFileSync(path, 'utf8')) ? 0 : 1)
    }
    const ranks = new Map(tests.map((test) => [test, rankOf(test)]))
    return [...tests].sort((a, b) => ranks.get(a) - ranks.get(b) || statSync(b.path).size - statSync(a.path).size)
  }
  allFailedTests(tests) {
    return tests
  }
  shard(tests) {
    return tests
  }
  cacheResults() {}
}
