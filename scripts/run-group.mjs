// @ts-check
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpus } from 'node:os'
import { ROOT } from './run.mjs'
import { jestCommand } from './test-suites.mjs'

/** On a dumb terminal, jest draws no progress bar over that of another group. jest.config.js reads the second variable. */
const IN_BACKGROUND = ['env', 'TERM=dumb', 'TESTS_IN_BACKGROUND=1', 'nice', '-n', '10']
const IN_OWN_NETWORK = [process.execPath, 'scripts/test-network.mjs']

/**
 * Runs what the arguments select in a group. Resolves with the exit code, and a line for the summary.
 * @param {import('./test-suites.mjs').Group} group
 * @param {readonly string[]} args For jest.
 * @returns {Promise<{ code: number, summary: string }>}
 */
export async function runGroup(group, args) {
  const [program = '', ...words] = [
    ...(group.isBackground ? IN_BACKGROUND : []),
    ...(group.needsRegistry ? [] : IN_OWN_NETWORK),
    ...jestCommand(group, args),
  ]
  const printTime = startStopwatch()
  const [code] = await once(spawn(program, words, { cwd: ROOT, stdio: 'inherit' }), 'exit')
  return { code: code ?? 1, summary: `${group.name}: ${code === 0 ? 'passed' : 'FAILED'} in ${printTime()}` }
}

/** Returns a function that prints the time since now, and how much of it the cores of the machine were idle. */
export function startStopwatch() {
  const idleMs = () => cpus().reduce((sum, { times }, _, all) => sum + times.idle / all.length, 0)
  const [startedAt, idleBefore] = [performance.now(), idleMs()]
  return () => {
    const ms = performance.now() - startedAt
    return `${(ms / 60_000).toFixed(1)} min, cores ${Math.round((100 * (idleMs() - idleBefore)) / ms)} % idle`
  }
}
