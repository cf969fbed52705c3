// @ts-check
/** Calls jest for one job, and reads what became of each file. */
import { randomUUID } from 'node:crypto'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { runProcessGroup } from '../process-group.mjs'
import { ROOT } from '../run.mjs'
import { jestCommand } from '../test-suites.mjs'

/** @typedef {'pass' | 'flaky' | 'skip' | 'timeout' | 'fail'} Outcome */
/** @typedef {{ file: string, outcome: Outcome, seconds: number, commit: string }} Result */
/**
 * What `jest --json` says about a file.
 * @typedef {object} Report
 * @property {string} name
 * @property {'passed' | 'focused' | 'skipped' | 'failed'} status
 * @property {string} message
 * @property {number} startTime
 * @property {number} endTime
 * @property {{ status: string, failureMessages: string[] }[]} assertionResults
 */

/** The longest time limit of any test. Tests in the background get it, because they may have only a tenth of a core. */
const LONGEST_TEST_MS = 1_800_000
/** After how long a job counts as hung. Jest cannot end a test that blocks its thread. */
const HUNG_MS = 2 * LONGEST_TEST_MS
/**
 * The command that runs a job with a low priority. Linux may share the cores by session. Then the priority of the session counts, and not
 * that of the process.
 */
const IN_BACKGROUND = ['sh', '-c', '(echo 10 > /proc/self/autogroup) 2> /dev/null; exec nice -n 10 "$@"', 'sh']
const IN_OWN_NETWORK = [process.execPath, 'scripts/test-network.mjs']
/**
 * Matches the messages of a timeout. The limits of jest, of `eventually` and `until`, and of Playwright. An assertion that quotes them
 * begins differently. The light runner puts the name of the test first.
 */
const TIMED_OUT =
  /^(.*\n {4})?(\w*Error: )?(thrown: "Exceeded timeout of |not within \d+ ms|[\w.]+: Timeout \d+ms exceeded)/
/**
 * Matches a failure outside any test. Jest reports a failure of `afterAll`, or of loading the file, only in this text. One such failure
 * follows from a timeout: `afterAll` cannot stop what `beforeAll` has not started.
 */
const FAILED_OUTSIDE_TESTS = /Test suite failed to run(?!\s+TypeError: Cannot read properties of undefined)/

/**
 * Runs jest for one job, and gives the result of each file. Prints the output of jest if something has failed.
 * @param {import('./jobs.mjs').Job} job
 * @param {{ args: readonly string[], commit: string, isVerbose: boolean }} options
 * @returns {Promise<Result[]>}
 */
export async function runJob({ group, files }, { args, commit, isVerbose }) {
  const path = join(tmpdir(), `windrose-${randomUUID()}.json`)
  // Exit code 0 for failed tests leaves the other codes to faults of the whole job: a crash, or a packet to the outside.
  const options = ['--runInBand', '--forceExit', '--json', `--outputFile=${path}`, '--testFailureExitCode=0']
  if (group.isBackground) options.push(`--testTimeout=${LONGEST_TEST_MS}`)
  const command = [
    ...(group.isBackground ? IN_BACKGROUND : []),
    ...(group.needsRegistry ? [] : IN_OWN_NETWORK),
    ...jestCommand(files, [...args, ...options]),
  ]
  const overdue = AbortSignal.timeout(HUNG_MS)
  const { code, output } = await runProcessGroup(command, overdue)
  /** @type {{ testResults?: Report[] }} */
  const { testResults: reports = [] } = code === 0 && existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {}
  rmSync(path, { force: true })
  const results = files.map((file) => {
    const report = reports.find(({ name }) => name === resolve(ROOT, file))
    const seconds = report ? Math.round((report.endTime - report.startTime) / 1000) : 0
    return { file, outcome: report ? outcomeOf(report) : 'fail', seconds, commit }
  })
  if (isVerbose || results.some(hasFailed)) console.log(output)
  if (overdue.aborted) console.log(`Killed after ${HUNG_MS / 60_000} min: ${files.join(' ')}`)
  return results
}

/** @param {Result} result */
export function hasFailed({ outcome }) {
  return outcome === 'fail' || outcome === 'timeout'
}

/**
 * @param {Report} report
 * @returns {Outcome}
 */
function outcomeOf({ status, message, assertionResults }) {
  if (status !== 'failed') return assertionResults.some((test) => test.status === 'passed') ? 'pass' : 'skip'
  if (FAILED_OUTSIDE_TESTS.test(stripVTControlCharacters(message))) return 'fail'
  const failures = assertionResults.flatMap(({ failureMessages }) => failureMessages).map(stripVTControlCharacters)
  return failures.length > 0 && failures.every((failure) => TIMED_OUT.test(failure)) ? 'timeout' : 'fail'
}
