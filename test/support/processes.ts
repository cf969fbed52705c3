import { type ChildProcess, spawn } from 'node:child_process'
import { globalAgent } from 'node:http'
import { join } from 'node:path'
import { runInThisContext } from 'node:vm'
import type { run } from '../../packages/cli/src/run.ts'
import type { Surroundings } from '../../packages/terminal/src/surroundings.ts'
import { type Captured, capture } from '../../packages/terminal/src/testing/capture.ts'
import { ROOT } from '../source-files.ts'
import { watchAnswerFailures } from './answer-failures.ts'

/** A program that a test runs, with all of its output. It is ended by its pid after the test. */
export class Running {
  readonly process: ChildProcess
  output = ''
  readonly exited: Promise<number | null>
  /** Resolves later than `exited`: when all of `output` has arrived. Only for programs that leave no other process behind. */
  readonly closed: Promise<number | null>

  constructor(command: string, args: readonly string[], options: { cwd?: string; env?: Record<string, string> } = {}) {
    this.process = spawn(command, args, {
      cwd: options.cwd ?? ROOT,
      env: { ...process.env, PATH: `${process.env['PATH']}:/usr/sbin:/sbin`, ...options.env },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    for (const stream of [this.process.stdout, this.process.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => {
        this.output += text
      })
    }
    if (this.process.stderr) watchAnswerFailures(this.process.stderr)
    this.closed = new Promise((resolve) => this.process.on('close', (code) => resolve(code)))
    this.exited = new Promise((resolve) => {
      this.process.on('exit', (code) => resolve(code))
      this.process.on('error', (error) => {
        this.output += error.message
        resolve(null)
      })
    })
  }

  signal(signal: NodeJS.Signals): void {
    this.process.kill(signal)
  }

  /** Ends the program, if necessary by force. Returns its exit code. */
  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<number | null> {
    if (this.process.exitCode === null && this.process.signalCode === null) this.process.kill(signal)
    const late = setTimeout(() => this.process.kill('SIGKILL'), 60_000)
    const code = await this.exited
    clearTimeout(late)
    return code
  }
}

export const WINDROSE: string = join(ROOT, 'packages/cli/bin/windrose.js')

/** Runs a windrose command to its end: in this process, unless it starts or replaces programs. */
export async function windrose(...args: string[]): Promise<{ code: number | null; output: string }> {
  if (NEED_A_PROCESS.includes(args[0]!)) return windroseProcess(...args)
  const { code, output } = await windroseIn({}, ...args)
  return { code, output }
}

/** Runs a verb of this or another installation against a server. Throws with its output if it fails. */
export async function runVerb(program: string, { api }: { readonly api: string }, ...args: string[]): Promise<void> {
  const running = new Running(process.execPath, [program, ...args, '--api', api])
  if ((await running.closed) !== 0) throw new Error(`windrose ${args.join(' ')}: ${running.output}`)
}

const NEED_A_PROCESS = ['serve', 'agent', 'kubernetes', 'demo', 'upgrade']

/** Runs a verb in this process, with a directory, variables, an input or a Ctrl-C of its own. */
export async function windroseIn(more: Partial<Surroundings>, ...args: string[]): Promise<Captured & { code: number }> {
  const [given, captured] = capture(more)
  const code = await loadCommand().run(args, given)
  // As at the end of a process: the next verb must not reach a server that has been replaced meanwhile.
  for (const socket of Object.values(globalAgent.freeSockets).flat()) socket?.destroy()
  return { ...captured, code }
}

/** Runs a windrose command to its end, in a process of its own. */
async function windroseProcess(...args: string[]): Promise<{ code: number | null; output: string }> {
  const running = new Running(process.execPath, [WINDROSE, ...args])
  const code = await running.closed
  return { code, output: running.output }
}

/**
 * The bundle, loaded by Node and not by jest: it needs no transformation, finds its threads and data, and stays loaded for all test
 * files of this process. Jest replaces `node:module`, so the real one is taken from the main context.
 */
function loadCommand(): { run: typeof run } {
  const { createRequire } = runInThisContext('process').getBuiltinModule('node:module')
  return createRequire(WINDROSE)('../dist/bundle/run.js')
}

/**
 * Repeats a question until the answer is right, less and less often. After the time limit it fails with the last answer.
 */
export async function eventually<T>(
  look: () => T | Promise<T>,
  isRight: (value: T) => boolean,
  withinMs = 120_000,
): Promise<T> {
  const startedAt = Date.now()
  for (;;) {
    const value = await look()
    if (isRight(value)) return value
    const waitedMs = Date.now() - startedAt
    if (waitedMs > withinMs) throw new Error(`not within ${withinMs} ms; the last was ${JSON.stringify(value)}`)
    await new Promise((resolve) => setTimeout(resolve, Math.min(200, Math.max(20, waitedMs / 10))))
  }
}

export function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

/** Ends a process that another one has started. Resolves when it is gone. */
export async function endProcess(pid: number): Promise<void> {
  if (!isAlive(pid)) return
  process.kill(pid, 'SIGTERM')
  await eventually(
    () => isAlive(pid),
    (alive) => !alive,
  )
}
