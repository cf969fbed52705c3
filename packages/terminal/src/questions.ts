import { createInterface } from 'node:readline'
import { CommandFailure, ExitCode } from './exit-code.ts'
import { visible } from './output.ts'
import { endProgress } from './progress/progress.ts'
import { Interrupted, surroundings } from './surroundings.ts'

/** Asks on the terminal, unless `yes` is given. Throws a CommandFailure if the answer is not yes, or nobody can be asked. */
export async function confirm(question: string, { yes }: { readonly yes?: boolean }): Promise<void> {
  if (yes) return
  const { stdin, stderr } = surroundings()
  if (!stdin.isTTY) throw new CommandFailure('nothing has changed: without a terminal, add --yes', ExitCode.usage)
  endProgress()
  const terminal = createInterface({ input: stdin, output: stderr, prompt: `${question} [y/N] ` })
  terminal.prompt()
  // Unlike `question`, the iterator ends at Ctrl-C and Ctrl-D.
  const { value = '' } = await terminal[Symbol.asyncIterator]().next()
  terminal.close()
  if (!/^y(es)?$/i.test(value.trim())) throw new CommandFailure('cancelled, nothing has changed')
}

/** Asks on the terminal, and does not show the answer. Rejects with `Interrupted` at Ctrl-C. Ctrl-D gives an empty answer. */
export async function askSecret(question: string): Promise<string> {
  const { stdin, stderr } = surroundings()
  endProgress()
  // It turns the terminal's echo off, and has no output for its own.
  const terminal = createInterface({ input: stdin, terminal: true, historySize: 0 })
  stderr.write(visible(question))
  try {
    return await new Promise<string>((resolve, reject) => {
      terminal.once('line', resolve).once('close', () => resolve(''))
      terminal.once('SIGINT', () => reject(new Interrupted('SIGINT')))
    })
  } finally {
    terminal.close()
    stderr.write('\n')
  }
}
