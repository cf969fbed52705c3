// @ts-check
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { ROOT } from './run.mjs'

/**
 * Runs a command in a session and process group of its own, so that the servers of a test end with it. The group is killed when the
 * command ends, when this process exits, and when it is overdue.
 * @param {readonly string[]} command
 * @param {AbortSignal} overdue
 * @param {Record<string, string>} [env] More variables.
 * @returns {Promise<{ code: number | null, output: string }>} The code is null after a signal.
 */
export async function runProcessGroup([program = '', ...args], overdue, env = {}) {
  const leader = spawn(program, args, { cwd: ROOT, env: { ...process.env, ...env }, detached: true })
  /** @type {Buffer[]} */
  const output = []
  for (const stream of [leader.stdout, leader.stderr]) stream.on('data', (chunk) => output.push(chunk))
  const kill = () => killGroup(Number(leader.pid))
  overdue.addEventListener('abort', kill)
  process.prependListener('exit', kill)
  const [code] = await once(leader.on('exit', kill), 'close')
  process.off('exit', kill)
  overdue.removeEventListener('abort', kill)
  return { code, output: Buffer.concat(output).toString() }
}

/** @param {number} leader */
function killGroup(leader) {
  try {
    process.kill(-leader, 'SIGKILL')
  } catch {
    // All of its processes have ended.
  }
}
