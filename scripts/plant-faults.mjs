// @ts-check
/** Judges the simulator: plants one fault at a time in the bundle that it runs, and plays its history or searches for two minutes. */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { bundleProgram } from './bundle-program.mjs'
import { ROOT } from './run.mjs'

/** @type {readonly { fault: string, subject?: string, history?: string, file: string, right: string, wrong: string }[]} */
const FAULTS = JSON.parse(readFileSync(`${ROOT}packages/simulator/planted-faults.json`, 'utf8'))

/**
 * Prints the first broken promise for each fault. `args` go to each search, and their `--subjects` or `--history` chooses the faults.
 * @param {readonly string[]} args
 * @returns {Promise<boolean>} Whether at least nine in ten were found, and all that have a history.
 */
export async function searchPlanted(args) {
  const [subject, only] = ['--subjects', '--history'].map((option) =>
    args.includes(option) ? args[args.indexOf(option) + 1] : undefined,
  )
  const faults = FAULTS.filter((one) => (only === undefined ? one.subject === subject : one.history === only))
  const missed = []
  for (const { fault, history, file, right, wrong } of faults) {
    const contents = readFileSync(ROOT + file, 'utf8').replace(right, () => wrong)
    const program = await bundleProgram('packages/simulator', 'src/main.ts', { path: ROOT + file, contents })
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
