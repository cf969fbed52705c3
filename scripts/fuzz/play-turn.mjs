// @ts-check
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { JEST, ROOT } from '../run.mjs'
import { printReplay } from './share-time.mjs'
import { variableOf } from './targets.mjs'

/**
 * Runs a test file in a network of its own, and prints the output if it fails. Kills it when it is overdue.
 * @param {import('./share-time.mjs').Turn} turn
 * @param {AbortSignal} overdue
 * @returns {Promise<import('./share-time.mjs').PlayedTurn>}
 */
export async function playTurn(turn, overdue) {
  const startedAt = performance.now()
  const jest = spawn(process.execPath, ['scripts/test-network.mjs', ...JEST, '--runTestsByPath', turn.file], {
    cwd: ROOT,
    env: { ...process.env, FUZZ_LAWS: '1', [variableOf(turn.kind)]: `${turn.count}`, FUZZ_SEED: `${turn.seed}` },
    // A process group, so that the servers of the test end with it.
    detached: true,
  })
  /** @type {Buffer[]} */
  const output = []
  for (const stream of [jest.stdout, jest.stderr]) stream.on('data', (chunk) => output.push(chunk))
  const kill = () => killGroup(Number(jest.pid))
  overdue.addEventListener('abort', kill)
  process.prependListener('exit', kill)
  const [code] = await once(jest.on('exit', kill), 'close')
  process.off('exit', kill)
  overdue.removeEventListener('abort', kill)

  const ms = performance.now() - startedAt
  if (code === 0) console.log(`PASS ${turn.file} (--${turn.kind} ${turn.count}, ${Math.round(ms / 1000)} s)`)
  else console.log(`${Buffer.concat(output)}again with: ${printReplay(turn)}`)
  if (code === null && overdue.aborted) return { ...turn, ms, outcome: 'hung' }
  return { ...turn, ms, outcome: code === 0 ? 'passed' : 'failed' }
}

/** @param {number} leader */
function killGroup(leader) {
  try {
    process.kill(-leader, 'SIGKILL')
  } catch {
    // All of its processes have ended.
  }
}
