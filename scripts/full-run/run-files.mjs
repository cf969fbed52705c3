// @ts-check
/** Decides when each slow test file runs, and whether it runs again. */
import { makeJobs } from './jobs.mjs'

/** @typedef {import('./jobs.mjs').Job} Job */
/** @typedef {import('./run-job.mjs').Result} Result */

/**
 * Runs as many files at once as the cores carry. At the end, each file that has only timed out runs once more, alone.
 * @param {readonly string[]} files
 * @param {{ cores: number, run: (job: Job) => Promise<Result[]>, onResult: (result: Result) => void }} options
 * @returns {Promise<Result[]>} The last result of each file.
 */
export async function runFiles(files, { cores, run, onResult }) {
  /** @type {Map<string, Result>} */
  const results = new Map()
  /** @param {Job} job */
  const runAndReport = async (job) => {
    for (const result of await run(job)) {
      if (results.has(result.file) && result.outcome === 'pass') result.outcome = 'flaky'
      results.set(result.file, result)
      onResult(result)
    }
  }
  await runWithin(cores, makeJobs(files), runAndReport)
  const timedOut = files.filter((file) => results.get(file)?.outcome === 'timeout')
  for (const job of timedOut.flatMap((file) => makeJobs([file]))) await runAndReport(job)
  return [...results.values()]
}

/**
 * Whenever a job ends, starts the first waiting ones that fit.
 * @param {number} cores
 * @param {readonly Job[]} jobs
 * @param {(job: Job) => Promise<void>} run
 */
async function runWithin(cores, jobs, run) {
  const waiting = new Set(jobs)
  /** @type {Map<Job, Promise<Job>>} */
  const running = new Map()
  while (waiting.size + running.size > 0) {
    for (const job of waiting) {
      if (!canRunTogether([...running.keys(), job], cores)) continue
      const ended = run(job).then(() => job)
      waiting.delete(job)
      running.set(job, ended)
    }
    running.delete(await Promise.race(running.values()))
  }
}

/**
 * @param {readonly Job[]} jobs
 * @param {number} cores
 */
function canRunTogether(jobs, cores) {
  if (jobs.length === 1) return true
  const foreground = jobs.filter(({ group }) => !group.isBackground)
  if (foreground.length > 1 && foreground.some(({ group }) => group.isSerial)) return false
  return jobs.reduce((sum, { group }) => sum + group.cores, 0) <= cores
}
