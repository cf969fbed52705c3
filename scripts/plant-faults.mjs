// @ts-check
/** Judges the simulator: plants one fault at a time in the bundle that it runs, and searches for two minutes. */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { bundleProgram } from './bundle-program.mjs'
import { ROOT } from './run.mjs'

/** @type {readonly { fault: string, subject?: string, file: string, right: string, wrong: string }[]} */
const FAULTS = JSON.parse(readFileSync(`${ROOT}packages/simulator/planted-faults.json`, 'utf8'))

/**
 * Prints the first broken promise for each fault. `args` go to each search, and their `--subjects` chooses the faults.
 * @param {readonly string[]} args
 * @returns {Promise<boolean>} Whether at least nine in ten were found.
 */
export async function searchPlanted(args) {
  const subject = args.includes('--subjects') ? args[args.indexOf('--subjects') + 1] : undefined
  const faults = FAULTS.filter((one) => one.subject === subject)
  let missed = 0
  for (const { fault, file, right, wrong } of faults) {
    const contents = readFileSync(ROOT + file, 'utf8').replace(right, () => wrong)
    const program = await bundleProgram('packages/simulator', 'src/main.ts', { path: ROOT + file, contents })
    const startedAt = performance.now()
    const search = [program, '--minutes', '2', '--no-shrink', ...args]
    const { stdout } = spawnSync(process.execPath, search, { cwd: ROOT, encoding: 'utf8' })
    const seconds = Math.round((performance.now() - startedAt) / 1000)
    const isFound = /^seed \d+ breaks/.test(stdout)
    if (!isFound) missed++
    console.log(`${isFound ? 'found' : 'MISSED'} after ${seconds} s: ${fault}\n  ${stdout.split('\n')[0]}`)
  }
  console.log(`${faults.length - missed} of ${faults.length} planted faults were found`)
  return faults.length > 0 && missed <= faults.length / 10
}
