// @ts-check
import { cpus } from 'node:os'
import { hasPassed } from './passes.mjs'

/**
 * Says how many files have passed on which commit, and names each file that needs a look.
 * @param {readonly import('./run-job.mjs').Result[]} results
 * @returns {string}
 */
export function formatSummary(results) {
  const commits = results.filter(hasPassed).map(({ commit }) => commit)
  const counts = [...new Set(commits)].map(
    (commit) => `${commits.filter((other) => other === commit).length} of ${results.length} files passed on ${commit}`,
  )
  const others = results.filter(({ outcome }) => outcome !== 'pass')
  return [...counts, ...others.map(({ outcome, file }) => `${outcome.toUpperCase()} ${file}`).sort()].join('\n')
}

/** Returns a function that prints the time since now, and how much of it the cores of the machine were idle. */
export function startStopwatch() {
  const idleMs = () => cpus().reduce((sum, { times }, _, all) => sum + times.idle / all.length, 0)
  const startedAt = performance.now()
  const idleBefore = idleMs()
  return () => {
    const ms = performance.now() - startedAt
    return `${(ms / 60_000).toFixed(1)} min, cores ${Math.round((100 * (idleMs() - idleBefore)) / ms)} % idle`
  }
}
