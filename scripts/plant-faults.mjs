// @ts-check
/** Judges the simulator: plants one fault at a time in the bundle that it runs, and plays its history or searches for two minutes. */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { bundleProgram } from './bundle-program.mjs'
import { ROOT } from './run.mjs'

/** @typedef {{ file: string, right: string, wrong: string }} Change */

/** @type {readonly (Change & { fault: string, subject?: string, history?: string })[]} */
const FAULTS = JSON.parse(readFileSync(`${ROOT}packages/simulator/planted-faults.json`, 'utf8'))

/** @type {Readonly<Record<string, Change>>} */
const PARTS = JSON.parse(readFileSync(`${ROOT}packages/simulator/broken-parts.json`, 'utf8'))

/** @param {Change} change */
function bundleWith({ file, right, wrong }) {
  const source = readFileSync(ROOT + file, 'utf8')
  if (!source.includes(right)) throw new Error(`cannot plant a fault: ${file} does not contain "${right}"`)
  const contents = source.replace(right, () => wrong)
  return bundleProgram('packages/simulator', 'src/main.ts', { path: ROOT + file, contents })
}

/**
 * Bundles the simulator with one part of the server broken, and returns the path of the program.
 * @param {string} [part]
 */
export function bundleWithout(part = '') {
  const change = new Map(Object.entries(PARTS)).get(part)
  if (change !== undefined) return bundleWith(change)
  console.error(`--without ${JSON.stringify(part)}: expected ${Object.keys(PARTS).join(' or ')}`)
  process.exit(2)
}

/**
 * Prints the first broken promise for each fault. `args` go to each search, and their `--subjects` or `--history` chooses the faults.
 * @param {readonly string[]} args
 * @returns {Promise<boolean>} Whether at least nine in ten were found, and all that have a history.
 */
export async function searchPlanted(args) {
  const [subject, only] = ['--subjects', '--history'].map((option) =>
    args.includes(option) ? args[args.indexOf(option) + 1] : undefined,
  )
  const faults = FAULTS.filter((planted) =>
    only === undefined ? planted.subject === subject : planted.history === only,
  )
  const missed = []
  for (const { fault, history, ...change } of faults) {
    const program = await bundleWith(change)
    const startedAt = performance.now()
    const search = [
      program,
      ...(history === undefined ? ['--minutes', '2'] : ['--history', history]),
      '--no-shrink',
      ...args,
    ]
    const { stdout } = spawnSync(process.execPath, search, { cwd: ROOT, encoding: 'utf8' })
    const seconds = Math.round((performance.now() - startedAt) / 1000)
    // A fault that merely crashes the server says nothing about the judges.
    const isFound = /^seed \d+ breaks (?!no bug)/.test(stdout)
    if (!isFound) missed.push({ history })
    console.log(`${isFound ? 'found' : 'MISSED'} after ${seconds} s: ${fault}\n  ${stdout.split('\n')[0]}`)
  }
  console.log(`${faults.length - missed.length} of ${faults.length} planted faults were found`)
  return (
    faults.length > 0 && missed.length <= faults.length / 10 && missed.every(({ history }) => history === undefined)
  )
}
