// @ts-check
/** Runs the tests that draw random cases with new seeds: for a number of cases, or for a time. */
import { setMaxListeners } from 'node:events'
import { availableParallelism } from 'node:os'
import { relative, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { playTurn } from './fuzz/play-turn.mjs'
import { formatSummary, shareTime } from './fuzz/share-time.mjs'
import { KINDS, listTargets, variableOf } from './fuzz/targets.mjs'
import { peersOf, unpackPeers } from './peers.mjs'
import { JEST, ROOT } from './run.mjs'
import { useTemporaryFolder } from './temporary-folder.mjs'
import { runInOwnNetwork } from './test-network.mjs'

const MINUTES_MAX = 10_000
/** How long a turn may go on after the time is up. The longest turn of the default size takes some four minutes. */
const OVERTIME_MINUTES = 15
const USAGE = `usage: npm run fuzz -- [OPTION...] [PATH...]

  --minutes N          share N minutes among the test files, then let the running ones finish; at most ${MINUTES_MAX}
  --seed NUMBER        the first seed (default: from the clock)
  --queries COUNT      random questions, each compared with its trace
  --histories COUNT    histories of faults in the simulator
  --inputs COUNT       mutated packets, transfers, files and store entries
  --predictions COUNT  plans and proofs against the answers: COUNT times the cases that the tests state
  --laws COUNT         all other tests with random cases: COUNT times the cases that they state
  PATH                 only the test files whose path begins with this

A COUNT of 0 leaves a kind out. With --minutes, a COUNT is the size of each file's first turn.`

const { minutes, seed, counts, paths } = readArguments()
const all = listTargets().map((target) => ({ ...target, count: counts[target.kind] ?? 0 }))
for (const path of paths) {
  if (!all.some(({ file }) => file.startsWith(path))) refuse(`no test with random cases in "${path}"`)
}
const targets = all.filter(
  ({ file, count }) => count > 0 && (paths.length === 0 || paths.some((path) => file.startsWith(path))),
)
if (targets.length === 0) refuse('nothing to run: every selected test has a count of 0')
const files = targets.map(({ file }) => file)

await import('./setup.mjs')
unpackPeers(peersOf(files))
useTemporaryFolder()
process.exitCode = minutes === undefined ? runOnce() : await runFor(minutes)

function runOnce() {
  const settings = Object.entries({ ...counts, seed })
  const flags = settings.map(([name, value]) => `--${name} ${value}`)
  console.log(`again with: npm run fuzz -- ${[...flags, ...paths].join(' ')}`)
  for (const [name, value] of settings) process.env[variableOf(name)] = `${value}`
  // The other kinds use fast-check too.
  process.env['FUZZ_LAWS'] = `${counts['laws'] || 1}`
  return runInOwnNetwork([...JEST, '--runInBand', '--runTestsByPath', ...files])
}

/** @param {number} minutes Since the start of this process. */
async function runFor(minutes) {
  const endMs = Math.max(0, Math.round(minutes * 60_000 - performance.now()))
  const timeUp = AbortSignal.timeout(endMs)
  const overdue = AbortSignal.timeout(endMs + OVERTIME_MINUTES * 60_000)
  timeUp.onabort = () => console.log(`The time is up. The running turns have ${OVERTIME_MINUTES} min to finish.`)
  const lanes = availableParallelism()
  // Each lane listens to both.
  setMaxListeners(0, overdue, process)
  console.log(`Sharing ${minutes} min among ${files.length} test files, ${lanes} at a time, from seed ${seed}.`)
  const played = await shareTime(targets, { seed, lanes, timeUp, play: (turn) => playTurn(turn, overdue) })
  console.log(`\n${formatSummary(targets, played)}`)
  return played.every(({ outcome }) => outcome === 'passed') ? 0 : 1
}

function readArguments() {
  const { values, positionals } = parseFlags()
  if (values['help']) {
    console.log(USAGE)
    process.exit(0)
  }
  /** @type {(name: string, otherwise: number) => number} */
  const wholeNumber = (name, otherwise) => {
    const text = `${values[name] ?? otherwise}`
    if (text.trim() === '') refuse(`--${name} is empty: expected a whole number from 0`)
    const number = Number(text)
    if (!Number.isSafeInteger(number) || number < 0) refuse(`--${name} ${text}: expected a whole number from 0`)
    return number
  }
  const minutes = values['minutes'] === undefined ? undefined : Number(values['minutes'])
  if (minutes !== undefined && !(minutes > 0 && minutes <= MINUTES_MAX)) {
    refuse(`--minutes ${values['minutes']}: expected a number above 0, and at most ${MINUTES_MAX}`)
  }
  const counts = Object.fromEntries(
    Object.entries(KINDS).map(([kind, { whole, turn }]) => [kind, wholeNumber(kind, minutes ? turn : whole)]),
  )
  // A final slash keeps packages/dns/ apart from packages/dns-client.
  const paths = positionals.map((path) => relative(ROOT, resolve(ROOT, path)) + (/\w\/$/.test(path) ? '/' : ''))
  return { minutes, seed: wholeNumber('seed', Date.now() % 2 ** 31), counts, paths }
}

/** @returns {{ values: Record<string, unknown>, positionals: string[] }} */
function parseFlags() {
  const numbers = ['minutes', 'seed', ...Object.keys(KINDS)].map((name) => [name, { type: 'string' }])
  try {
    return parseArgs({ options: { ...Object.fromEntries(numbers), help: { type: 'boolean' } }, allowPositionals: true })
  } catch (error) {
    return refuse(/** @type {Error} */ (error).message)
  }
}

/**
 * @param {string} problem
 * @returns {never}
 */
function refuse(problem) {
  console.error(`${problem}\n\n${USAGE}`)
  process.exit(2)
}
