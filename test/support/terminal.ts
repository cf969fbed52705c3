import { type SpawnOptionsWithoutStdio, spawn } from 'node:child_process'
import { existsSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { eventually } from './processes.ts'

/** A shell command in a pseudo-terminal, which `script` of util-linux provides. */
export class Terminal {
  /** All that was written to the terminal. */
  output = ''
  readonly closed: Promise<unknown>
  readonly #process

  constructor(command: string, options: SpawnOptionsWithoutStdio = {}) {
    this.#process = spawn('script', ['-qec', command, '/dev/null'], { timeout: 150_000, ...options })
    this.#process.stdout.on('data', (data) => {
      this.output += data
    })
    this.closed = new Promise((resolve) => this.#process.on('close', resolve))
  }

  type(keys: string): void {
    this.#process.stdin.write(keys)
  }
}

/** Types each line and Tab into an interactive shell, and returns the lines as they were completed. None of them is run. */
export async function pressTab(
  shell: string,
  lines: readonly string[],
  options: SpawnOptionsWithoutStdio & { readonly cwd: string },
): Promise<readonly string[]> {
  const file = join(options.cwd, 'completed')
  rmSync(file, { force: true })
  const read = (): string[] => (existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [])
  const terminal = new Terminal(shell, options)
  // Ctrl-A goes to the start of the line.
  for (const [i, line] of ['', ...lines].entries()) {
    terminal.type(`${line}${line && '\t'} >> completed\u0001echo \r`)
    await eventually(read, (done) => done.length > i)
  }
  terminal.type('exit\r')
  await terminal.closed
  return read().slice(1)
}
