// @ts-check
/** The machines of lab.sh, and the commands of the manual on them. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { ROOT } from '../../run.mjs'

const SCRIPT = join(ROOT, 'scripts/release/clusters/lab.sh')
/** The folder of the lab. */
export const LAB = /** @type {string} */ (process.env['LAB'])
/** The numbers of the machines. The operator works on the router. */
export const MACHINES = { operator: 0, fra: 1, iad: 2, sin: 3, docker: 4 }
/** @typedef {keyof typeof MACHINES} Machine */

const COMMAND_MINUTES_MAX = 20
/** @type {Set<import('node:child_process').ChildProcess>} */
const running = new Set()

/**
 * Runs lab.sh. Rejects with its output unless it ends with 0.
 * @param {...(string | number)} args
 */
export async function lab(...args) {
  const child = spawn(SCRIPT, args.map(String), {
    cwd: LAB,
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: COMMAND_MINUTES_MAX * 60_000,
  })
  running.add(child)
  const [out, errors, [code, signal]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')])
  running.delete(child)
  const command = args[0] === 'in' ? args.at(-1) : `lab.sh ${args.join(' ')}`
  if (code !== 0) throw new Error(`${command}\nended with ${code ?? signal}:\n${out}${errors}`)
  return out.trim()
}

/** Ends all machines. A command that still runs could start another one meanwhile, so those end first. */
export function closeLab() {
  for (const child of running) child.kill('SIGKILL')
  if (existsSync(join(LAB, 'cgroups'))) spawnSync(SCRIPT, ['down'], { stdio: 'inherit' })
}

/**
 * Runs a command of the shell in the home folder of a machine.
 * @param {Machine} machine
 * @param {string} command
 */
export function on(machine, command) {
  return lab('in', MACHINES[machine], 'bash', '-o', 'pipefail', '-ec', `cd; PATH=$LAB/bin:$PATH\n${command}`)
}

/**
 * Repeats `look` until it returns something that matches. Returns that.
 * @param {() => Promise<string> | string} look It may throw.
 * @param {RegExp} pattern
 */
export async function until(look, pattern, seconds = 240) {
  for (const end = performance.now() + seconds * 1000; ; await sleep(1000)) {
    const seen = await Promise.resolve()
      .then(look)
      .catch((error) => {
        if (performance.now() > end) throw error
      })
    if (seen !== undefined && pattern.test(seen)) return seen
    if (performance.now() > end) throw new Error(`waited in vain for ${pattern}; last seen: ${seen}`)
  }
}

/** The commands of a how-to, which a scenario runs in the order of the page. */
export class Page {
  /** @param {string} name @param {Machine} machine */
  constructor(name, machine) {
    const page = readFileSync(join(ROOT, `docs/how-to/${name}.md`), 'utf8')
    const blocks = [...page.matchAll(/^```console run=clusters\n(.*?)^```/gms)].map(([, block = '']) => block)
    this.commands = blocks.flatMap((block) => block.replaceAll('\\\n', '').match(/(?<=^\$ ).*/gm) ?? [])
    this.machine = machine
  }

  /**
   * Runs the next commands, up to the first one that contains `words`. Returns the output of that one.
   * @param {string} words
   */
  async through(words) {
    const count = this.commands.findIndex((command) => command.includes(words)) + 1
    if (count === 0) throw new Error(`no command with "${words}" is left on the page`)
    let output = ''
    for (const command of this.commands.splice(0, count)) {
      console.log(`  $ ${command}`)
      output = await on(this.machine, `{ ${command}\n} 2>&1`)
    }
    return output
  }

  end() {
    claim('all commands of the page have run', this.commands.length === 0, this.commands.join('\n'))
  }
}

/**
 * A claim that does not hold fails the run, but the scenario goes on.
 * @param {string} what
 * @param {boolean} holds
 */
export function claim(what, holds, details = '') {
  console.log(holds ? `ok      ${what}` : `FAILED  ${what}\n${details}`)
  if (!holds) process.exitCode = 1
}
