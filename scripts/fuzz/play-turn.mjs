// @ts-check
import { runProcessGroup } from '../process-group.mjs'
import { JEST } from '../run.mjs'
import { formatReplay } from './share-time.mjs'
import { variableOf } from './targets.mjs'

/**
 * Runs a test file in a network of its own, and prints the output if it fails. Kills it when it is overdue.
 * @param {import('./share-time.mjs').Turn} turn
 * @param {AbortSignal} overdue
 * @returns {Promise<import('./share-time.mjs').PlayedTurn>}
 */
export async function playTurn(turn, overdue) {
  const startedAt = performance.now()
  const jest = [process.execPath, 'scripts/test-network.mjs', ...JEST, '--runTestsByPath', turn.file]
  const env = { FUZZ_LAWS: '1', [variableOf(turn.kind)]: `${turn.count}`, FUZZ_SEED: `${turn.seed}` }
  const { code, output } = await runProcessGroup(jest, overdue, env)

  const ms = performance.now() - startedAt
  if (code === 0) console.log(`PASS ${turn.file} (--${turn.kind} ${turn.count}, ${Math.round(ms / 1000)} s)`)
  else console.log(`${output}again with: ${formatReplay(turn)}`)
  if (code === null && overdue.aborted) return { ...turn, ms, outcome: 'hung' }
  return { ...turn, ms, outcome: code === 0 ? 'passed' : 'failed' }
}
